package io.barnabas.replication;

import io.barnabas.log.PartitionLog;
import io.barnabas.log.UnsyncedEnd;
import io.barnabas.log.read.ReadResult;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.fetch.FetchPartition;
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

  /** No fetch waits for a batch below it, so the end of that batch's sync wakes nobody. */
  private long announcedOffset;

  /** Changes with each announcement of bounds. It is odd, and so never 0. */
  private int boundsVersion = 1;

  FollowerFeed(Replica replica, DataWaiters waiters) {
    this.replica = replica;
    this.waiters = waiters;
    this.limitedCopies = new LimitedCopies(replica.world().copyLimits().sending());
  }

  /** Has the last append announced when its write begins. */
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

  /** Ends the waits, so that followers hear of the log's new start or high watermark. */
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

  /** Reads beyond the written offset where memory allows it. */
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
    return CompletableFuture.completedStage(
        LogReads.found(replica.whole(), data, unsynced.endOffset()));
  }

  CompletionStage<ReplicaRead> readWritten(FetchPartition wanted, Reading reading) {
    PartitionLog log = replica.log();
    if (replica.whole() instanceof RemoteLog tiered
        && tiered.startOffset() < log.logStartOffset()
        && wanted.fetchOffset() < log.logStartOffset()) {
      tiered.confirm(); // the follower will begin by the catalog, which may have a diverged end
      return CompletableFuture.failedStage(
          new RefusedException(
              ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE, "the offset is in remote storage only"));
    }
    if (wanted.fetchOffset() >= log.writtenOffset()) {
      announcedOffset = Math.min(announcedOffset, wanted.fetchOffset());
    }
    return LogReads.read(replica.whole(), wanted, reading, log.writtenOffset());
  }

  /** A follower that has had its share gets nothing for now; it comes again. */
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
