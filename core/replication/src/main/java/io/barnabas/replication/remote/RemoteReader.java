package io.barnabas.replication.remote;

import io.barnabas.environment.FileSlice;
import io.barnabas.environment.MemoryFile;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Timers;
import io.barnabas.log.LogException;
import io.barnabas.log.TimestampedOffset;
import io.barnabas.log.read.ReadResult;
import io.barnabas.log.read.TimeLookup;
import io.barnabas.log.segment.Segment;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.replication.CopyLimit;
import io.barnabas.replication.Reading;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the part of a log that is remote only, through its shard's cache. */
final class RemoteReader {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteReader.class);
  private static final ReadResult NOTHING = ReadResult.of(ByteBuffer.allocate(0));
  private static final int MAX_BLOCKS_AHEAD = 32;
  private static final int MAX_STREAMS = 16;
  private static final long BUSY_RETRY_MS = 20;
  private static final long TROUBLE_NS = 60_000_000_000L;

  private final TieredLog log;
  private final RemoteShard remote;
  private final RemotePartition objects;

  /** Where recent reads have ended, and how many blocks the next one is to read ahead. */
  private final SequencedMap<Long, Integer> streams = new LinkedHashMap<>();

  /**
   * Reads that were given up. While there is one, no fetch waits, for it may have local records.
   */
  private int overdue;

  private @Nullable String trouble;
  private long troubleNs;

  RemoteReader(TieredLog log) {
    this.log = log;
    this.remote = log.remote();
    this.objects = log.objects();
  }

  private record Wanted(long offset, int maxBytes, Reading reading, long bound) {}

  /** Why a read has failed within the last minute. */
  Optional<String> trouble() {
    return Optional.ofNullable(trouble).filter(_ -> remote.nowNs() - troubleNs < TROUBLE_NS);
  }

  CompletionStage<ReadResult> read(long offset, int maxBytes, Reading reading, long bound) {
    log.count(RemoteShard.Event.FETCH_REQUESTS, 1);
    Wanted wanted = new Wanted(offset, maxBytes, reading, bound);
    CompletableFuture<ReadResult> read =
        segmentsFrom(offset)
            .thenCompose(segments -> read(wanted, segments))
            .exceptionally(
                failure -> {
                  if (isBusy(failure)) {
                    return NOTHING;
                  }
                  throw offset < log.startOffset()
                      ? new LogException.OffsetOutOfRange(
                          offset, log.startOffset(), log.local().logEndOffset())
                      : refusal(failure);
                })
            .toCompletableFuture();
    return read.isDone()
        ? read
        : within(
            overdue > 0 ? 0 : remote.host().settings().fetchMaxWaitMs(),
            read,
            answer -> {
              overdue++;
              CompletionStage<ReadResult> _ =
                  read.whenComplete(
                      (late, _) -> {
                        overdue--;
                        if (late != null
                            && late.data() instanceof Outbound.FileBytes(FileSlice slice)) {
                          Segment.close(slice.file());
                        }
                      });
              answer.complete(NOTHING);
            });
  }

  private <T> CompletionStage<T> within(
      long timeoutMs, CompletionStage<T> work, Consumer<CompletableFuture<T>> onTimeout) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    Timers.Timer timer =
        remote.shard().timers().schedule(timeoutMs, () -> onTimeout.accept(answer));
    work.whenComplete(
        (value, failure) -> {
          timer.cancel();
          if (failure == null) {
            answer.complete(value);
          } else {
            answer.completeExceptionally(failure);
          }
        });
    return answer;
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
    return extents.filter(it -> it.endOffset() > offset).limit(MAX_BLOCKS_AHEAD).toList();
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
              List<Manifest.Block> blocks =
                  manifest.blocks().stream()
                      .filter(it -> it.endOffset() > wanted.offset())
                      .limit(MAX_BLOCKS_AHEAD + 1)
                      .toList();
              if (blocks.isEmpty()) {
                return readBehind(segment, wanted);
              }
              RemoteCache.Item<ByteBuffer> block = block(segment, blocks.getFirst());
              CompletionStage<ByteBuffer> loaded = remote.cache().get(block, false);
              int ahead = streams.getOrDefault(wanted.offset(), 0);
              readAhead(segment, blocks.subList(1, blocks.size()), ahead);
              readAhead(segments.subList(1, segments.size()), ahead - blocks.size() + 1);
              return loaded.thenCompose(
                  bytes -> slice(wanted, segment, manifest, block.key(), bytes));
            });
  }

  /** A topic that was compacted before it was tiered has gaps. */
  private CompletionStage<ReadResult> readBehind(Extent segment, Wanted wanted) {
    return log.read(endOf(segment), wanted.maxBytes(), wanted.reading(), wanted.bound());
  }

  /** Beyond the local start, the catalog may have records that this log does not. */
  private long endOf(Extent segment) {
    return Math.min(segment.endOffset(), log.local().logStartOffset());
  }

  private CompletionStage<ReadResult> slice(
      Wanted wanted, Extent segment, Manifest manifest, String key, ByteBuffer bytes) {
    int position = 0;
    int sizeBytes = 0;
    long nextOffset = wanted.offset();
    for (RecordBatch batch : RecordBatches.whole(bytes)) {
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
    noteRead(wanted.offset(), endOffset);
    log.count(RemoteShard.Event.FETCH_BYTES, sizeBytes);
    MemoryFile held =
        MemoryFile.ofImmutable(log.local().identity().folder(), bytes, remote.cache().hold(key));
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

  /** The read-ahead grows while a reader goes on, so a look at one record costs one block. */
  private void noteRead(long offset, long nextOffset) {
    int ahead = Objects.requireNonNullElse(streams.remove(offset), 1);
    streams.merge(nextOffset, Math.min(MAX_BLOCKS_AHEAD, 4 * ahead), Math::max);
    if (streams.size() > MAX_STREAMS) {
      streams.pollFirstEntry();
    }
  }

  private void readAhead(Extent segment, List<Manifest.Block> blocks, long count) {
    blocks.stream().limit(count).forEach(it -> remote.cache().get(block(segment, it), true));
  }

  private void readAhead(List<Extent> extents, long blocks) {
    if (blocks <= 0 || extents.isEmpty() || !log.isRemote(extents.getFirst().baseOffset())) {
      return;
    }
    Extent next = extents.getFirst();
    if (next.isPage()) {
      segments(next, true).thenAccept(segments -> readAhead(segments, blocks));
    } else {
      manifest(next, true).thenAccept(manifest -> readAhead(next, manifest.blocks(), blocks));
      readAhead(
          extents.subList(1, extents.size()),
          blocks - 1 - next.sizeBytes() / SegmentUpload.BLOCK_BYTES);
    }
  }

  /** The first remote-only record that is not older than a time. */
  CompletionStage<Optional<TimestampedOffset>> offsetForTimestamp(long timestampMs) {
    long timeoutMs = remote.host().settings().lookupTimeoutMs();
    return within(
        timeoutMs,
        lookUp(timestampMs, remote.nowNs() + timeoutMs * 1_000_000),
        answer ->
            answer.completeExceptionally(
                new RefusedException(ErrorCode.REQUEST_TIMED_OUT, "remote storage is too slow")));
  }

  private CompletionStage<Optional<TimestampedOffset>> lookUp(long timestampMs, long deadlineNs) {
    long startOffset = log.startOffset();
    return catalog()
        .thenCompose(catalog -> search(catalog.extents(), timestampMs))
        .exceptionallyCompose(
            failure ->
                (isBusy(failure) || startOffset != log.startOffset()) && remote.nowNs() < deadlineNs
                    ? Stages.after(remote.shard(), BUSY_RETRY_MS)
                        .thenCompose(_ -> lookUp(timestampMs, deadlineNs))
                    : CompletableFuture.failedStage(refusal(failure)));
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
              RemoteCache.Item<ByteBuffer> block = block(segment, it);
              return remote
                  .cache()
                  .get(block, false)
                  .thenCompose(
                      bytes -> {
                        Runnable release = remote.cache().hold(block.key());
                        return log.tier()
                            .coldLane()
                            .submit(_ -> search(lookup, bytes.duplicate(), timestampMs))
                            .whenComplete((_, _) -> release.run());
                      });
            })
        .thenApply(found -> found.filter(it -> it.offset() < endOf(segment)));
  }

  /** It decompresses, so it runs off the shard. */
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
    return remote
        .cache()
        .get(
            new RemoteCache.Item<>(
                objects.prefix() + known.head().author().attempt().id(),
                2 * extents * Extent.BYTES,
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
    return remote
        .cache()
        .get(
            new RemoteCache.Item<>(
                objects.key(extent), 2L * extent.indexBytes(), () -> load.apply(extent)),
            isAhead);
  }

  private RemoteCache.Item<ByteBuffer> block(Extent segment, Manifest.Block block) {
    return new RemoteCache.Item<>(
        objects.prefix() + segment.attempt().id() + "@" + block.endOffset(),
        block.sizeBytes(),
        () -> {
          CopyLimit limit = remote.host().settings().fetches();
          if (!limit.admits(remote.nowNs())) {
            return CompletableFuture.failedStage(new RemoteCache.Busy());
          }
          limit.count(block.sizeBytes(), remote.nowNs());
          return objects.block(segment, block);
        });
  }

  private static boolean isBusy(Throwable failure) {
    return Stages.causeOf(failure) instanceof RemoteCache.Busy;
  }

  /**
   * Consumers give up at CORRUPT_MESSAGE. With an outdated catalog, the object may have expired.
   */
  private RefusedException refusal(Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    if (cause instanceof RefusedException refused) {
      return refused;
    }
    log.count(RemoteShard.Event.FETCH_ERRORS, 1);
    boolean isLost = Stages.isLoss(cause) && log.confirm();
    String text = "A remote read failed: " + RemoteTask.textOf(cause);
    if (trouble().isEmpty() && (isLost || !Stages.isLoss(cause))) {
      LOG.warn("Partition {}: {}", log.local().topicPartition(), text);
      trouble = text;
      troubleNs = remote.nowNs();
    }
    return new RefusedException(
        isLost ? ErrorCode.CORRUPT_MESSAGE : ErrorCode.KAFKA_STORAGE_ERROR, text);
  }
}
