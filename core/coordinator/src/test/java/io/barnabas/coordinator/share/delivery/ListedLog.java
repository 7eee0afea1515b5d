package io.barnabas.coordinator.share.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Shard;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** An in-memory partition whose reads complete after a short delay. */
final class ListedLog implements ShareLog {
  private final Shard shard;
  private final NavigableMap<Long, RecordBatch> byLastOffset = new TreeMap<>();
  private final Set<Long> aborted = new HashSet<>();
  private @Nullable Runnable onGrowth;
  long startOffset;
  long endOffset;
  int leaderEpoch;

  ListedLog(Shard shard) {
    this.shard = shard;
  }

  /** Appends a batch with a record for each key. An empty string means a null key. */
  void append(List<String> keys, long timestampMs) {
    append(new RecordBatchBuilder(), keys, timestampMs, _ -> true);
  }

  /** Appends a compacted batch, with only the offsets that {@code isKept} accepts. */
  void append(
      RecordBatchBuilder builder, List<String> keys, long timestampMs, LongPredicate isKept) {
    builder.baseOffset(endOffset).endingAt(endOffset + keys.size() - 1, timestampMs);
    for (String key : keys) {
      long offset = endOffset++;
      if (isKept.test(offset)) {
        builder.add(
            new io.barnabas.record.Record(
                offset,
                timestampMs,
                key.isEmpty() ? null : UTF_8.encode(key),
                UTF_8.encode("v" + offset),
                List.of(new RecordHeader("own", UTF_8.encode("h" + offset)))));
      }
    }
    byLastOffset.put(endOffset - 1, RecordBatch.at(builder.build(), 0));
    Runnable task = onGrowth;
    onGrowth = null;
    if (task != null) {
      task.run();
    }
  }

  /** Appends a batch and its marker. */
  void appendAborted(List<String> keys) {
    aborted.add(endOffset);
    append(new RecordBatchBuilder(), keys, 0, _ -> true);
    append(new RecordBatchBuilder().control(), List.of(""), 0, _ -> true);
  }

  void corrupt(long offset) {
    ByteBuffer bytes = byLastOffset.ceilingEntry(offset).getValue().bytes();
    bytes.put(bytes.limit() - 1, (byte) ~bytes.get(bytes.limit() - 1));
  }

  @Override
  public String topic() {
    return "topic";
  }

  @Override
  public int leaderEpoch() {
    return leaderEpoch;
  }

  @Override
  public long startOffset() {
    return startOffset;
  }

  @Override
  public long endOffset(boolean isReadCommitted) {
    return endOffset;
  }

  @Override
  public CompletionStage<Long> offsetAt(long timestampMs) {
    return CompletableFuture.completedStage(
        byLastOffset.values().stream()
            .filter(batch -> batch.maxTimestamp() >= timestampMs)
            .map(RecordBatch::baseOffset)
            .findFirst()
            .orElse(endOffset));
  }

  @Override
  public CompletionStage<Slice> read(long offset, int maxBytes, boolean isReadCommitted) {
    return CompletableFuture.supplyAsync(() -> slice(offset, maxBytes, isReadCommitted), shard);
  }

  private Slice slice(long offset, int maxBytes, boolean isReadCommitted) {
    if (offset < startOffset) {
      throw new RefusedException(ErrorCode.OFFSET_OUT_OF_RANGE, "deleted");
    }
    Collection<RecordBatch> rest =
        byLastOffset.subMap(offset, Math.max(offset, endOffset)).values();
    int firstBytes = rest.isEmpty() ? 0 : rest.iterator().next().sizeBytes();
    ByteBuffer bytes = ByteBuffer.allocate(Math.max(firstBytes, Math.min(maxBytes, 8 << 10)));
    for (Iterator<RecordBatch> it = rest.iterator(); it.hasNext() && bytes.hasRemaining(); ) {
      ByteBuffer batch = it.next().bytes();
      bytes.put(batch.limit(Math.min(batch.limit(), bytes.remaining())));
    }
    return new Slice(
        bytes.flip(), batch -> isReadCommitted && aborted.contains(batch.baseOffset()));
  }

  @Override
  public CompletionStage<Integer> sizeFrom(long offset, int maxBytes, boolean isReadCommitted) {
    return read(offset, maxBytes, isReadCommitted).thenApply(it -> it.batches().remaining());
  }

  @Override
  public void watch(Runnable task) {
    onGrowth = task;
  }

  @Override
  public void stopWatching() {
    onGrowth = null;
  }
}
