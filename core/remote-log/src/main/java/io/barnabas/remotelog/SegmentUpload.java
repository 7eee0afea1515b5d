package io.barnabas.remotelog;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Stages;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.read.ReadResult;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Extent;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.remotelog.catalog.Manifest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Uploads stable batches as one remote segment: objects in the format of Kafka's log files, then a
 * manifest. A remote segment may start and end at any batch, so replicas need not roll at the same
 * offsets. Use an instance only once.
 */
final class SegmentUpload {
  /** Matches a consumer's default fetch size per partition. */
  static final int BLOCK_BYTES = 1 << 20;

  // A segment ends early at either of these two limits, which bounds its manifest's size.
  private static final int MAX_BLOCKS = 2048;
  private static final int MAX_ABORTED = 8192;

  /** A segment ends after this upload time, so that a failure on a slow link loses little work. */
  private static final long MAX_NS = 10_000_000_000L;

  private final TieredLog log;
  private final RemoteShard remote;
  private final Attempt attempt;
  private final long baseOffset;
  private final long endOffset;
  private final Runnable requireCurrent;
  private final List<Manifest.Block> blocks = new ArrayList<>();
  private final Set<AbortedTransaction> aborted =
      new TreeSet<>(Comparator.comparingLong(AbortedTransaction::lastOffset));
  private final List<String> keys = new ArrayList<>();
  private final List<CompletionStage<Void>> puts = new ArrayList<>();
  private long beganNs;
  private long nextOffset;
  private boolean hasFailed;

  /**
   * @param requireCurrent throws once the replica has another role
   */
  SegmentUpload(
      TieredLog log, Attempt attempt, long baseOffset, long endOffset, Runnable requireCurrent) {
    this.log = log;
    this.remote = log.remote();
    this.attempt = attempt;
    this.baseOffset = baseOffset;
    this.endOffset = endOffset;
    this.requireCurrent = requireCurrent;
    nextOffset = baseOffset;
  }

  /** Uploads the segment, which may end early. After a failure, tries to delete its objects. */
  CompletionStage<Extent> run() {
    return remote.asSegmentUpload(this::copyAll);
  }

  private CompletionStage<Extent> copyAll() {
    beganNs = remote.nowNs();
    log.count(RemoteShard.Event.COPY_REQUESTS, 1);
    return Stages.repeat(remote.shard(), this::next)
        .thenCompose(_ -> Stages.all(puts))
        .thenCompose(
            _ ->
                remote.asUpload(
                    () -> log.tier().producersAt(nextOffset).thenCompose(this::putManifest)))
        .exceptionallyCompose(recovery(this::deleteAll));
  }

  private CompletionStage<Extent> deleteAll(Throwable failure) {
    return Stages.settled(Stages.all(puts))
        .thenCompose(_ -> Stages.settled(log.objects().delete(keys)))
        .thenCompose(_ -> CompletableFuture.failedStage(failure));
  }

  /** Completes once an object has been read, so that the next read overlaps with its upload. */
  private CompletionStage<Boolean> next() {
    if (hasFailed
        || nextOffset >= endOffset
        || blocks.size() >= MAX_BLOCKS
        || aborted.size() >= MAX_ABORTED
        || (!blocks.isEmpty() && remote.nowNs() - beganNs > MAX_NS)) {
      return CompletableFuture.completedStage(false);
    }
    if (!remote.mayUpload()) {
      return remote.throttle().thenApply(_ -> true);
    }
    CompletableFuture<Boolean> read = new CompletableFuture<>();
    puts.add(remote.asUpload(() -> copyObject(read)));
    Stages.onFailure(
        puts.getLast(),
        _ -> {
          hasFailed = true;
          read.complete(false);
        });
    return read;
  }

  private CompletionStage<Void> copyObject(CompletableFuture<Boolean> read) {
    requireCurrent.run();
    if (!remote.mayUpload()) {
      read.complete(true);
      return Stages.done();
    }
    return log.local()
        .readStable(nextOffset, remote.objectBytes())
        .thenCompose(
            found -> log.tier().load(found).thenCompose(bytes -> upload(found, bytes, read)));
  }

