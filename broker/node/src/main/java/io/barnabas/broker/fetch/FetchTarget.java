package io.barnabas.broker.fetch;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.broker.partition.Failure;
import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Lane;
import io.barnabas.environment.MemoryFile;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Shard;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.integrity.ReadCheck;
import io.barnabas.log.segment.Segment;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.replication.FetchPartition;
import io.barnabas.replication.Reading;
import io.barnabas.replication.ReplicaRead;
import io.barnabas.replication.Subscription.Advice;
import io.barnabas.replication.fetch.SessionPartition;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One partition of a fetch, and what has been found there so far. To be used on the connection's
 * shard.
 */
final class FetchTarget {
  /** The disk may only be busy, and some clients show a storage error to the application. */
  private static final Failure LATE =
      new Failure(ErrorCode.NOT_LEADER_OR_FOLLOWER, "the read is late");

  private final SessionPartition entry;
  private final FetchPartition wanted;
  private final long followersHighWatermark;
  private final @Nullable TopicPartition partition;

  /** What to read: as {@link #wanted}, but after the batches that were skipped. */
  private FetchPartition position;

  private @Nullable Failure failure;
  private @Nullable ReplicaRead read;
  private @Nullable LateReads lateReads;
  private Advice advice = Advice.POLL;
  private boolean isBeingRead;
  private boolean hasTakenRoom;

  /** What of the data read is to be sent; a file in it is to be closed. */
  private Outbound.@Nullable Piece data;

  private FetchTarget(
      SessionPartition entry,
      FetchPartition wanted,
      long followersHighWatermark,
      @Nullable TopicPartition partition,
      @Nullable Failure failure) {
    this.entry = entry;
    this.wanted = wanted;
    this.position = wanted;
    this.followersHighWatermark = followersHighWatermark;
    this.partition = partition;
    this.failure = failure;
  }

  static FetchTarget of(
      SessionPartition entry, int maxBytes, long followersHighWatermark, TopicPartition partition) {
    return new FetchTarget(
        entry, entry.wanted().upTo(maxBytes), followersHighWatermark, partition, null);
  }

  static FetchTarget unknown(SessionPartition entry, ErrorCode error) {
    return new FetchTarget(entry, entry.wanted(), -1, null, new Failure(error, null));
  }

  SessionPartition entry() {
    return entry;
  }

  FetchPartition wanted() {
    return wanted;
  }

  FetchPartition position() {
    return position;
  }

  /** -1 if the request tells none. */
  long followersHighWatermark() {
    return followersHighWatermark;
  }

  /** Null when the request names no partition that exists. */
  @Nullable TopicPartition partition() {
    return partition;
  }

  @Nullable Failure failure() {
    return failure;
  }

  @Nullable ReplicaRead read() {
    return read;
  }

  /** Null when there is nothing to send. */
  Outbound.@Nullable Piece data() {
    return data;
  }

  long readBytes() {
    return read == null ? 0 : read.data().sizeBytes();
  }

  boolean hasTakenRoom() {
    return hasTakenRoom;
  }

  boolean hasOversizedBatch() {
    return read != null
        && !read.data().isEmpty()
        && read.data().firstBatchBytes() > wanted.maxBytes();
  }

  /** Whether there is something to tell that does not get better by waiting. */
  boolean isUrgent() {
    return (failure != null && !isLate())
        || (read != null && read.isUrgent())
        || advice == Advice.RESPOND
        || remoteBlock() != null;
  }

  /** Whether another read would find nothing, until the subscription fires. */
  boolean isIdle(boolean readCommitted) {
    return (advice == Advice.WAIT || advice == Advice.RECHECK)
        && read != null
        && read.data().isEmpty()
        && !read.isUrgent()
        && wanted.fetchOffset() >= (readCommitted ? read.lastStableOffset() : read.highWatermark());
  }

  /** False if it is late, or has been read in this round. */
  boolean beginRead() {
    boolean begins = !isBeingRead && !isLate();
    isBeingRead = true;
    return begins;
  }

  void endRead() {
    isBeingRead = false;
  }

  /** Whether there are records that remote storage has yet to deliver. No append tells of them. */
  boolean isPending() {
    return read != null
        && read.data().isEmpty()
        && wanted.maxBytes() > 0
        && position.fetchOffset() < read.lastStableOffset();
  }

  /**
   * Moves a consumer's {@link #position} past the {@link LeadingBatches} of the read, and completes
   * with whether to read again. Null if the read is known to start with a record.
   */
  @Nullable CompletionStage<Boolean> skipToRecords(FetchLimits limits, Shard shard) {
    ReplicaRead found = read;
    if (found == null
        || !(data instanceof Outbound.FileBytes(FileSlice slice))
        || !LeadingBatches.mayLackRecords(found.data(), limits.format())) {
      return null;
    }
    var leading = new LeadingBatches(slice, position.fetchOffset(), limits.format());
    CompletionStage<Long> endOffset;
    if (slice.file() instanceof MemoryFile) {
      endOffset = CompletableFuture.completedStage(leading.endOffset());
    } else {
      VolumeFile file = slice.file().retain();
      endOffset =
          laneFor(slice, shard)
              .submit(volume -> leading.endOffset(volume, found.data().check()))
              .whenComplete((_, _) -> Segment.close(file));
    }
    long visibleOffset =
        limits.reading() == Reading.COMMITTED ? found.lastStableOffset() : found.highWatermark();
    return inTime(endOffset, _ -> {})
        .thenApply(end -> (end < visibleOffset || !limits.format().takesEmptyEnd()) && moveTo(end));
  }

