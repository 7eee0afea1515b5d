package io.barnabas.replication;

import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.partition.UnsyncedEnd;
import io.barnabas.log.read.ReadResult;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;

/**
 * Reads a leader's log for its followers, and wakes their fetches. Followers in sync get a batch
 * while the leader's sync runs, so that all replicas sync at the same time.
 */
final class FollowerFeed {
  private final Replica replica;
  private final DataWaiters waiters;
  private final LimitedCopies limitedCopies;

  @SuppressWarnings("UnnecessaryLambda") // one object serves all appends
  private final IntConsumer watcher = _ -> onUnsynced();

  /** Fetches were already woken for batches below this offset, so their sync need not wake any. */
  private long announcedOffset;

  /** Changes with each {@link #announceBounds}. Always odd, so it is never 0. */
  private int boundsVersion = 1;

  FollowerFeed(Replica replica, DataWaiters waiters) {
    this.replica = replica;
    this.waiters = waiters;
    this.limitedCopies = new LimitedCopies(replica.world().copyLimits().sending());
  }

  /** Arranges for waiting fetches to be woken as soon as the last append's write starts. */
  void announceEarly() {
    new UnsyncedEnd(replica.log()).watch(watcher);
  }

  private void onUnsynced() {
    long endOffset = new UnsyncedEnd(replica.log()).endOffset();
    if (endOffset > replica.log().writtenOffset()) {
      announcedOffset = endOffset;
      waiters.signal();
    }
  }

  void onWritten(long lastOffset) {
    if (lastOffset >= announcedOffset) {
      waiters.signal();
    }
  }

  /** Wakes waiting fetches, so that followers learn the new log start offset or high watermark. */
  void announceBounds() {
    boundsVersion += 2;
    waiters.signal();
  }

  /** Whether bounds were announced since the subscription's last read. */
  boolean takeNewBounds(Subscription subscription) {
    boolean areNew = subscription.boundsVersion != boundsVersion && subscription.boundsVersion != 0;
    subscription.boundsVersion = boundsVersion;
    return areNew;
  }

  /** Reads beyond the written offset if the unsynced batches are in memory. */
  CompletionStage<ReplicaRead> readAhead(FetchPartition wanted, Reading reading) {
    UnsyncedEnd unsynced = new UnsyncedEnd(replica.log());
    ReadResult data =
        reading == Reading.AS_STORED
            ? unsynced.read(wanted.fetchOffset(), wanted.maxBytes())
            : null;
    if (data == null) {
      return readWritten(wanted, reading);
    }
    replica.noteSent(unsynced.endOffset());
    return CompletableFuture.completedStage(LogReads.found(replica.whole(), data));
  }

  CompletionStage<ReplicaRead> readWritten(FetchPartition wanted, Reading reading) {
    PartitionLog log = replica.log();
    if (replica.whole() instanceof RemoteLog tiered
        && tiered.startOffset() < log.logStartOffset()
        && wanted.fetchOffset() < log.logStartOffset()) {
      tiered.confirm(); // the follower will start from the catalog, whose end may have diverged
      return CompletableFuture.failedStage(
          new RefusedException(
              ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE, "the offset is in remote storage only"));
    }
    if (wanted.fetchOffset() >= log.writtenOffset()) {
      announcedOffset = Math.min(announcedOffset, wanted.fetchOffset());
    }
    return LogReads.read(replica.whole(), wanted, reading, log.writtenOffset());
  }

  /** Reads for a throttled follower. Over its quota, it gets no records and fetches again. */
  CompletionStage<ReplicaRead> readLimited(FetchPartition wanted, Reading reading, Reader reader) {
    long offset = wanted.fetchOffset();
    if (!limitedCopies.admits(
        reader.brokerId(), offset, replica.world().shard().clock().monotonicNs())) {
      return CompletableFuture.completedStage(LogReads.nothing(replica.whole()));
    }
    return readWritten(wanted, reading)
        .thenApply(
            read -> {
              limitedCopies.onGiven(reader.brokerId(), offset, read.data().sizeBytes());
              return read;
            });
  }
}
