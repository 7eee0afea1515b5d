package io.barnabas.broker.security.token;

import io.barnabas.environment.task.Defects;
import io.barnabas.network.login.OAuthEndpoint;
import java.io.IOException;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the provider's public keys (RFC 7517). A thread of its own fetches them again on a timer,
 * and sooner after a failure or a token with an unknown key. Any thread may ask.
 */
final class SigningKeys implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SigningKeys.class);
  private static final int MIN_RSA_BITS = 2048;
  private static final long MIN_REFRESH_MS = 10;

  /** Tokens with invented keys must not have us ask all the time. */
  private static final long PAUSE_MS = 10_000;

  private final OAuthEndpoint endpoint;
  private final BlockingQueue<Boolean> wanted = new ArrayBlockingQueue<>(1);
  private final Thread refresher;
  private volatile List<JsonWebKey> keys = List.of();

  /**
   * Fetches the keys. Blocks.
   *
   * @throws IOException if the provider gives no key set
   */
  SigningKeys(OAuthEndpoint endpoint, long refreshMs) throws IOException {
    this.endpoint = endpoint;
    fetch();
    refresher =
        Thread.ofVirtual()
            .name("jwks-refresh")
            .start(() -> refreshEvery(Math.max(MIN_REFRESH_MS, refreshMs)));
  }

  /** A token without {@code kid} is tried with each key that fits its algorithm. */
  VerificationKeyResolver resolver() {
    JwksVerificationKeyResolver resolver = new JwksVerificationKeyResolver(keys);
    resolver.setDisambiguateWithVerifySignature(true);
    return resolver;
  }

  void refreshSoon() {
    wanted.offer(true);
  }

  private void refreshEvery(long refreshMs) {
    long pauseMs = Math.min(PAUSE_MS, refreshMs);
    try {
      wanted.poll(refreshMs, TimeUnit.MILLISECONDS);
      while (true) {
        refresh();
        Thread.sleep(pauseMs);
        wanted.poll(refreshMs - pauseMs, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void refresh() {
    try {
      fetch();
    } catch (IOException | RuntimeException e) {
      log.warn(
          "JWKS refresh from {} failed, keeping the previous keys: {}",
          endpoint,
          Defects.check(e).toString());
      refreshSoon();
    }
  }

  /** An empty set is an outage of the provider. Any other revokes the keys that it lacks. */
  private void fetch() throws IOException {
    List<JsonWebKey> published = parse(endpoint.get());
    if (published.isEmpty()) {
      log.warn("The JWKS at {} is empty, keeping the {} previous keys", endpoint, keys.size());
      refreshSoon();
      return;
    }
    keys = published.stream().filter(SigningKeys::canVerify).toList();
    if (keys.isEmpty()) {
      log.warn("The JWKS at {} has no usable signing key; every token is rejected", endpoint);
    }
  }

  /** The library leaves out keys of unknown types and curves. */
  private static List<JsonWebKey> parse(String json) throws IOException {
    try {
      return new JsonWebKeySet(json).getJsonWebKeys();
    } catch (JoseException | ClassCastException e) {
      throw new IOException("it is not a JSON web key set", e);
    }
  }

  /** With a published symmetric key, everybody could sign. */
  private static boolean canVerify(JsonWebKey key) {
    return key instanceof PublicJsonWebKey
        && (key.getUse() == null || key.getUse().equals("sig"))
        && (key.getKeyOps() == null || key.getKeyOps().contains("verify"))
        && !(key.getKey() instanceof RSAPublicKey rsa
            && rsa.getModulus().bitLength() < MIN_RSA_BITS);
  }

  @Override
  public void close() {
    refresher.interrupt();
  }
}