  private boolean moveTo(long offset) {
    if (offset <= position.fetchOffset()) {
      return false;
    }
    release();
    // The last fetched epoch belongs to the client's offset, where the first read has checked it.
    position =
        new FetchPartition(
            wanted.key(),
            wanted.currentLeaderEpoch(),
            offset,
            -1,
            wanted.logStartOffset(),
            wanted.maxBytes());
    return true;
  }

  private Lane laneFor(FileSlice slice, Shard shard) {
    return shard.disk().laneToRead(slice, wanted.key().partition());
  }

  private @Nullable MemoryFile remoteBlock() {
    return data instanceof Outbound.FileBytes(FileSlice lent)
            && lent.file() instanceof MemoryFile memory
            && memory.isCached()
        ? memory
        : null;
  }

  /** From now on the fetch goes on without this partition if its disk is late. */
  FetchTarget limitBy(LateReads limit) {
    lateReads = limit;
    if (failure == null && limit.contains(wanted)) {
      failure = LATE;
    }
    return this;
  }

  boolean isLate() {
    return LATE.equals(failure);
  }

  /** Limits the wait for disk work; {@code discard} closes what a late result holds open. */
  <T> CompletionStage<T> inTime(CompletionStage<T> work, Consumer<T> discard) {
    return lateReads == null ? work : lateReads.limit(wanted, work, discard);
  }

  void succeed(ReplicaRead newRead, Advice newAdvice) {
    advice = newAdvice;
    release();
    read = newRead;
    data = newRead.data().isEmpty() ? null : newRead.data().data();
  }

  /**
   * Keeps as much of the data as is allowed, and gives back the rest. A client that got less than
   * one whole batch could not go on, so it gets nothing (KIP-74). Returns the size of what is left.
   */
  int cutTo(long allowedBytes) {
    Outbound.Piece all = data;
    if (read == null || all == null || allowedBytes < read.data().firstBatchBytes()) {
      MemoryFile block = remoteBlock();
      if (block != null) {
        block.passOver();
      }
      releaseData();
      return 0;
    }
    Outbound.Piece cut = allowedBytes < all.sizeBytes() ? cut(all, (int) allowedBytes) : all;
    data = cut;
    hasTakenRoom = true;
    return cut.sizeBytes();
  }

  private static Outbound.Piece cut(Outbound.Piece piece, int sizeBytes) {
    return switch (piece) {
      case Outbound.Bytes(var buffer) ->
          new Outbound.Bytes(buffer.slice(buffer.position(), sizeBytes));
      case Outbound.FileBytes(FileSlice slice) ->
          new Outbound.FileBytes(new FileSlice(slice.file(), slice.position(), sizeBytes));
    };
  }

  /**
   * Verifies what comes from a file; only the batches before a corrupt one are sent. Null if there
   * is nothing to wait for.
   */
  @Nullable CompletionStage<Void> verify(Shard shard) {
    MemoryFile block = remoteBlock();
    if (block != null && data instanceof Outbound.FileBytes(FileSlice lent)) {
      // From here on it counts as a response: a stalled consumer must not hold the remote cache,
      // nor a whole block for a few bytes.
      data = new Outbound.Bytes(block.detach(lent.position(), lent.sizeBytes()));
      block.close();
    }
    ReadCheck check = read == null ? null : read.data().check();
    if (check == null || !(data instanceof Outbound.FileBytes(FileSlice slice))) {
      return null;
    }
    data = null;
    return inTime(check.verify(laneFor(slice, shard), slice), late -> Segment.close(late.file()))
        .handle(
            outcome(
                (intact, failure) ->
                    take(failure == null ? new Outbound.FileBytes(intact) : null, failure)));
  }

  /** Brings the data into memory; what can't be read fails the partition. */
  CompletionStage<Void> load(Shard shard) {
    if (!(data instanceof Outbound.FileBytes(FileSlice slice))) {
      return CompletableFuture.completedStage(null);
    }
    // From here on the file is closed by who reads it.
    data = null;
    return inTime(laneFor(slice, shard).submit(_ -> slice.load()), _ -> {})
        .handle(
            outcome(
                (bytes, failure) ->
                    take(failure == null ? new Outbound.Bytes(bytes) : null, failure)));
  }

  private @Nullable Void take(Outbound.@Nullable Piece loaded, @Nullable Throwable cause) {
    data = loaded;
    if (cause != null) {
      fail(cause);
    }
    return null;
  }

  void fail(Throwable cause) {
    fail(cause instanceof TimeoutException ? LATE : Failure.of(cause));
  }

  void fail(Failure newFailure) {
    release();
    failure = newFailure;
  }

  void release() {
    releaseData();
    read = null;
  }

  /** Gives back what was read and will not be sent. */
  private void releaseData() {
    close(data);
    data = null;
  }

  static void close(Outbound.@Nullable Piece data) {
    if (data instanceof Outbound.FileBytes(FileSlice slice)) {
      Segment.close(slice.file());
    }
  }
}
