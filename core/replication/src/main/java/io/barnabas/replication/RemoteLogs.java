package io.barnabas.replication;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.log.LogConfig;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.partition.PartitionLog;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The remote storage operations that a shard's replicas need. Confined to that shard. */
public interface RemoteLogs {
  /**
   * Completes with the {@link RemoteLog} of a log that was just opened. It needs no object store.
   * After a failure the local log is closed.
   */
  CompletionStage<WholeLog> open(PartitionLog local, Replica.Owner owner);

  /** Like {@link #open}, but also for a broker without a bucket. */
  static CompletionStage<WholeLog> wholeOf(PartitionLog local, Replica.Owner owner) {
    RemoteLogs remote = owner.remote();
    return remote == null ? completedStage(new WholeLog(local)) : remote.open(local, owner);
  }

  /** False while the broker is starting. */
  boolean isStarted();

  /** Whether remote storage may have records of the partition: it is tiered or backed up. */
  boolean mayHaveRecords(LogIdentity log);

  /** Whether a restore may have created the partition, so that a replica must not start empty. */
  boolean isRestored(LogIdentity log);

  /**
   * The log of an elected replica.
   *
   * @param lastEpoch the leader epoch of its last record, or -1
   */
  record LeaderLog(LogIdentity identity, int leaderEpoch, int lastEpoch, long endOffset) {}

  /**
   * Whether the bucket has newer records than the log. For a backed-up log that is complete, this
   * takes no request for the partition itself.
   */
  CompletionStage<Boolean> isAheadOf(LeaderLog log);

  /**
   * For a leader that has lost records: fences earlier leaders, and seals the newest remote
   * records. Completes with their end offset, or with the log's own if there is nothing to
   * download.
   *
   * @param isMirror whether the transaction markers are to come from a source cluster
   */
  CompletionStage<Long> seal(LeaderLog log, boolean isMirror);

  /**
   * Passes the sealed batches after the log's end to {@code append}. Completes with false if they
   * do not continue the log. A {@link #download} must then replace it, and its objects have been
   * checked.
   */
  CompletionStage<Boolean> readRest(
      PartitionLog local, Function<ByteBuffer, CompletionStage<?>> append);

  /**
   * Prepares the download of a sealed log.
   *
   * @param roomBytes the free space of the log directory
   */
  Download download(LogIdentity log, LogConfig config, LongSupplier roomBytes);

  /** Creates the folder of a restored replica, before its log opens. To be run once. */
  interface Download {
    /**
     * Downloads the log. Completes empty, without downloading, if the replica already has files or
     * a leader has written since the restore.
     */
    CompletionStage<Optional<StartPoint>> run();

    /** Fails the run without waiting for the object store. */
    void cancel();
  }
}
