package io.barnabas.quorum;

import io.barnabas.environment.Stages;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.ExpirationService;

/** Ends what the Raft library has waited for in vain. One thread. */
final class Expirations implements ExpirationService {
  private final Time time;
  private final TreeSet<Expiry> waiting =
      new TreeSet<>(Comparator.comparingLong(Expiry::dueMs).thenComparingLong(Expiry::sequence));
  private long sequence;

  private record Expiry(long dueMs, long sequence, CompletableFuture<?> future) {}

  Expirations(Time time) {
    this.time = time;
  }

  /** The library knows its own exception only: another would cost an election. */
  @Override
  public <T> CompletableFuture<T> failAfter(long timeoutMs) {
    CompletableFuture<T> future = new CompletableFuture<>();
    Expiry expiry = new Expiry(time.milliseconds() + timeoutMs, sequence++, future);
    waiting.add(expiry);
    // The library would wait for weeks for each commit.
    Stages.whenDone(future, (_, _) -> waiting.remove(expiry));
    return future;
  }

  /** Ends all that is due. */
  void expire() {
    while (!waiting.isEmpty() && waiting.first().dueMs() <= time.milliseconds()) {
      waiting
          .removeFirst()
          .future()
          .completeExceptionally(new TimeoutException("Nothing came in time"));
    }
  }

  /** How long it is until the next is due. */
  long nextMs() {
    return waiting.isEmpty() ? Long.MAX_VALUE : waiting.first().dueMs() - time.milliseconds();
  }
}
