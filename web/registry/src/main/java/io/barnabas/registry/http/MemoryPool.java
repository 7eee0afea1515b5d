package io.barnabas.registry.http;

import io.barnabas.http.Capacity;
import java.time.Duration;
import java.util.Optional;

/**
 * Grants memory to requests in arrival order. A request that needs more than the total runs alone.
 */
public final class MemoryPool {
  private final String what;
  private final Duration queueTime;
  private final Capacity capacity;

  /** Reserved memory, which is released on close. Closing twice is harmless. */
  public interface Lease extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Creates a pool.
   *
   * @param what the purpose of the memory, for the error message
   */
  public MemoryPool(String what, long totalBytes, Duration queueTime) {
    this.what = what;
    this.queueTime = queueTime;
    capacity = new Capacity(totalBytes);
  }

  /** Reserves memory without waiting; empty if not enough is free. */
  public Optional<Lease> tryTake(long bytes) {
    return capacity.take(bytes, Duration.ZERO).map(giveBack -> giveBack::run);
  }

  /**
   * Reserves memory, waiting if necessary.
   *
   * @throws HttpError 503 if the wait times out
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
