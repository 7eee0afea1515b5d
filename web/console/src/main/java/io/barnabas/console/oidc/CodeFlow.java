package io.barnabas.console.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationResponse;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseMode;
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
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.SubjectType;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.config.oidc.OidcSettings;
import io.barnabas.console.outgoing.Url;
import io.barnabas.protocol.login.LoginRefusedException;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One login by OpenID Connect's authorization code flow. Unfinished logins use no server memory:
 * the browser keeps the PKCE verifier between the two steps, and the state and nonce are derived
 * from it.
 */
public final class CodeFlow {
  private static final String INVALID_SCOPE = "invalid_scope";
  private static final String SCOPE_REMEDY =
      "Allow the scopes for the client, or set console.oidc.scopes to those that it may ask for";

  /** Cognito reports the error as invalid_request, and has the real code in the description. */
  private static final Pattern SCOPE_ERROR =
      Pattern.compile("[?&#]error(_description)?=" + INVALID_SCOPE + "\\b");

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
   * @param nameAdvice why ACLs may know this person by another name, or empty
   * @param groupsAdvice why the groups claim is absent, and the remedy; empty if it came
   */
  public record Identity(
      String user, String person, UserGroups groups, String nameAdvice, String groupsAdvice) {}

  /** How the provider responds to a login URL. */
  private enum Probe {
    ACCEPTED,
    WRONG_CLIENT,
    WRONG_SCOPE
  }

  /**
   * Reads the provider's metadata. Nothing is cached, so changed endpoints and keys work at once.
   */
  public CodeFlow(OidcSettings settings, URI returnAddress) throws LoginRefusedException {
    this.settings = settings;
    this.returnAddress = returnAddress;
    calls = new ProviderCalls(Url.parseServers(settings.issuer()).getFirst());
    client = new ClientID(settings.clientId());
    try {
      requireOneTenant(Url.decode(calls.issuer().toString()));
      var metadata =
          JSONObjectUtils.parse(
              calls.read(URI.create(calls.issuer() + "/.well-known/openid-configuration")));
      requireOneTenant(String.valueOf(metadata.get("issuer")));
      provider = OIDCProviderMetadata.parse(metadata);
      var _ = calls.checked(provider.getAuthorizationEndpointURI());
      var _ = calls.checked(provider.getTokenEndpointURI());
    } catch (IOException | ParseException e) {
      throw refusal(
          "the identity provider is unavailable, or console.oidc.issuer is wrong: %s",
          e.getMessage());
    }
    if (!settings.isIssuer(provider.getIssuer().getValue())) {
      throw refusal(
          "console.oidc.issuer is %s, but the identity provider calls itself %s. Use that name; at authentik, select an issuer for each application instead",
          calls.issuer(), provider.getIssuer());
    }
  }

  /** Entra's shared endpoints would admit the users of any organization. */
  private static void requireOneTenant(String issuer) throws LoginRefusedException {
    if (issuer.toLowerCase(Locale.ROOT).contains("{tenantid}")) {
      throw refusal(
          "console.oidc.issuer stands for all tenants of Microsoft Entra. Set it to %s, with your directory's tenant ID in place of {tenantid}",
          issuer);
    }
  }

  public Start start() {
    CodeVerifier verifier = new CodeVerifier();
    List<Scope> choices = scopeChoices();
    for (Scope scope : choices) {
      URI url = loginUrl(scope, verifier);
      Probe probe = probe(url);
      if (probe != Probe.WRONG_SCOPE) {
        return new Start(
            url.toString(),
            verifier.getValue(),
            probe == Probe.ACCEPTED
                ? ""
                : "The identity provider rejects this login. Check that it has the client %s (console.oidc.client.id), with the redirect URI %s"
                    .formatted(client, returnAddress));
      }
    }
    return new Start(
        loginUrl(choices.getFirst(), verifier).toString(),
        verifier.getValue(),
        "The identity provider rejects the scopes \"%s\". %s"
            .formatted(choices.getFirst(), SCOPE_REMEDY));
  }

  private URI loginUrl(Scope scope, CodeVerifier verifier) {
    return new AuthenticationRequest.Builder(ResponseType.CODE, scope, client, returnAddress)
        .endpointURI(provider.getAuthorizationEndpointURI())
        .state(new State(derived("state", verifier)))
        .nonce(new Nonce(derived("nonce", verifier)))
        // AD FS documents custom claims, such as groups, only for this mode.
        .responseMode(isAdFs() ? ResponseMode.FORM_POST : null)
        .codeChallenge(verifier, CodeChallengeMethod.S256)
        .build()
        .toURI();
  }

  /**
   * The scopes to try, in order. The metadata lists the provider's scopes, but a client may be
   * allowed fewer, as at Cognito. The scope groups is never dropped, or DENY ACLs would be missed.
   */
  private List<Scope> scopeChoices() {
    if (!settings.scopes().isEmpty()) {
      return List.of(withOpenId(settings.scopes().stream()));
    }
    Scope offered = Objects.requireNonNullElse(provider.getScopes(), new Scope("profile"));
    return Stream.of("profile email groups", "email groups", "profile groups", "groups")
        .map(it -> withOpenId(Stream.of(it.split(" ", -1)).filter(offered::contains)))
        .distinct()
        .toList();
  }

  private static Scope withOpenId(Stream<String> others) {
    Scope scope = new Scope("openid");
    others.forEach(scope::add);
    return scope;
  }

