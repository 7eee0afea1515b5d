package io.barnabas.replication;

import io.barnabas.log.LeaderEpochs.EpochEnd;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.read.ReadResult;
import io.barnabas.replication.fetch.FetchPartition;
import java.nio.ByteBuffer;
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
      PartitionLog log, FetchPartition wanted, Reading reading, long bound, long mark) {
    long offset = wanted.fetchOffset();
    int maxBytes = wanted.maxBytes();
    CompletionStage<ReadResult> data =
        switch (reading) {
          case AS_STORED -> log.read(offset, maxBytes, bound, true);
          case COMMITTED -> log.readStable(offset, maxBytes);
        };
    return data.thenApply(read -> found(log, read, mark));
  }

  static ReplicaRead found(PartitionLog log, ReadResult data, long mark) {
    return new ReplicaRead(
        data,
        log.highWatermark(),
        log.lastStableOffset(),
        log.logStartOffset(),
        mark,
        null,
        ReplicaRead.NONE);
  }

  /** Gives no records, though there may be some. */
  static ReplicaRead nothing(PartitionLog log, long mark) {
    return withoutData(log, mark, null, ReplicaRead.NONE);
  }

  /** Tells a reader where its log parted from this one. */
  static ReplicaRead diverging(PartitionLog log, EpochEnd end) {
    return withoutData(log, 0, end, ReplicaRead.NONE);
  }

  /** Sends a consumer to another replica. */
  static ReplicaRead elsewhere(PartitionLog log, int replica) {
    return withoutData(log, 0, null, replica);
  }

  private static ReplicaRead withoutData(
      PartitionLog log, long mark, @Nullable EpochEnd diverging, int nearerReplica) {
    return new ReplicaRead(
        NOTHING,
        log.highWatermark(),
        log.lastStableOffset(),
        log.logStartOffset(),
        mark,
        diverging,
        nearerReplica);
  }
}
