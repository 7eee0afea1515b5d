package io.barnabas.broker.security.token;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.protocol.login.TokenVerifier;
import io.barnabas.security.login.OAuthEndpoint;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.jwt.consumer.JwtContext;
import org.jose4j.lang.UnresolvableKeyException;
import org.jspecify.annotations.Nullable;

/**
 * Checks signed tokens (RFC 7519) with jose4j, by the settings {@code sasl.oauthbearer.*}.
 *
 * @param issuer null for any
 * @param audiences one of which it must be for; empty for any
 * @param skewMs by how much clocks may differ
 */
public record JsonWebTokens(
    SigningKeys keys,
    @Nullable String issuer,
    List<String> audiences,
    String subjectClaim,
    long skewMs)
    implements TokenVerifier, AutoCloseable {
  private static final String MECHANISM = "OAUTHBEARER";
  private static final String PREFIX = "sasl.oauthbearer.";

  /** The library skips stray characters, and would go on to decrypt a token of five parts. */
  private static final Pattern SIGNED = Pattern.compile("[\\w-]++\\.[\\w-]++\\.[\\w-]++");

  /** The library's own messages quote the token. */
  private static final Map<Integer, String> REASONS =
      Map.of(
          ErrorCodes.EXPIRED, "token expired",
          ErrorCodes.EXPIRATION_MISSING, "token has no expiry",
          ErrorCodes.NOT_YET_VALID, "token not yet valid",
          ErrorCodes.AUDIENCE_INVALID, "audience mismatch",
          ErrorCodes.AUDIENCE_MISSING, "token has no audience",
          ErrorCodes.ISSUER_INVALID, "issuer mismatch",
          ErrorCodes.ISSUER_MISSING, "token has no issuer",
          ErrorCodes.SIGNATURE_INVALID, "invalid signature");

  /**
   * Reads a listener's settings and fetches the keys. The options of its login module may name a
   * private CA. Blocks.
   *
   * @throws InvalidConfigException if a setting is missing, or there are no keys
   */
  public static JsonWebTokens of(
      BrokerConfig config, String listener, Map<String, String> options) {
    String address = config.textOf(listener, MECHANISM, PREFIX + "jwks.endpoint.url");
    String issuer = config.textOf(listener, MECHANISM, PREFIX + "expected.issuer");
    String audience = config.textOf(listener, MECHANISM, PREFIX + "expected.audience");
    if (address == null) {
      throw new InvalidConfigException("OAUTHBEARER needs " + PREFIX + "jwks.endpoint.url");
    }
    require(config, listener, issuer, "issuer");
    require(config, listener, audience, "audience");
    try {
      long refreshMs = number(config, listener, "jwks.endpoint.refresh.ms");
      OAuthEndpoint endpoint =
          new OAuthEndpoint(
              PREFIX + "jwks.endpoint.url",
              PREFIX + "jwks.endpoint.",
              options,
              name -> config.textOf(listener, MECHANISM, name));
      return new JsonWebTokens(
          new SigningKeys(endpoint.toString(), endpoint::get, refreshMs),
          issuer == null || issuer.isBlank() ? null : issuer.strip(),
          audience == null || audience.isBlank()
              ? List.of()
              : Arrays.stream(audience.split(",", -1)).map(String::strip).toList(),
          String.valueOf(config.textOf(listener, MECHANISM, PREFIX + "sub.claim.name")),
          1_000 * number(config, listener, "clock.skew.seconds"));
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidConfigException("The keys at " + address + " can't be read: " + e, e);
    }
  }

  /** A token that was made for somebody else is not to be good here by oversight. */
  private static void require(
      BrokerConfig config, String listener, @Nullable String value, String what) {
    boolean mayLack =
        Boolean.parseBoolean(
            config.textOf(listener, MECHANISM, PREFIX + "allow.unverified." + what));
    if ((value == null || value.isBlank()) && !mayLack) {
      throw new InvalidConfigException(
          "OAUTHBEARER needs %sexpected.%s, or %sallow.unverified.%s=true"
              .formatted(PREFIX, what, PREFIX, what));
    }
  }

  private static long number(BrokerConfig config, String listener, String name) {
    return Long.parseLong(
        String.valueOf(config.textOf(listener, MECHANISM, PREFIX + name)).strip());
  }

  @Override
  public Token verify(String text) throws LoginRefusedException {
    if (!SIGNED.matcher(text).matches()) {
      throw new LoginRefusedException("not a signed JWT");
    }
    try {
      JwtClaims claims = consumer().processToClaims(text);
      Object subject = claims.getClaimValue(subjectClaim);
      if (!(subject instanceof String || subject instanceof Number)
          || subject.toString().isBlank()) {
        throw new LoginRefusedException("token has no claim " + subjectClaim);
      }
      return new Token(subject.toString(), claims.getExpirationTime().getValueInMillis());
    } catch (InvalidJwtException e) {
      throw refusal(e);
    } catch (MalformedClaimException | RuntimeException | StackOverflowError e) {
      // The library prints deeply nested JSON by recursion.
      throw new LoginRefusedException("malformed token");
    }
  }

  private JwtConsumer consumer() {
    JwtConsumerBuilder builder =
        new JwtConsumerBuilder()
            .setJwsAlgorithmConstraints(AlgorithmConstraints.DISALLOW_NONE)
            .setVerificationKeyResolver(keys.resolver())
            .setRequireExpirationTime()
            .setAllowedClockSkewInSeconds((int) (skewMs / 1_000))
            .setExpectedIssuer(issuer != null, issuer);
    return audiences.isEmpty()
        ? builder.setSkipDefaultAudienceValidation().build()
        : builder.setExpectedAudience(audiences.toArray(String[]::new)).build();
  }

  private LoginRefusedException refusal(InvalidJwtException failure) {
    boolean isUnknownKey = failure.getCause() instanceof UnresolvableKeyException;
    if (isUnknownKey && isSignedWithSecret(failure.getJwtContext())) {
      return new LoginRefusedException(
          "token is signed with a shared secret; select an RSA or EC signing key at the identity provider");
    }
    if (isUnknownKey || failure.hasErrorCode(ErrorCodes.SIGNATURE_INVALID)) {
      keys.refreshSoon();
    }
    return new LoginRefusedException(
        isUnknownKey
            ? "unknown signing key"
            : failure.getErrorDetails().stream()
                .map(
                    error ->
                        REASONS.getOrDefault(
                            error.getErrorCode(), "malformed or unsupported token"))
                .collect(Collectors.joining(", ")));
  }

  private static boolean isSignedWithSecret(@Nullable JwtContext token) {
    return token != null
        && token.getJoseObjects().stream()
            .anyMatch(it -> String.valueOf(it.getAlgorithmHeaderValue()).startsWith("HS"));
  }

  /** Stops refreshing the keys. */
  @Override
  public void close() {
    keys.close();
  }
}
