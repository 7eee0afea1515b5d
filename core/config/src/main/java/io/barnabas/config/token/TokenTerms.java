package io.barnabas.config.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Holds the settings {@code delegation.token.*}.
 *
 * @param secret the same on all nodes; empty where there are no tokens
 * @param periodMs how long a token lasts from its last renewal
 * @param maxLifetimeMs how long it lasts with all renewals
 * @param rememberedMs how long it is still known after its end
 */
public record TokenTerms(String secret, long periodMs, long maxLifetimeMs, long rememberedMs) {
  private static final String ALGORITHM = "HmacSHA512";

  public boolean areOn() {
    return !secret.isEmpty();
  }

  /** A token's password. It is the same that Kafka works out, so its tokens are good here. */
  public byte[] hmacOf(DelegationToken token) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(secret.getBytes(UTF_8), ALGORITHM));
      return mac.doFinal(token.id().getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  public boolean isForgotten(DelegationToken token, long nowMs) {
    return token.isOver(nowMs - rememberedMs);
  }

  /** Not the secret. */
  @Override
  public String toString() {
    return "TokenTerms";
  }
}
