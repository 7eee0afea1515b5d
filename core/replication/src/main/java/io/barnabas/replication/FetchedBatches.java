package io.barnabas.replication;

import io.barnabas.log.LogConfig;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Appends fetched batches, for followers and mirrors. */
public final class FetchedBatches {
  /** Half of the offset range that a segment's index can address, leaving the rest for a gap. */
  public static final int MAX_SPAN = 1 << 30;

  private FetchedBatches() {}

  /** Returns the whole batches of a fetch response, without any partial last batch. */
  public static ByteBuffer whole(PartitionData answer) {
    if (answer.records() == null) {
      return ByteBuffer.allocate(0);
    }
    ByteBuffer records = answer.records().bytes();
    return records.slice(records.position(), RecordBatches.withPartialTail(records).wholeBytes());
  }

  /** Appends in pieces that fit a segment. Stops at the first rejected piece, to avoid a gap. */
  public static CompletionStage<Void> append(
      ByteBuffer batches, LogConfig config, Function<ByteBuffer, CompletionStage<?>> append) {
    List<CompletableFuture<?>> pieces = new ArrayList<>(1);
    ByteBuffer rest = batches.slice();
    while (rest.hasRemaining()
        && (pieces.isEmpty() || !pieces.getLast().isCompletedExceptionally())) {
      int sizeBytes = sizeOfNext(rest, config.segments().bytes());
      pieces.add(append.apply(rest.slice(rest.position(), sizeBytes)).toCompletableFuture());
      rest.position(rest.position() + sizeBytes);
    }
    return CompletableFuture.allOf(pieces.toArray(CompletableFuture[]::new));
  }

  private static int sizeOfNext(ByteBuffer batches, int limitBytes) {
    long firstOffset = RecordBatch.at(batches, batches.position()).baseOffset();
    int sizeBytes = 0;
    for (RecordBatch batch : RecordBatches.whole(batches)) {
      if (sizeBytes > 0
          && (sizeBytes + batch.sizeBytes() > limitBytes
              || batch.nextOffset() - firstOffset > MAX_SPAN)) {
        break;
      }
      sizeBytes += batch.sizeBytes();
    }
    return sizeBytes;
  }
}