  private CompletionStage<Void> upload(
      ReadResult found, ByteBuffer bytes, CompletableFuture<Boolean> read) {
    long offset = nextOffset;
    return log.tier()
        .lane(DiskUse.COMPUTE)
        .submit(_ -> split(bytes, offset, endOffset))
        .thenCompose(
            added -> {
              requireCurrent.run();
              nextOffset = added.isEmpty() ? endOffset : added.getLast().endOffset();
              read.complete(true);
              if (added.isEmpty()) {
                return Stages.done(); // compaction has left nothing here
              }
              blocks.addAll(added);
              found.aborted().stream()
                  .filter(it -> it.firstOffset() < nextOffset)
                  .forEach(aborted::add);
              int sizeBytes = added.getLast().position() + added.getLast().sizeBytes();
              remote.host().settings().copies().count(sizeBytes, remote.nowNs());
              String key = log.objects().key(attempt, offset, SegmentPaths.LOG);
              return put(key, bytes.slice(0, sizeBytes))
                  .thenRun(() -> log.count(RemoteShard.Event.COPY_BYTES, sizeBytes));
            });
  }

  /** Splits the bytes into blocks and verifies them, because the upload will be the only copy. */
  static List<Manifest.Block> split(ByteBuffer bytes, long offset, long endOffset)
      throws IOException {
    List<Manifest.Block> blocks = new ArrayList<>();
    int wholeBytes = RecordBatches.withPartialTail(bytes).wholeBytes();
    int start = 0;
    int end = 0;
    long next = offset;
    long maxTimestampMs = -1;
    for (RecordBatch batch : RecordBatches.withPartialTail(bytes)) {
      // No checksum covers offsets. Leave a last batch that follows a gap to the next read, which
      // checks it against its successor.
      if (batch.baseOffset() >= endOffset
          || (end > 0 && batch.baseOffset() > next && end + batch.sizeBytes() == wholeBytes)) {
        break;
      }
      if (!batch.isCrcValid() || batch.nextOffset() <= next) {
        throw new IOException("the local batch at offset " + next + " is corrupt");
      }
      if (end > start && end - start + batch.sizeBytes() > BLOCK_BYTES) {
        blocks.add(block(bytes, offset, start, end, next, maxTimestampMs));
        start = end;
        maxTimestampMs = -1;
      }
      end += batch.sizeBytes();
      next = batch.nextOffset();
      maxTimestampMs = Math.max(maxTimestampMs, batch.maxTimestamp());
    }
    if (start > 0 && end - start < BLOCK_BYTES / 2 && next < endOffset) {
      return blocks; // leave a short remainder to the next object, to save readers a request
    }
    if (end > start) {
      blocks.add(block(bytes, offset, start, end, next, maxTimestampMs));
    } else if (wholeBytes == 0 && bytes.hasRemaining()) {
      throw new IOException("the local batch at offset " + next + " is incomplete");
    }
    return blocks;
  }

  private static Manifest.Block block(
      ByteBuffer bytes, long objectOffset, int start, int end, long endOffset, long timestampMs) {
    return new Manifest.Block(
        objectOffset,
        start,
        end - start,
        endOffset,
        timestampMs,
        Frame.crc(bytes.slice(start, end - start)));
  }

  private CompletionStage<Extent> putManifest(ByteBuffer producers) {
    Manifest manifest = new Manifest(blocks, List.copyOf(aborted));
    Extent segment =
        manifest.segment(attempt, baseOffset, nextOffset, remote.shard().clock().wallMs());
    return put(log.objects().key(segment), manifest.encodeWith(producers)).thenApply(_ -> segment);
  }

  private CompletionStage<Void> put(String key, ByteBuffer content) {
    keys.add(key);
    return remote.store().put(key, content);
  }
}
