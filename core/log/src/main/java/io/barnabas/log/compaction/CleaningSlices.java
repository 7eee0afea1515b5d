package io.barnabas.log.compaction;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.FileChange;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Does the work of one cleaning slice by slice on a lane, no faster than is allowed. To be used on
 * the shard.
 */
final class CleaningSlices {
  private static final double NS = 1e9;

  /** A pause is looked at again after so long: the limit may change, or the log be closed. */
  private static final long MAX_PAUSE_MS = 250;

  /** The throttle, a shutdown and other disk work get their turn only between slices. */
  private static final int MAX_SLICE_BYTES = 4 << 20;

  /** A wait for the heap keeps other logs from being compacted, so it ends after 10 s. */
  private static final int MAX_WAITS = 40;

  private final Shard shard;
  private final Lane lane;
  private final Supplier<CleanerLimits> limits;
  private final BooleanSupplier stopped;
  private long paidNs;
  private double owedBytes;
  private long movedBytes;
  private int waits;

  /**
   * Begins to count now.
   *
   * @param stopped asked before each slice: whether the work is to end with {@link
   *     AbandonedException}
   */
  CleaningSlices(Shard shard, Lane lane, Supplier<CleanerLimits> limits, BooleanSupplier stopped) {
    this.shard = shard;
    this.lane = lane;
    this.limits = limits;
    this.stopped = stopped;
    this.paidNs = shard.clock().monotonicNs();
  }

  /** The cleaning is not to go on: the log is cut or closed, or its segments are gone. */
  static final class AbandonedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    AbandonedException() {
      super("The cleaning is abandoned", null, false, false);
    }
  }

  /** Bytes read and written so far. */
  long movedBytes() {
    return movedBytes;
  }

  /** Does all slices of a step. */
  CompletionStage<Void> run(CleaningStep step) {
    return Stages.repeat(shard, () -> next(step));
  }

  /** One piece of work among the slices. */
  CompletionStage<Boolean> once(FileChange change) {
    return lane.submit(FileChange.work(change));
  }

  private CompletionStage<Boolean> next(CleaningStep step) {
    if (stopped.getAsBoolean()) {
      throw new AbandonedException();
    }
    long pauseMs = pauseMs();
    if (pauseMs > 0) {
      return Stages.after(shard, pauseMs).thenApply(_ -> true);
    }
    long allowedBytes = (long) (limits.get().maxBytesPerSecond() / 1000 * MAX_PAUSE_MS);
    int bytes = Math.clamp(Math.min(limits.get().sliceBytes(), allowedBytes), 1, MAX_SLICE_BYTES);
    return lane.submit(volume -> step.slice(volume, bytes)).thenCompose(this::onSlice);
  }

  private CompletionStage<Boolean> onSlice(long moved) {
    if (moved == CleaningStep.NO_ROOM) {
      return ++waits < MAX_WAITS
          ? Stages.after(shard, MAX_PAUSE_MS).thenApply(_ -> true)
          : CompletableFuture.failedStage(
              new IOException("The heap has no room for a large batch. Give the broker more heap"));
    }
    waits = 0;
    movedBytes += Math.max(0, moved);
    owedBytes += Math.max(0, moved);
    return CompletableFuture.completedStage(moved >= 0);
  }

  private long pauseMs() {
    double rate = Math.clamp(limits.get().maxBytesPerSecond(), 1, Double.MAX_VALUE);
    long nowNs = shard.clock().monotonicNs();
    owedBytes = Math.max(0, owedBytes - (nowNs - paidNs) / NS * rate);
    paidNs = nowNs;
    return Math.min(MAX_PAUSE_MS, (long) (owedBytes / rate * 1000));
  }
}
