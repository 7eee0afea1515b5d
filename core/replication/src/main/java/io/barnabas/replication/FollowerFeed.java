package io.barnabas.replication;

import io.barnabas.log.PartitionLog;
import io.barnabas.log.UnsyncedEnd;
import io.barnabas.log.read.ReadResult;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.fetch.FetchPartition;
import io.barnabas.replication.remote.TieredLog;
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
  private final IntConsumer watcher = this::onUnsynced;

  /** The bytes announced so far. News that is no record counts as one. */
  private long mark;

  /** No fetch waits for a batch below it, so the end of that batch's sync wakes nobody. */
  private long announcedOffset;

  /** Changes with each announcement of bounds. It is odd, and so never 0. */
  private int boundsVersion = 1;

  FollowerFeed(Replica replica, DataWaiters waiters) {
    this.replica = replica;
    this.waiters = waiters;
    this.limitedCopies = new LimitedCopies(replica.world().copyLimits().sending());
  }

  long mark() {
    return mark;
  }

  /** Has the last append announced when its write begins. */
  void announceEarly() {
    new UnsyncedEnd(replica.log()).watch(watcher);
  }

  private void onUnsynced(int sizeBytes) {
    long endOffset = new UnsyncedEnd(replica.log()).endOffset();
    if (endOffset > replica.log().writtenOffset()) {
      announcedOffset = endOffset;
      announce(sizeBytes);
    }
  }

  void onWritten(long lastOffset, int sizeBytes) {
    if (lastOffset >= announcedOffset) {
      announce(sizeBytes);
    }
  }

  /** Ends the waits, so that followers hear of the log's new start or high watermark. */
  void announceBounds() {
    boundsVersion += 2;
    announce(1);
  }

  /** Whether bounds were announced since the subscription's last read. */
  boolean takeNewBounds(Subscription subscription) {
    boolean areNew = subscription.boundsVersion != boundsVersion && subscription.boundsVersion != 0;
    subscription.boundsVersion = boundsVersion;
    return areNew;
  }

  private void announce(int sizeBytes) {
    mark += sizeBytes;
    waiters.complete(mark);
  }

  /** Reads beyond the written offset where memory allows it. */
  CompletionStage<ReplicaRead> readAhead(FetchPartition wanted, Reading reading, long seenMark) {
    UnsyncedEnd unsynced = new UnsyncedEnd(replica.log());
    ReadResult data =
        reading == Reading.AS_STORED
            ? unsynced.read(wanted.fetchOffset(), wanted.maxBytes())
            : null;
    if (data == null) {
      return readWritten(wanted, reading, seenMark);
    }
    replica.noteSent(unsynced.endOffset());
    return CompletableFuture.completedStage(LogReads.found(replica.whole(), data, seenMark));
  }

  CompletionStage<ReplicaRead> readWritten(FetchPartition wanted, Reading reading, long seenMark) {
    PartitionLog log = replica.log();
    if (replica.whole() instanceof TieredLog tiered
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
    return LogReads.read(replica.whole(), wanted, reading, log.writtenOffset(), seenMark);
  }

  /** A follower that has had its share gets nothing for now; it comes again. */
  CompletionStage<ReplicaRead> readLimited(
      FetchPartition wanted, Reading reading, Reader reader, long seenMark) {
    long offset = wanted.fetchOffset();
    if (!limitedCopies.admits(
        reader.brokerId(), offset, replica.world().shard().clock().monotonicNs())) {
      return CompletableFuture.completedStage(LogReads.nothing(replica.whole(), seenMark));
    }
    return readWritten(wanted, reading, seenMark)
        .thenApply(
            read -> {
              limitedCopies.onGiven(reader.brokerId(), offset, read.data().sizeBytes());
              return read;
            });
  }
}
