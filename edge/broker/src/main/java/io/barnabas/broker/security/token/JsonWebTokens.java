package io.barnabas.broker.security.token;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.InvalidConfigException;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.protocol.login.TokenVerifier;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Checks signed tokens (RFC 7519) by the settings {@code sasl.oauthbearer.*}.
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
    implements TokenVerifier {
  private static final String MECHANISM = "OAUTHBEARER";
  private static final String PREFIX = "sasl.oauthbearer.";
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Those that need no secret of ours. */
  private static final Map<String, String> ALGORITHMS =
      Map.of(
          "RS256", "SHA256withRSA",
          "RS384", "SHA384withRSA",
          "RS512", "SHA512withRSA",
          "ES256", "SHA256withECDSAinP1363Format",
          "ES384", "SHA384withECDSAinP1363Format",
          "ES512", "SHA512withECDSAinP1363Format");

  /**
   * Reads a listener's settings and fetches the keys. Blocks.
   *
   * @throws InvalidConfigException if a setting is missing, or there are no keys
   */
  public static JsonWebTokens of(BrokerConfig config, String listener) {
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
      return new JsonWebTokens(
          new SigningKeys(URI.create(address), refreshMs),
          issuer,
          audience == null || audience.isBlank()
              ? List.of()
              : Arrays.stream(audience.split(",", -1)).map(String::strip).toList(),
          String.valueOf(config.textOf(listener, MECHANISM, PREFIX + "sub.claim.name")),
          1_000 * number(config, listener, "clock.skew.seconds"));
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidConfigException("The keys at " + address + " can't be read: " + e);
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
    String[] parts = text.split("\\.", -1);
    if (parts.length != 3) {
      throw new LoginRefusedException("a token has three parts");
    }
    try {
      checkSignature(parts);
      return check(JSON.readTree(Base64.getUrlDecoder().decode(parts[1])));
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new LoginRefusedException("the token can't be read: " + e.getClass().getSimpleName());
    }
  }

  private void checkSignature(String[] parts)
      throws IOException, GeneralSecurityException, LoginRefusedException {
    JsonNode header = JSON.readTree(Base64.getUrlDecoder().decode(parts[0]));
    String algorithm = ALGORITHMS.get(header.path("alg").asText());
    PublicKey key = keys.find(header.path("kid").asText(""));
    if (algorithm == null || key == null) {
      throw new LoginRefusedException("its key is not known");
    }
    Signature signature = Signature.getInstance(algorithm);
    signature.initVerify(key);
    signature.update((parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII));
    if (!signature.verify(Base64.getUrlDecoder().decode(parts[2]))) {
      throw new LoginRefusedException("its signature is wrong");
    }
  }

  private Token check(JsonNode claims) throws LoginRefusedException {
    long nowMs = System.currentTimeMillis();
    long expiresMs = 1_000 * claims.path("exp").asLong(0);
    if (nowMs >= expiresMs + skewMs || 1_000 * claims.path("nbf").asLong(0) > nowMs + skewMs) {
      throw new LoginRefusedException("its time is not now");
    }
    if (issuer != null && !issuer.equals(claims.path("iss").asText())) {
      throw new LoginRefusedException("somebody else has issued it");
    }
    if (!audiences.isEmpty() && !isForUs(claims.path("aud"))) {
      throw new LoginRefusedException("it is for somebody else");
    }
    String subject = claims.path(subjectClaim).asText("");
    if (subject.isEmpty()) {
      throw new LoginRefusedException("it names nobody");
    }
    return new Token(subject, expiresMs);
  }

  private boolean isForUs(JsonNode audience) {
    return audience.isArray()
        ? StreamSupport.stream(audience.spliterator(), false)
            .anyMatch(one -> audiences.contains(one.asText()))
        : audiences.contains(audience.asText());
  }
}
