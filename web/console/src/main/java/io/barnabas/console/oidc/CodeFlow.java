package io.barnabas.console.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationResponse;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.barnabas.console.outgoing.Url;
import io.barnabas.environment.Internal;
import io.barnabas.metadata.acl.UserGroups;
import io.barnabas.metadata.oidc.OidcSettings;
import io.barnabas.protocol.login.LoginRefusedException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One login by OpenID Connect's authorization code flow. Unfinished logins use no server memory:
 * the browser keeps the PKCE verifier between the two steps, and the state and nonce are derived
 * from it.
 */
@Internal
public final class CodeFlow {
  private static final int MAX_SKEW_SECONDS = 120;
  private final OidcSettings settings;
  private final URI returnAddress;
  private final ProviderCalls calls;
  private final ClientID client;
  private final OIDCProviderMetadata provider;

  /**
   * The redirect that begins a login.
   *
   * @param warning why the provider will probably refuse the URL, or empty
   */
  public record Start(String url, String verifier, String warning) {}

  /**
   * The user whom the provider has authenticated.
   *
   * @param person a human-readable name, since {@code user} may be an opaque id
   */
  public record Identity(String user, String person, UserGroups groups, Set<String> claimNames) {}

  /**
   * Reads the provider's metadata. Nothing is cached, so changed endpoints and keys work at once.
   */
  public CodeFlow(OidcSettings settings, URI returnAddress) throws LoginRefusedException {
    this.settings = settings;
    this.returnAddress = returnAddress;
    calls = new ProviderCalls(Url.parseServers(settings.issuer()).getFirst());
    client = new ClientID(settings.clientId());
    try {
      provider =
          OIDCProviderMetadata.parse(
              calls.read(URI.create(calls.issuer() + "/.well-known/openid-configuration")));
      var _ = calls.checked(provider.getAuthorizationEndpointURI());
      var _ = calls.checked(provider.getTokenEndpointURI());
    } catch (IOException | ParseException e) {
      throw refusal(
          "the identity provider is unavailable, or console.oidc.issuer is wrong: %s",
          e.getMessage());
    }
    if (!settings.isIssuer(provider.getIssuer().getValue())) {
      throw refusal(
          "console.oidc.issuer is %s, but the identity provider calls itself %s. Use that name",
          calls.issuer(), provider.getIssuer());
    }
  }

  public Start start() {
    CodeVerifier verifier = new CodeVerifier();
    URI url =
        new AuthenticationRequest.Builder(ResponseType.CODE, scope(), client, returnAddress)
            .endpointURI(provider.getAuthorizationEndpointURI())
            .state(new State(derived("state", verifier)))
            .nonce(new Nonce(derived("nonce", verifier)))
            .codeChallenge(verifier, CodeChallengeMethod.S256)
            .build()
            .toURI();
    return new Start(url.toString(), verifier.getValue(), warningAbout(url));
  }

  private Scope scope() {
    Scope offered = Objects.requireNonNullElse(provider.getScopes(), new Scope("profile"));
    Scope scope = new Scope("openid");
    (settings.scopes().isEmpty()
            ? Stream.of("profile", "email", "groups").filter(offered::contains)
            : settings.scopes().stream())
        .forEach(scope::add);
    return scope;
  }

  /**
   * Tries the login URL in advance. If the provider rejects the redirect URI, the browser never
   * returns to the console, which could then not explain the error.
   */
  private String warningAbout(URI url) {
    try {
      return calls.get(url).getStatusCode() == HTTPResponse.SC_BAD_REQUEST
          ? "The identity provider rejects this login. Check that it has the client %s (console.oidc.client.id), with the redirect URI %s"
              .formatted(client, returnAddress)
          : "";
    } catch (IOException _) {
      return ""; // The endpoint may be reachable only from browsers.
    }
  }

  private static String derived(String purpose, CodeVerifier verifier) {
    return CodeChallenge.compute(
            CodeChallengeMethod.S256, new CodeVerifier(purpose + verifier.getValue()))
        .getValue();
  }

  /**
   * Redeems the authorization code, and verifies the ID token.
   *
   * @param query the query string of the provider's redirect back to the console
   */
  public Identity finish(String query, String secret) throws LoginRefusedException {
    try {
      CodeVerifier verifier = new CodeVerifier(secret);
      OIDCTokens tokens = redeem(codeIn(query, verifier), verifier);
      Map<String, Object> claims = new HashMap<>(verified(tokens.getIDToken(), verifier));
      if (!claims.containsKey(settings.userClaim()) || groupsIn(claims).isEmpty()) {
        userInfo(tokens, claims.get("sub")).forEach(claims::putIfAbsent);
      }
      return identityIn(claims);
    } catch (IOException e) {
      throw refusal("the identity provider is unavailable: %s", e.getMessage());
    } catch (ParseException
        | java.text.ParseException
        | JOSEException
        | IllegalArgumentException e) {
      throw refusal("the identity provider's response can't be read: %s", e.getMessage());
    }
  }

  private AuthorizationCode codeIn(String query, CodeVerifier verifier)
      throws ParseException, LoginRefusedException {
    AuthorizationResponse response =
        AuthorizationResponse.parse(returnAddress, URLUtils.parseParameters(query));
    if (!new State(derived("state", verifier)).equals(response.getState())) {
      throw refusal(
          "this login was not started in this browser, or a later one has replaced it. Log in again");
    }
    if (!response.indicatesSuccess()) {
      throw refusalBy(response.toErrorResponse().getErrorObject());
    }
    return response.toSuccessResponse().getAuthorizationCode();
  }