  /**
   * Tries the login URL in advance. If the provider rejects the redirect URI, the browser never
   * returns to the console, which could then not explain the error.
   */
  private Probe probe(URI url) {
    try {
      HTTPResponse response = calls.get(url);
      String target = Objects.toString(response.getHeaderValue("Location"), "");
      if (SCOPE_ERROR.matcher(target).find()) {
        return Probe.WRONG_SCOPE;
      }
      return response.getStatusCode() == HTTPResponse.SC_BAD_REQUEST
              || target.contains("error=redirect_mismatch") // Cognito's own error page
          ? Probe.WRONG_CLIENT
          : Probe.ACCEPTED;
    } catch (IOException _) {
      return Probe.ACCEPTED; // The endpoint may be reachable only from browsers.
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
      if (!(tokens.getIDToken() instanceof SignedJWT token)) {
        throw refusal(
            "the identity provider sent no signed ID token. Have it sign ID tokens, and not encrypt them");
      }
      return identify(
          new UserClaims(
              settings.claims(),
              new IdTokenCheck(settings, provider, calls)
                  .claimsOf(token, new Nonce(derived("nonce", verifier)))),
          tokens);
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
    return response.toSuccessResponse().getTokens().toOIDCTokens();
  }

  /** Asks userinfo for the claims that the ID token lacks. */
  private Identity identify(UserClaims signed, OIDCTokens tokens)
      throws IOException, ParseException, LoginRefusedException {
    if (signed.missing().isEmpty() || provider.getUserInfoEndpointURI() == null) {
      return identityIn(signed);
    }
    HTTPResponse response =
        calls.send(
            new UserInfoRequest(provider.getUserInfoEndpointURI(), tokens.getAccessToken())
                .toHTTPRequest());
    if (response.indicatesSuccess()) {
      Map<String, Object> userInfo = response.getBodyAsJSONObject();
      if (!Objects.equals(signed.claims().get("sub"), userInfo.get("sub"))) {
        throw new ParseException("its userinfo describes another user than its ID token");
      }
      return identityIn(signed.with(userInfo));
    }
    String problem =
        "user's %s are unknown, because the userinfo endpoint responds with HTTP %d. Have the provider put %s into the ID token; at AD FS, add allatclaims to console.oidc.scopes"
            .formatted(
                signed.groups().isEmpty() ? "groups" : "claims",
                response.getStatusCode(),
                signed.missing());
    // AD FS never accepts a Web API's access token here, so a second login would not help.
    if (response.getStatusCode() == HTTPResponse.SC_UNAUTHORIZED
        && signed.claims().containsKey(settings.claims().userClaim())) {
      return identityIn(signed, UserGroups.UNKNOWN, "The " + problem);
    }
    throw new LoginRefusedException("the " + problem);
  }

  /** Only AD FS publishes this parameter. */
  private boolean isAdFs() {
    return provider.getCustomParameter("access_token_issuer") != null;
  }

  private Identity identityIn(UserClaims claims) throws LoginRefusedException {
    // Without a Web API for the client, AD FS skips all claim rules.
    if (isAdFs()) {
      return identityIn(
          claims,
          UserGroups.UNKNOWN,
          "The user's groups are unknown. At AD FS, issue the claim %s in a Web API whose identifier is the client ID, and add allatclaims to console.oidc.scopes"
              .formatted(settings.claims().groupsClaim()));
    }
    return identityIn(
        claims,
        settings.claims().missingGroups().groups(),
        "No groups came in the claim %s; the provider sent %s. Have it send the groups, or set console.oidc.groups.claim.name"
            .formatted(settings.claims().groupsClaim(), claims.names()));
  }

  /**
   * @param assumed the user's groups if the claim is absent
   */
  private Identity identityIn(UserClaims claims, UserGroups assumed, String groupsAdvice)
      throws LoginRefusedException {
    boolean isPairwise =
        settings.claims().userClaim().equals("sub")
            && provider.getSubjectTypes().equals(List.of(SubjectType.PAIRWISE));
    return new Identity(
        settings.claims().userPrefix() + claims.checkedName(),
        claims.person(),
        claims.groups().orElse(assumed),
        isPairwise
            ? "The provider gives each application a different sub. For one name in the console and in clients, set sasl.oauthbearer.sub.claim.name to oid (Microsoft Entra) or upn (AD FS)"
            : "",
        claims.groups().isEmpty() ? groupsAdvice : "");
  }

  private static LoginRefusedException refusalBy(ErrorObject error) {
    String code = Objects.requireNonNullElse(error.getCode(), "HTTP " + error.getHTTPStatusCode());
    String cause = INVALID_SCOPE.equals(error.getDescription()) ? INVALID_SCOPE : code;
    // Auth0 reports a wrong secret as access_denied, with this status.
    boolean isWrongClient = error.getHTTPStatusCode() == HTTPResponse.SC_UNAUTHORIZED;
    return refusal(
        "the identity provider refused the login with %s%s. %s",
        code,
        error.getDescription() == null ? "" : " (" + error.getDescription() + ")",
        switch (isWrongClient ? "invalid_client" : cause) {
          case "invalid_client", "unauthorized_client" ->
              "Check console.oidc.client.id and console.oidc.client.secret";
          case INVALID_SCOPE -> SCOPE_REMEDY;
          case "invalid_grant" ->
              "Log in again. At Cognito, let the app client read all attributes of its scopes, or set console.oidc.scopes to fewer";
          default -> "Log in again, or ask its administrator";
        });
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation would be a further dependency
  private static LoginRefusedException refusal(String format, @Nullable Object... arguments) {
    return new LoginRefusedException(format.formatted(arguments));
  }
}
