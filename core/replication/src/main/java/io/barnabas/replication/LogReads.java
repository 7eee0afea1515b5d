package io.barnabas.replication;

import io.barnabas.log.LeaderEpochs.EpochEnd;
import io.barnabas.log.read.ReadResult;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Reads a partition's log for a fetch, and says how far the log is. */
final class LogReads {
  private static final ReadResult NOTHING = ReadResult.of(ByteBuffer.allocate(0));

  private LogReads() {}

  /**
   * Reads from an offset on.
   *
   * @param bound nothing from here on
   */
  static CompletionStage<ReplicaRead> read(
      WholeLog log, FetchPartition wanted, Reading reading, long bound) {
    return log.read(wanted.fetchOffset(), wanted.maxBytes(), reading, bound)
        .thenApply(read -> found(log, read));
  }

  static ReplicaRead found(WholeLog log, ReadResult data) {
    return new ReplicaRead(
        data,
        log.local().highWatermark(),
        log.local().lastStableOffset(),
        log.startOffset(),
        null,
        ReplicaRead.NONE,
        List.of());
  }

  /** Gives no records, though there may be some. */
  static ReplicaRead nothing(WholeLog log) {
    return withoutData(log, null, ReplicaRead.NONE);
  }

  /** Tells a reader where its log parted from this one. */
  static ReplicaRead diverging(WholeLog log, EpochEnd end) {
    return withoutData(log, end, ReplicaRead.NONE);
  }

  /** Sends a consumer to another replica. */
  static ReplicaRead elsewhere(WholeLog log, int replica) {
    return withoutData(log, null, replica);
  }

  private static ReplicaRead withoutData(
      WholeLog log, @Nullable EpochEnd diverging, int nearerReplica) {
    return new ReplicaRead(
        NOTHING,
        log.local().highWatermark(),
        log.local().lastStableOffset(),
        log.startOffset(),
        diverging,
        nearerReplica,
        List.of());
  }
}