  private OIDCTokens redeem(@Nullable AuthorizationCode code, CodeVerifier verifier)
      throws IOException, ParseException, LoginRefusedException {
    if (code == null) {
      throw new ParseException("it has no authorization code");
    }
    List<ClientAuthenticationMethod> methods = provider.getTokenEndpointAuthMethods();
    Secret secret = new Secret(settings.clientSecret());
    ClientAuthentication login =
        methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
            ? new ClientSecretBasic(client, secret)
            : new ClientSecretPost(client, secret);
    TokenResponse response =
        OIDCTokenResponseParser.parse(
            calls.send(
                new TokenRequest.Builder(
                        provider.getTokenEndpointURI(),
                        login,
                        new AuthorizationCodeGrant(code, returnAddress, verifier))
                    .build()
                    .toHTTPRequest()));
    if (!response.indicatesSuccess()) {
      throw refusalBy(response.toErrorResponse().getErrorObject());
    }
    OIDCTokens tokens = response.toSuccessResponse().getTokens().toOIDCTokens();
    if (!(tokens.getIDToken() instanceof SignedJWT)) {
      throw new ParseException("it has no signed ID token");
    }
    return tokens;
  }

  private Map<String, Object> verified(JWT token, CodeVerifier verifier)
      throws IOException, java.text.ParseException, JOSEException, LoginRefusedException {
    JWKSet keys = JWKSet.parse(calls.read(provider.getJWKSetURI()));
    IDTokenValidator validator =
        new IDTokenValidator(
            provider.getIssuer(),
            client,
            new JWSVerificationKeySelector<>(
                JWSAlgorithm.Family.SIGNATURE, new ImmutableJWKSet<>(keys)),
            null);
    validator.setMaxClockSkew(MAX_SKEW_SECONDS);
    try {
      return validator.validate(token, new Nonce(derived("nonce", verifier))).toJSONObject();
    } catch (BadJOSEException e) {
      Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      Instant issued =
          Optional.ofNullable(token.getJWTClaimsSet().getIssueTime())
              .map(Date::toInstant)
              .orElse(now);
      throw Duration.between(issued, now).abs().toSeconds() >= MAX_SKEW_SECONDS
          ? refusal(
              "the identity provider's clock says %s, and this node's clock says %s. Correct the one that is wrong",
              issued, now)
          : refusal("the ID token is invalid: %s", e.getMessage());
    }
  }

  /**
   * If the userinfo request fails, the login fails too, because the user may be in a group with
   * DENY ACLs.
   */
  private Map<String, Object> userInfo(OIDCTokens tokens, @Nullable Object subject)
      throws IOException, ParseException, LoginRefusedException {
    if (provider.getUserInfoEndpointURI() == null) {
      return new HashMap<>();
    }
    HTTPResponse response =
        calls.send(
            new UserInfoRequest(provider.getUserInfoEndpointURI(), tokens.getAccessToken())
                .toHTTPRequest());
    if (!response.indicatesSuccess()) {
      throw refusal(
          "the user's groups are unknown, because the userinfo endpoint responds with HTTP %d. Have the provider put the claim %s into the ID token",
          response.getStatusCode(), settings.groupsClaim());
    }
    Map<String, Object> claims = response.getBodyAsJSONObject();
    if (!Objects.equals(subject, claims.get("sub"))) {
      throw new ParseException("its userinfo describes another user than its ID token");
    }
    return claims;
  }

  private Optional<UserGroups> groupsIn(Map<String, Object> claims) {
    return settings.groupsClaim().isEmpty()
        ? Optional.of(UserGroups.NONE)
        : UserGroups.fromClaims(claims, settings.groupsClaim());
  }

  private Identity identityIn(Map<String, Object> claims) throws LoginRefusedException {
    Object name = claims.get(settings.userClaim());
    if (!(name instanceof String || name instanceof Number) || name.toString().isBlank()) {
      throw refusal(
          "the identity provider sent no claim %s. Set console.oidc.sub.claim.name to one of %s",
          settings.userClaim(), new TreeSet<>(claims.keySet()));
    }
    if (settings.userClaim().equals("email")
        && String.valueOf(claims.get("email_verified")).equals("false")) {
      throw refusal("the identity provider has not verified the address %s", name);
    }
    UserGroups groups = groupsIn(claims).orElse(UserGroups.NONE);
    if (!groups.isComplete()) {
      throw refusal(
          "the claim %s of %s is not a list of names, so ACLs that deny a group could be missed. Microsoft Entra omits the groups of a user who has more than 200: configure it to send only the groups assigned to the application",
          settings.groupsClaim(), name);
    }
    Object person =
        Stream.of("preferred_username", "email", "name")
            .map(claims::get)
            .filter(String.class::isInstance)
            .findFirst()
            .orElse(name);
    return new Identity(
        settings.userPrefix() + name, person.toString(), groups, new TreeSet<>(claims.keySet()));
  }

  private static LoginRefusedException refusalBy(ErrorObject error) {
    String code = Objects.requireNonNullElse(error.getCode(), "HTTP " + error.getHTTPStatusCode());
    return refusal(
        "the identity provider refused the login with %s%s. %s",
        code,
        error.getDescription() == null ? "" : " (" + error.getDescription() + ")",
        switch (code) {
          case "invalid_client", "unauthorized_client" ->
              "Check console.oidc.client.id and console.oidc.client.secret";
          case "invalid_scope" ->
              "Set console.oidc.scopes to the scopes that the client may ask for";
          default -> "Log in again, or ask its administrator";
        });
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation would be a further dependency
  private static LoginRefusedException refusal(String format, @Nullable Object... arguments) {
    return new LoginRefusedException(format.formatted(arguments));
  }
}
