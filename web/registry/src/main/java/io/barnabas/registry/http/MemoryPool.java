package io.barnabas.registry.http;

import io.barnabas.http.Capacity;
import java.time.Duration;
import java.util.Optional;

/** Lends bytes to requests in the order they came. One that needs more than all runs alone. */
public final class MemoryPool {
  private final String what;
  private final Duration queueTime;
  private final Capacity capacity;

  /** Bytes that are lent until it is closed, which may be done twice. */
  public interface Lease extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * A pool.
   *
   * @param what its users, for the error
   */
  public MemoryPool(String what, long totalBytes, Duration queueTime) {
    this.what = what;
    this.queueTime = queueTime;
    capacity = new Capacity(totalBytes);
  }

  /** Empty unless the bytes are free now. */
  public Optional<Lease> tryTake(long bytes) {
    return capacity.take(bytes, Duration.ZERO).map(giveBack -> giveBack::run);
  }

  /**
   * Waits for bytes.
   *
   * @throws HttpError 503 if they do not come in time
   */
  public Lease take(long bytes) {
    return capacity.take(bytes, queueTime).orElseThrow(this::exhausted)::run;
  }

  private HttpError exhausted() {
    return new HttpError(
        503,
        "The %d bytes of memory for %s are in use; try again later"
            .formatted(capacity.total(), what));
  }
}
