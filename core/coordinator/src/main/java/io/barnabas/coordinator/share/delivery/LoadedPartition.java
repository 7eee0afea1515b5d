package io.barnabas.coordinator.share.delivery;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.coordinator.share.state.ShareProgress;
import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Shard;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A share partition whose state is loaded. Every change to its window ends with a call to {@link
 * #settle}.
 */
final class LoadedPartition {
  private final Supplier<ShareSettings> settings;
  private final ShareCounters counters;
  private final Runnable onSettled;
  private final RecordWindow window;
  private final WindowAdmission intake;
  private final Acquisitions acquisitions;
  private final StateWriter writer;
  private final DeadLetterRelay relay;
  private final DeadlineTimer timer;
  private boolean isClosed;

  /**
   * @param onSettled called when new records may be deliverable
   */
  LoadedPartition(
      ShareWorld world,
      Supplier<ShareSettings> settings,
      ShareLog log,
      ShareProgress stored,
      CoordinatorCalls calls,
      ShareCounters counters,
      Runnable onSettled) {
    Shard shard = world.shard();
    this.settings = settings;
    this.counters = counters;
    this.onSettled = onSettled;
    window = new RecordWindow(shard.clock(), stored, settings.get().scheduling().longestWaitMs());
    intake = new WindowAdmission(window, log, world.memory(), shard.clock());
    acquisitions = new Acquisitions(intake, settings, this::onAcquired);
    writer = new StateWriter(shard, calls, window, this::settle);
    relay = new DeadLetterRelay(world, calls, settings, intake, counters, this::settle);
    timer = new DeadlineTimer(shard, this::onTime);
  }

  CompletionStage<Acquired> acquire(Demand demand) {
    return acquisitions.add(demand);
  }

  private void onAcquired(Acquired acquired) {
    for (Acquired.Range range : acquired.ranges()) {
      counters.add(ShareCounters.Event.REDELIVERED, range.deliveryCount() > 1 ? range.count() : 0);
    }
    settle();
  }

  CompletionStage<Void> acknowledge(String memberId, List<AckRange> ranges) {
    settlement().acknowledge(memberId, ranges);
    // Locks are not persisted, so a renewal works even if the coordinator is unavailable.
    boolean onlyRenews = ranges.stream().allMatch(range -> range.type() == AckRange.Type.RENEW);
    CompletionStage<Void> stored =
        onlyRenews ? CompletableFuture.completedStage(null) : writer.whenStored();
    settle();
    return stored;
  }

  void releaseAllOf(String memberId) {
    settlement().releaseAllOf(memberId);
    settle();
  }

  void giveBack(String memberId, List<Acquired.Range> ranges) {
    settlement().giveBack(memberId, ranges);
    settle();
  }

  private AcquiredRecordTransitions settlement() {
    return new AcquiredRecordTransitions(window, settings.get(), counters);
  }

  /** Whether a fetch could make progress. */
  boolean hasWork() {
    ShareSettings current = settings.get();
    intake.catchUp(current);
    return intake.nextOffset(0, current) != WindowAdmission.NONE;
  }

  /**
   * As in Kafka, counts all bytes from the first deliverable record on. Always positive if {@link
   * #hasWork}.
   */
  CompletionStage<Integer> availableBytes(int maxBytes) {
    if (!hasWork()) {
      return CompletableFuture.completedStage(0);
    }
    ShareSettings current = settings.get();
    return intake
        .log()
        .sizeFrom(intake.nextOffset(0, current), maxBytes, current.isReadCommitted())
        // Leave a failed read for the following acquisition to handle.
        .handle(outcome((bytes, failure) -> failure == null ? Math.max(1, bytes) : maxBytes));
  }

  /** Starts the state writes, dead letters and timers that the current window requires. */
  void settle() {
    if (isClosed) {
      return;
    }
    ShareSettings current = settings.get();
    intake.catchUp(current);
    intake.charge(current);
    writer.write(current);
    long delayMs = intake.delay().remainingMs(current.scheduling().delayMs());
    if (delayMs > 0) {
      timer.watch(timer.after(delayMs));
    }
    watch(window.spans().takeNewDeadlineMs());
    if (window.spans().archiving() > 0) {
      relay.run();
    }
    onSettled.run();
  }

  private void watch(long deadlineMs) {
    if (deadlineMs != Long.MAX_VALUE) {
      timer.watch(timer.after(deadlineMs - window.nowMs()));
    }
  }

  /** The timer tracks only the earliest deadline, so this scans all spans for the next one. */
  private long onTime(long nowNs) {
    settlement().expireLocks();
    long nowMs = window.nowMs();
    long nextMs = Long.MAX_VALUE;
    for (Span span : window.spans().all()) {
      if (span.state() == Span.State.ACQUIRED || span.untilMs() > nowMs) {
        nextMs = Math.min(nextMs, span.untilMs());
      }
    }
    watch(nextMs);
    settle();
    return DeadlineTimer.NONE;
  }

  long storedStartOffset() {
    return window.storedStartOffset();
  }

  long startOffset() {
    return window.startOffset();
  }

  /** Whether the share partition can be unloaded without losing state or pending work. */
  boolean isIdle() {
    return acquisitions.isIdle()
        && writer.isIdle()
        && window.spans().all().stream().allMatch(span -> span.state() == Span.State.AVAILABLE);
  }

  ShareCounts counts() {
    long waiting = Math.max(0, intake.log().endOffset(false) - window.endOffset());
    long inFlight = offsets(span -> span.state() == Span.State.ACQUIRED);
    long archiving = window.spans().archiving();
    long undelivered = offsets(span -> span.deliveryCount() == 0 && !span.isArchiving());
    long retrying = window.spans().offsets() - inFlight - archiving - undelivered;
    return new ShareCounts(waiting + undelivered, inFlight, retrying, archiving, relay.isBlocked());
  }

  int lockedDeliveries(long offset) {
    Span span = window.spans().at(offset);
    return span == null || span.state() != Span.State.ACQUIRED ? 0 : span.deliveryCount();
  }

  private long offsets(Predicate<Span> test) {
    return window.spans().all().stream().filter(test).mapToLong(Span::count).sum();
  }

  void close(RefusedException why) {
    isClosed = true;
    timer.cancel();
    intake.close();
    acquisitions.fail(why);
    writer.fail(why);
  }
}
