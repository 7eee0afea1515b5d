package io.barnabas.simulator.cluster;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchResponse.AbortedTransaction;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One partition's state as reported by a fetch session. It must match every value on which the full
 * scans before and after a fetch agree.
 */
final class SessionView {
  private final String name;
  private @Nullable Told known;
  private boolean isSuspect;
  private int turnsMissed;

  /** One partition of a response. The offsets of its records are -1 if it has none. */
  record Told(
      short error,
      long highWatermark,
      long lastStable,
      long logStart,
      int preferredReplica,
      long firstOffset,
      long nextOffset,
      long bytes,
      List<AbortedTransaction> aborted) {
    /** Summarizes the first batch and any further batches that fit in {@code maxBytes}. */
    static Told of(PartitionData data, int maxBytes) {
      long first = -1;
      long next = -1;
      long bytes = 0;
      if (data.records() != null) {
        for (RecordBatch batch : RecordBatches.withPartialTail(WireClient.bytes(data.records()))) {
          if (first >= 0 && bytes + batch.sizeBytes() > maxBytes) {
            break;
          }
          first = first < 0 ? batch.baseOffset() : first;
          next = batch.nextOffset();
          bytes += batch.sizeBytes();
        }
      }
      return new Told(
          data.errorCode(),
          data.highWatermark(),
          data.lastStableOffset(),
          data.logStartOffset(),
          data.preferredReadReplica(),
          first,
          next,
          bytes,
          Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
    }

    /** Returns the state implied when a later response omits the partition. */
    Told unchanged() {
      return new Told((short) 0, highWatermark, lastStable, logStart, -1, -1, -1, 0, List.of());
    }

    boolean isNotLeader() {
      return error == ErrorCode.NOT_LEADER_OR_FOLLOWER.code();
    }

    long abortedBelow(long offset) {
      return aborted.stream().filter(it -> it.firstOffset() < offset).count();
    }
  }

  SessionView(String name) {
    this.name = name;
  }

  /** Whether to repeat the fetch immediately, to distinguish a bug from a race. */
  boolean isSuspect() {
    return isSuspect;
  }

  /**
   * @param told null if the response omitted the partition
   * @param rivals the number of partitions that may get their records first, if the response was
   *     full
   * @param mayBeLate whether a result may be due to a slow disk rather than to the partition's
   *     state
   * @param mayTimeOut whether a remote read may have timed out, so that its records are missing
   */
  void check(
      Told before,
      @Nullable Told told,
      Told after,
      int rivals,
      boolean mayBeLate,
      boolean mayTimeOut) {
    if (told == null && (known == null || known.error != 0)) {
      throw missed("a new or refused partition", before, after);
    }
    Told now = told == null ? Objects.requireNonNull(known).unchanged() : told;
    known = now;
    if (now.error == 0 && now.highWatermark < Math.min(before.highWatermark, after.highWatermark)) {
      throw missed("a high watermark", before, after);
    }
    if (now.error == 0 && now.lastStable < Math.min(before.lastStable, after.lastStable)) {
      throw missed("a last stable offset", before, after);
    }
    if (now.error == 0 && now.logStart < Math.min(before.logStart, after.logStart)) {
      throw missed("a log start offset", before, after);
    }
    boolean waitsItsTurn =
        rivals > 0 && now.error == 0 && now.bytes == 0 && Math.min(before.bytes, after.bytes) > 0;
    turnsMissed = waitsItsTurn ? turnsMissed + 1 : 0;
    if (turnsMissed > 2 * rivals) {
      throw missed("a partition's turn", before, after);
    }
    long commonEnd = Math.min(now.nextOffset, Math.min(before.nextOffset, after.nextOffset));
    // These fields can change and change back between the scans, so fail only if they differ twice
    // in a row.
    boolean differs =
        differs(before, now, after, Told::error)
            || differs(before, now, after, Told::preferredReplica)
            || differs(before, now, after, Told::highWatermark)
            || differs(before, now, after, Told::lastStable)
            || differs(before, now, after, it -> it.abortedBelow(commonEnd))
            || differs(before, now, after, Told::logStart);
    boolean recordsDiffer = !waitsItsTurn && differs(before, now, after, Told::firstOffset);
    boolean awaitsStore = mayTimeOut && now.bytes == 0;
    if ((differs || (recordsDiffer && !awaitsStore)) && isSuspect && !mayBeLate) {
      throw missed("news", before, after);
    }
    isSuspect = (differs || recordsDiffer) && !mayBeLate;
  }

  private static boolean differs(Told before, Told now, Told after, ToLongFunction<Told> field) {
    long scanned = field.applyAsLong(before);
    return scanned == field.applyAsLong(after) && scanned != field.applyAsLong(now);
  }

  private Violation missed(String what, Told before, Told after) {
    return new Violation(
        "A fetch session misses %s: %s has %s between scans of %s and %s"
            .formatted(what, name, known, before, after));
  }
}
