package io.barnabas.remotelog;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.FileSlice;
import io.barnabas.environment.MemoryFile;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogException;
import io.barnabas.log.TimestampedOffset;
import io.barnabas.log.read.ReadResult;
import io.barnabas.log.read.TimeLookup;
import io.barnabas.log.segment.Segment;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.remotelog.catalog.BlockRange;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.Extent;
import io.barnabas.remotelog.catalog.Manifest;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.replication.Reading;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the part of a log that is remote only, through its shard's cache. */
final class RemoteReader {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteReader.class);
  private static final ReadResult NOTHING = ReadResult.of(ByteBuffer.allocate(0));
  private static final int MAX_BLOCKS_AHEAD = 64;
  private static final int MAX_SEGMENTS_AHEAD = 32;
  private static final int MAX_STREAMS = 16;
  private static final long BUSY_RETRY_MS = 20;
  private static final long TROUBLE_NS = 60_000_000_000L;

  /** The maximum read-ahead, in reading time. Well below the cache's idle timeout. */
  private static final long AHEAD_NS = 10_000_000_000L;

  private final TieredLog log;
  private final RemoteShard remote;
  private final RemotePartition objects;
  private final BlockReader blocks;

  /**
   * The read-ahead state of sequential readers, keyed by the offset where their last read ended.
   */
  private final SequencedMap<Long, Pace> streams = new LinkedHashMap<>();

  private @Nullable String trouble;
  private long troubleNs;

  RemoteReader(TieredLog log) {
    this.log = log;
    this.remote = log.remote();
    this.objects = log.objects();
    this.blocks = new BlockReader(log);
  }

  /** A sequential reader's read-ahead in blocks, and the time of its last read. */
  private record Pace(int ahead, long readNs) {
    /** Caps read-ahead for a slow reader, whose blocks would be evicted and reloaded repeatedly. */
    int aheadAt(long nowNs) {
      return (int) Math.min(ahead, AHEAD_NS / Math.max(1, nowNs - readNs));
    }
  }

  private record Wanted(
      long offset, int maxBytes, Reading reading, long bound, BooleanSupplier isGivenUp) {}

  /** Why a read has failed within the last minute. */
  Optional<String> trouble() {
    return Optional.ofNullable(trouble).filter(_ -> remote.nowNs() - troubleNs < TROUBLE_NS);
  }

  /** Completes with no records if they are not loaded in time. The load continues. */
  CompletionStage<ReadResult> read(long offset, int maxBytes, Reading reading, long bound) {
    CompletableFuture<ReadResult> answer = new CompletableFuture<>();
    Wanted wanted = new Wanted(offset, maxBytes, reading, bound, answer::isDone);
    CompletableFuture<ReadResult> read =
        segmentsFrom(offset)
            .thenCompose(segments -> read(wanted, segments))
            .exceptionally(
                recovery(
                    failure -> {
                      if (failure instanceof RemoteCache.Busy) {
                        return NOTHING;
                      }
                      throw offset < log.startOffset()
                          ? new LogException.OffsetOutOfRange(
                              offset, log.startOffset(), log.local().logEndOffset())
                          : refusal(failure);
                    }))
            .toCompletableFuture();
    if (read.isDone()) {
      return read;
    }
    Stages.forward(
        Stages.within(
            remote.shard(),
            remote.host().settings().fetchMaxWaitMs(),
            read.thenApply(it -> answer.isDone() ? discard(it) : it),
            NOTHING),
        answer);
    return answer;
  }

  private static ReadResult discard(ReadResult late) {
    if (late.data() instanceof Outbound.FileBytes(FileSlice slice)) {
      Segment.close(slice.file());
    }
    return NOTHING;
  }

  /** The segment of an offset, and some of the extents that follow it. */
  private CompletionStage<List<Extent>> segmentsFrom(long offset) {
    return catalog()
        .thenCompose(
            catalog -> {
              List<Extent> extents = from(offset, catalog.extents().stream());
              return extents.isEmpty()
                  ? CompletableFuture.completedStage(extents)
                  : segments(extents.getFirst(), false)
                      .thenApply(
                          first ->
                              from(
                                  offset, Stream.concat(first.stream(), extents.stream().skip(1))));
            });
  }

  private static List<Extent> from(long offset, Stream<Extent> extents) {
    return extents.filter(it -> it.endOffset() > offset).limit(MAX_SEGMENTS_AHEAD).toList();
  }

  private CompletionStage<ReadResult> read(Wanted wanted, List<Extent> segments) {
    if (segments.isEmpty() || segments.getFirst().baseOffset() > wanted.offset()) {
      long next =
          segments.isEmpty() ? log.local().logStartOffset() : segments.getFirst().baseOffset();
      throw new ObjectStoreException(
          ObjectStoreException.Reason.MISSING,
          "offsets %d to %d are not in %s".formatted(wanted.offset(), next - 1, objects.prefix()));
    }
    Extent segment = segments.getFirst();
    return manifest(segment, false)
        .thenCompose(
            manifest -> {
              Pace pace = streams.getOrDefault(wanted.offset(), new Pace(0, 0));
              int ahead = pace.aheadAt(remote.nowNs());
              List<BlockRange> ranges = blocks.ranges(manifest, wanted.offset(), ahead + 1);
              if (ranges.isEmpty()) {
                return readBehind(segment, wanted);
              }
              CompletableFuture<BlockReader.Loaded> loaded =
                  blocks.load(segment, ranges.getFirst(), wanted.offset()).toCompletableFuture();
              // Read-ahead grows only when a sequential reader has to wait.
              int nextAhead =
                  loaded.isDone()
                      ? pace.ahead()
                      : Math.clamp(4L * ahead, BlockReader.FIRST_BLOCKS_AHEAD, MAX_BLOCKS_AHEAD);
              CompletionStage<ReadResult> result =
                  loaded.thenCompose(
                      block -> {
                        if (wanted.isGivenUp().getAsBoolean()) {
                          streams.replace(wanted.offset(), new Pace(nextAhead, remote.nowNs()));
                          return CompletableFuture.completedStage(NOTHING);
                        }
                        return slice(wanted, segment, manifest, block, nextAhead);
                      });
              // Read ahead only after the cached block is held, so that no load reuses its buffer.
              if (ahead > 0 && !loaded.isCompletedExceptionally()) {
                long distance = blocks.readAhead(segment, ranges, wanted.offset(), -1, ahead);
                readAhead(segments.subList(1, segments.size()), distance, ahead);
              }
              return result;
            });
  }

  /** Continues after the segment, because a topic that was compacted before tiering has gaps. */
  private CompletionStage<ReadResult> readBehind(Extent segment, Wanted wanted) {
    return log.read(endOf(segment), wanted.maxBytes(), wanted.reading(), wanted.bound());
  }

  /** Stops at the local log start offset, above which the catalog may diverge from this log. */
  private long endOf(Extent segment) {
    return Math.min(segment.endOffset(), log.local().logStartOffset());
  }

  private CompletionStage<ReadResult> slice(
      Wanted wanted, Extent segment, Manifest manifest, BlockReader.Loaded block, int nextAhead) {
    ByteBuffer bytes = block.bytes();
    int position = block.position();
    int sizeBytes = 0;
    long nextOffset = wanted.offset();
    for (RecordBatch batch : RecordBatches.whole(bytes.slice(position, bytes.limit() - position))) {
      if (batch.nextOffset() <= wanted.offset()) {
        position += batch.sizeBytes();
      } else if (batch.baseOffset() < endOf(segment)
          && (sizeBytes == 0 || sizeBytes + batch.sizeBytes() <= wanted.maxBytes())) {
        sizeBytes += batch.sizeBytes();
        nextOffset = batch.nextOffset();
      } else {
        break;
      }
    }
    if (sizeBytes == 0) {
      return readBehind(segment, wanted);
    }
    long endOffset = nextOffset;
    int sentBytes = sizeBytes;
    boolean endsBlock = position + sizeBytes == bytes.limit();
    Runnable onSent =
        () -> {
          if (!noteRead(wanted.offset(), endOffset, nextAhead) || endsBlock) {
            remote.blocks().onRead(block.key());
          }
          log.count(RemoteShard.Event.FETCH_REQUESTS, 1);
          log.count(RemoteShard.Event.FETCH_BYTES, sentBytes);
        };
    MemoryFile held = lend(block, sizeBytes > wanted.maxBytes(), onSent);
    return CompletableFuture.completedStage(
        new ReadResult(
            new Outbound.FileBytes(new FileSlice(held, position, sizeBytes)),
            RecordBatch.at(bytes, position).sizeBytes(),
            wanted.reading() == Reading.AS_STORED
                ? List.of()
                : manifest.aborted().stream()
                    .filter(
                        it -> it.lastOffset() >= wanted.offset() && it.firstOffset() < endOffset)
                    .toList()));
  }

  /**
   * Lends a block to a response. A response includes at most one oversized batch, so the blocks of
   * skipped batches stay cached for the next fetch.
   */
  private MemoryFile lend(BlockReader.Loaded block, boolean isOversized, Runnable onSent) {
    if (!isOversized) {
      onSent.run();
    }
    Runnable release = remote.blocks().hold(block.key());
    return MemoryFile.ofCached(
        log.local().identity().folder(),
        block.bytes(),
        block.isReused(),
        closed -> {
          if (isOversized && !closed.isPassedOver()) {
            remote.shard().execute(onSent);
          }
          release.run();
        });
  }

  /**
   * Records a read, and returns whether it is sequential. An isolated read loads only one block.
   */
  private boolean noteRead(long offset, long nextOffset, int ahead) {
    boolean isSequential = streams.remove(offset) != null;
    streams.compute(
        nextOffset,
        (_, other) -> new Pace(Math.max(ahead, other == null ? 0 : other.ahead()), remote.nowNs()));
    if (streams.size() > MAX_STREAMS) {
      streams.pollFirstEntry();
    }
    return isSequential;
  }

  private void readAhead(List<Extent> extents, long distance, int ahead) {
    if (distance >= ahead
        || extents.isEmpty()
        || !remote.blocks().mayReadAhead(0)
        || !log.isRemote(extents.getFirst().baseOffset())) {
      return;
    }
    Extent next = extents.getFirst();
    if (next.isPage()) {
      Stages.onSuccess(segments(next, true), segments -> readAhead(segments, distance, ahead));
    } else {
      Stages.onSuccess(
          manifest(next, true),
          it -> blocks.readAhead(next, blocks.ranges(it, 0, ahead), 0, distance, ahead));
      readAhead(
          extents.subList(1, extents.size()),
          distance + 1 + next.sizeBytes() / SegmentUpload.BLOCK_BYTES,
          ahead);
    }
  }

  /** Finds the first remote-only record at or after the timestamp. */
  CompletionStage<Optional<TimestampedOffset>> offsetForTimestamp(long timestampMs) {
    long timeoutMs = remote.host().settings().lookupTimeoutMs();
    return Stages.failAfter(
        remote.shard(),
        timeoutMs,
        lookUp(timestampMs, remote.nowNs() + timeoutMs * 1_000_000),
        () -> new RefusedException(ErrorCode.REQUEST_TIMED_OUT, "remote storage is too slow"));
  }

  private CompletionStage<Optional<TimestampedOffset>> lookUp(long timestampMs, long deadlineNs) {
    long startOffset = log.startOffset();
    return catalog()
        .thenCompose(catalog -> search(catalog.extents(), timestampMs))
        .exceptionallyCompose(
            recovery(
                failure ->
                    (failure instanceof RemoteCache.Busy || startOffset != log.startOffset())
                            && remote.nowNs() < deadlineNs
                        ? Stages.after(remote.shard(), BUSY_RETRY_MS)
                            .thenCompose(_ -> lookUp(timestampMs, deadlineNs))
                        : CompletableFuture.failedStage(refusal(failure))));
  }

  private CompletionStage<Optional<TimestampedOffset>> search(
      List<Extent> extents, long timestampMs) {
    return Stages.first(
        extents.stream()
            .filter(
                it ->
                    it.maxTimestampMs() >= timestampMs
                        && endOf(it) > Math.max(it.baseOffset(), log.startOffset()))
            .iterator(),
        it ->
            it.isPage()
                ? segments(it, false).thenCompose(segments -> search(segments, timestampMs))
                : manifest(it, false).thenCompose(manifest -> search(it, manifest, timestampMs)));
  }

  private CompletionStage<Optional<TimestampedOffset>> search(
      Extent segment, Manifest manifest, long timestampMs) {
    TimeLookup lookup = new TimeLookup(List.of(), log.startOffset());
    return Stages.first(
            manifest.blocks().stream()
                .filter(
                    it ->
                        it.maxTimestampMs() >= timestampMs && it.endOffset() > lookup.firstOffset())
                .iterator(),
            it -> {
              RemoteCache.Item<ByteBuffer> block = blocks.block(segment, it);
              return remote
                  .blocks()
                  .get(block, false)
                  .thenCompose(
                      bytes -> {
                        Runnable release = remote.blocks().hold(block.key());
                        remote.blocks().onRead(block.key());
                        return log.tier()
                            .lane(DiskUse.COMPUTE)
                            .submit(_ -> search(lookup, bytes.duplicate(), timestampMs))
                            .whenComplete((_, _) -> release.run());
                      });
            })
        .thenApply(found -> found.filter(it -> it.offset() < endOf(segment)));
  }

  /** Runs off the shard, because the search decompresses batches. */
  private static Optional<TimestampedOffset> search(
      TimeLookup lookup, ByteBuffer batches, long timestampMs) {
    for (RecordBatch batch : RecordBatches.whole(batches)) {
      if (batch.maxTimestamp() >= timestampMs && batch.lastOffset() >= lookup.firstOffset()) {
        Optional<TimestampedOffset> found = lookup.search(batch, timestampMs);
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  private CompletionStage<Catalog> catalog() {
    Catalog.Summary known = log.summary();
    long extents =
        Math.min(
            known.segments(), 2 * Extent.PAGE_SEGMENTS + known.segments() / Extent.PAGE_SEGMENTS);
    return index(
        new RemoteCache.Item<>(
            objects.prefix() + known.head().author().attempt().id(),
            2 * extents * Extent.BYTES,
            false,
            log::catalog),
        false);
  }

  private CompletionStage<List<Extent>> segments(Extent extent, boolean isAhead) {
    return extent.isPage() ? index(extent, objects::segments, isAhead) : objects.segments(extent);
  }

  private CompletionStage<Manifest> manifest(Extent segment, boolean isAhead) {
    return index(segment, objects::manifest, isAhead);
  }

  private <T> CompletionStage<T> index(
      Extent extent, Function<Extent, CompletionStage<T>> load, boolean isAhead) {
    return index(
        new RemoteCache.Item<>(
            objects.key(extent),
            2L * extent.indexBytes(),
            false,
            () -> log.unlessExpired(extent, load.apply(extent))),
        isAhead);
  }

  /**
   * Loads an index only if the block cache has room for its block. Otherwise a fetch of many
   * partitions would load all their indexes in vain.
   */
  private <T> CompletionStage<T> index(RemoteCache.Item<T> item, boolean isAhead) {
    RemoteCache indexes = remote.indexes();
    return isAhead || indexes.contains(item.key()) || remote.blocks().hasRoomAfter(indexes.loads())
        ? indexes.get(item, isAhead)
        : CompletableFuture.failedStage(new RemoteCache.Busy());
  }

  /**
   * Returns CORRUPT_MESSAGE, which stops consumers, only if the catalog is current. With an
   * outdated catalog, a missing object may simply have expired.
   */
  private RefusedException refusal(Throwable cause) {
    if (cause instanceof RefusedException refused) {
      return refused;
    }
    log.count(RemoteShard.Event.FETCH_REQUESTS, 1);
    log.count(RemoteShard.Event.FETCH_ERRORS, 1);
    boolean isLost = ObjectStoreException.isLoss(cause) && log.confirm();
    String text = "A remote read failed: " + RemoteTask.textOf(cause);
    if (trouble().isEmpty() && (isLost || !ObjectStoreException.isLoss(cause))) {
      LOG.warn("Partition {}: {}", log.local().topicPartition(), text);
      trouble = text;
      troubleNs = remote.nowNs();
    }
    return new RefusedException(
        isLost ? ErrorCode.CORRUPT_MESSAGE : ErrorCode.KAFKA_STORAGE_ERROR, text);
  }
}
