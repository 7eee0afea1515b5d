package io.barnabas.broker.share;

import io.barnabas.coordinator.share.delivery.ShareLog;
import io.barnabas.environment.DiskWait;
import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.LogException;
import io.barnabas.log.TimestampedOffset;
import io.barnabas.log.integrity.ReadCheck;
import io.barnabas.log.read.ReadResult;
import io.barnabas.log.segment.Segment;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.Reading;
import io.barnabas.replication.Subscription;
import io.barnabas.replication.WholeLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads a leader's log on behalf of one share partition. Confined to the partition's shard. */
final class LeaderShareLog implements ShareLog {
  private static final long RETRY_NS = 20_000_000;

  private final Shard shard;
  private final PartitionLeader leader;
  private final ReadMemory memory;
  private final Subscription subscription =
      new Subscription() {
        @Override
        protected void onNews() {
          shard.execute(LeaderShareLog.this::onGrown);
        }
      };
  private @Nullable Runnable onGrowth;
  private long retryNs = Long.MIN_VALUE;

  LeaderShareLog(Shard shard, PartitionLeader leader, ReadMemory memory) {
    this.shard = shard;
    this.leader = leader;
    this.memory = memory;
  }

  @Override
  public String topic() {
    return leader.log().topicPartition().topic();
  }

  @Override
  public int leaderEpoch() {
    return leader.leaderEpoch();
  }

  @Override
  public long startOffset() {
    return leader.deletedBelow();
  }

  @Override
  public long endOffset(boolean isReadCommitted) {
    return isReadCommitted ? leader.log().lastStableOffset() : leader.log().highWatermark();
  }

  @Override
  public CompletionStage<Long> offsetAt(long timestampMs) {
    long end = endOffset(false);
    return leader
        .unlessAwaited(
            leader.deletedBelow(),
            () -> unlessStalled(() -> leader.whole().offsetForTimestamp(timestampMs)))
        .thenApply(found -> Math.min(end, found.map(TimestampedOffset::offset).orElse(end)));
  }

  @Override
  public CompletionStage<Slice> read(long offset, int maxBytes, boolean isReadCommitted) {
    int bytes = Math.min(maxBytes, memory.maxReadBytes());
    // Wait for remote storage before taking a read permit, so that local reads are not blocked.
    CompletionStage<Integer> cached =
        whenRetryIsDue()
            .thenCompose(
                _ ->
                    leader.whole().isRemote(offset)
                        ? sizeFrom(offset, bytes, isReadCommitted)
                        : CompletableFuture.completedStage(0));
    IntFunction<CompletionStage<Slice>> slice =
        allowed ->
            find(offset, allowed, isReadCommitted)
                .thenCompose(
                    read -> load(read).thenApply(batches -> sliceOf(batches, read.aborted())));
    return cached
        .thenCompose(_ -> memory.inTurn(bytes, it -> unlessStalled(() -> slice.apply(it))))
        .whenComplete(
            (_, failure) ->
                retryNs = failure == null ? retryNs : shard.clock().monotonicNs() + RETRY_NS);
  }

  /**
   * Fails a read on a stalled disk, so that it blocks neither the fetch's other partitions nor
   * other reads.
   */
  private <T> CompletionStage<T> unlessStalled(Supplier<CompletionStage<T>> read) {
    return new DiskWait(shard, leader.log().identity().directory())
        .orFail(why -> new LogException.StorageFailure(why, null), read);
  }

  /** Delays the next read after a storage error, because members fetch again without back-off. */
  private CompletionStage<Void> whenRetryIsDue() {
    long nowNs = shard.clock().monotonicNs();
    return nowNs >= retryNs ? Stages.done() : Stages.after(shard, (retryNs - nowNs) / 1_000_000);
  }

  @Override
  public CompletionStage<Integer> sizeFrom(long offset, int maxBytes, boolean isReadCommitted) {
    return unlessStalled(
        () -> find(offset, maxBytes, isReadCommitted).thenApply(LeaderShareLog::sizeOf));
  }

