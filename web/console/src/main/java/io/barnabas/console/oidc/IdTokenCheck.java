package io.barnabas.console.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeyLengthException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.proc.SingleKeyJWSKeySelector;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.barnabas.config.oidc.OidcSettings;
import io.barnabas.protocol.login.LoginRefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;

/** Has Nimbus validate an ID token, and explains a failure. */
record IdTokenCheck(OidcSettings settings, OIDCProviderMetadata provider, ProviderCalls calls) {
  private static final int MAX_SKEW_SECONDS = 120;

  Map<String, Object> claimsOf(SignedJWT token, Nonce nonce)
      throws IOException, ParseException, JOSEException, LoginRefusedException {
    JWSAlgorithm algorithm = token.getHeader().getAlgorithm();
    boolean isHmac = JWSAlgorithm.Family.HMAC_SHA.contains(algorithm);
    IDTokenValidator validator =
        new IDTokenValidator(
            provider.getIssuer(),
            new ClientID(settings.clientId()),
            isHmac ? clientSecret(algorithm) : publishedKeys(),
            null);
    validator.setMaxClockSkew(MAX_SKEW_SECONDS);
    try {
      return validator.validate(token, nonce).toJSONObject();
    } catch (BadJWTException e) {
      throw invalidClaims(token, e);
    } catch (BadJOSEException | KeyLengthException e) {
      throw isHmac ? unverifiable(algorithm, String.valueOf(e.getMessage())) : invalid(e);
    }
  }

  /** OpenID Connect Core, 10.1: the key of an HMAC is the client secret, never a published key. */
  private JWSKeySelector<SecurityContext> clientSecret(JWSAlgorithm algorithm)
      throws LoginRefusedException {
    List<JWSAlgorithm> announced = provider.getIDTokenJWSAlgs();
    if (announced == null || !announced.contains(algorithm)) {
      throw unverifiable(algorithm, "the provider's metadata does not list this algorithm");
    }
    return new SingleKeyJWSKeySelector<>(
        algorithm,
        new SecretKeySpec(settings.clientSecret().getBytes(StandardCharsets.UTF_8), "HMAC"));
  }

  private JWSKeySelector<SecurityContext> publishedKeys() throws IOException, ParseException {
    return new JWSVerificationKeySelector<>(
        JWSAlgorithm.Family.SIGNATURE,
        new ImmutableJWKSet<>(JWKSet.parse(calls.read(provider.getJWKSetURI()))));
  }

  private static LoginRefusedException unverifiable(JWSAlgorithm algorithm, String why) {
    return new LoginRefusedException(
        "the ID token is signed with %s, and can't be verified with the client secret: %s. Select an RSA or EC signing key at the identity provider"
            .formatted(algorithm, why));
  }

  private static LoginRefusedException invalidClaims(SignedJWT token, BadJWTException failure)
      throws ParseException {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Instant issued =
        Optional.ofNullable(token.getJWTClaimsSet().getIssueTime())
            .map(Date::toInstant)
            .orElse(now);
    return Duration.between(issued, now).abs().toSeconds() >= MAX_SKEW_SECONDS
        ? new LoginRefusedException(
            "the identity provider's clock says %s, and this node's clock says %s. Correct the one that is wrong"
                .formatted(issued, now))
        : invalid(failure);
  }

  private static LoginRefusedException invalid(Exception failure) {
    return new LoginRefusedException("the ID token is invalid: " + failure.getMessage());
  }
}
