package io.barnabas.objectstore.cloud;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A credential that expires. It is renewed in the background, so a failing or hung token service
 * delays no request while the credential is valid. Thread-safe.
 */
final class RenewedToken<T> {
  private static final Logger LOG = LoggerFactory.getLogger(RenewedToken.class);

  /** The vendors' libraries return their cached token until about this long before its expiry. */
  private static final Duration RENEWAL_MARGIN = Duration.ofMinutes(4);

  /** A token counts as expired this early, because a request needs time to reach the store. */
  private static final Duration EXPIRY_MARGIN = Duration.ofSeconds(5);

  /** The pause between renewals, whether they fail or return the same token again. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  private final Source<T> source;
  private final String remedy;

  /** The earliest time of the next renewal. Set far into the future while a renewal runs. */
  private final AtomicLong pausedUntilNs = new AtomicLong(System.nanoTime());

  private volatile @Nullable Grant<T> held;
  private volatile boolean hasWarned;

  record Grant<T>(T value, Instant expiry) {
    boolean outlasts(Duration time) {
      return expiry.isAfter(Instant.now().plus(time));
    }

    @Override
    public String toString() {
      return "[hidden]";
    }
  }

  interface Source<T> {
    Grant<T> fetch() throws IOException;
  }

  /**
   * @param remedy the advice for the operator if no token was ever obtained
   */
  RenewedToken(Source<T> source, String remedy) {
    this.source = source;
    this.remedy = remedy;
  }

  T current() {
    Grant<T> grant = held;
    if (grant == null || !grant.outlasts(EXPIRY_MARGIN)) {
      return awaitToken();
    }
    long dueNs = pausedUntilNs.get();
    if (!grant.outlasts(RENEWAL_MARGIN)
        && System.nanoTime() - dueNs >= 0
        && pausedUntilNs.compareAndSet(dueNs, dueNs + Long.MAX_VALUE / 2)) {
      Thread.ofPlatform().daemon().name("object-token").start(this::renew);
    }
    return grant.value();
  }

  private synchronized T awaitToken() {
    Grant<T> grant = held;
    if (grant != null && grant.outlasts(EXPIRY_MARGIN)) {
      return grant.value();
    }
    try {
      return fetch().value();
    } catch (IOException | RuntimeException e) {
      String cause = String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
      throw grant == null
          ? new ObjectStoreException(Reason.DENIED, "no credentials; " + remedy + ". " + cause)
          : new ObjectStoreException(
              Reason.UNAVAILABLE, "the token has expired, and its renewal fails: " + cause);
    }
  }

  private void renew() {
    try {
      fetch();
    } catch (IOException | RuntimeException e) {
      if (!hasWarned) {
        hasWarned = true;
        LOG.warn("Renewing the object store's token failed, retrying: {}", e.getMessage());
      }
    } finally {
      pausedUntilNs.set(System.nanoTime() + PAUSE.toNanos());
    }
  }

  private Grant<T> fetch() throws IOException {
    Grant<T> grant = source.fetch();
    held = grant;
    hasWarned = false;
    return grant;
  }
}