  private static int sizeOf(ReadResult read) {
    try (read) {
      return read.sizeBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private CompletionStage<ReadResult> find(long offset, int maxBytes, boolean isReadCommitted) {
    WholeLog log = leader.whole();
    Reading reading = isReadCommitted ? Reading.COMMITTED : Reading.AS_STORED;
    return leader
        .unlessAwaited(offset, () -> log.read(offset, maxBytes, reading, endOffset(false)))
        .thenApply(
            read -> {
              if (read.isEmpty() && log.isRemote(offset)) {
                // An empty result would be mistaken for a compaction gap.
                throw new LogException.StorageFailure("Remote storage has not responded yet", null);
              }
              return read;
            });
  }

  private CompletionStage<ByteBuffer> load(ReadResult read) {
    if (!(read.data() instanceof Outbound.FileBytes(FileSlice slice))) {
      return CompletableFuture.completedStage(((Outbound.Bytes) read.data()).buffer());
    }
    return verify(slice, read.check())
        .thenCompose(intact -> laneOf(intact).submit(_ -> load(intact)));
  }

  /** The check reports corruption to the log, so that the replica is repaired. */
  private CompletionStage<FileSlice> verify(FileSlice slice, @Nullable ReadCheck check) {
    return check == null
        ? CompletableFuture.completedStage(slice)
        : check.verify(laneOf(slice), slice);
  }

  private Lane laneOf(FileSlice slice) {
    return shard.disk().laneToRead(slice, leader.log().topicPartition().partition());
  }

  /**
   * Finds acquired batches in the log again. Returns them unchanged if the log has other batches
   * between them, or they are not in a local file.
   */
  CompletionStage<Outbound.Piece> locate(ByteBuffer batches) {
    List<RecordBatch> all = new ArrayList<>();
    RecordBatches.whole(batches).forEach(all::add);
    long offset = all.getFirst().lastOffset();
    Outbound.Piece inMemory = new Outbound.Bytes(batches);
    if (leader.whole().isRemote(offset)) {
      return CompletableFuture.completedStage(inMemory);
    }
    // One more byte shows whether the range is longer than the batches.
    CompletionStage<Outbound.Piece> found =
        leader
            .whole()
            .read(offset, batches.remaining() + 1, Reading.AS_STORED, all.getLast().nextOffset())
            .thenCompose(
                read ->
                    read.data() instanceof Outbound.FileBytes(FileSlice slice)
                        ? verify(slice, read.check()).thenApply(it -> inPlaceOf(inMemory, it))
                        : CompletableFuture.completedStage(inMemory));
    CompletionStage<Outbound.Piece> inTime = unlessStalled(() -> found);
    Stages.onFailure(inTime, _ -> Stages.onSuccess(found, LeaderShareLog::close));
    return inTime;
  }

  private static Outbound.Piece inPlaceOf(Outbound.Piece inMemory, FileSlice slice) {
    if (slice.sizeBytes() == inMemory.sizeBytes()) {
      return new Outbound.FileBytes(slice);
    }
    Segment.close(slice.file());
    return inMemory;
  }

  private static void close(Outbound.Piece piece) {
    if (piece instanceof Outbound.FileBytes(FileSlice slice)) {
      Segment.close(slice.file());
    }
  }

  /**
   * The disk may fail between the check and this read. The failure becomes a storage error, which
   * clients retry.
   */
  private ByteBuffer load(FileSlice slice) {
    try (VolumeFile file = slice.file()) {
      LentFrame room = shard.tryAllocate(slice.sizeBytes());
      if (room == null) {
        throw new LogException.StorageFailure("The broker's heap has no room for the batch", null);
      }
      room.release().run(); // the batch is not copied, and is garbage soon
      file.read(room.bytes(), slice.position());
      return room.bytes().flip();
    } catch (IOException e) {
      throw new LogException.StorageFailure("The log can't be read: " + e, e);
    }
  }

  private static Slice sliceOf(ByteBuffer batches, List<AbortedTransaction> aborted) {
    Map<Long, List<AbortedTransaction>> byProducer =
        aborted.stream().collect(Collectors.groupingBy(AbortedTransaction::producerId));
    return new Slice(
        batches,
        batch ->
            batch.isTransactional()
                && byProducer.getOrDefault(batch.producerId(), List.of()).stream()
                    .anyMatch(
                        it ->
                            it.firstOffset() <= batch.baseOffset()
                                && batch.baseOffset() <= it.lastOffset()));
  }

  @Override
  public void watch(Runnable task) {
    boolean isWatching = onGrowth != null;
    onGrowth = task;
    if (!isWatching) {
      leader.watch(subscription);
    }
  }

  private void onGrown() {
    Runnable task = onGrowth;
    onGrowth = null;
    if (task != null) {
      task.run();
    }
  }

  @Override
  public void stopWatching() {
    onGrowth = null;
    subscription.disarm();
  }
}
