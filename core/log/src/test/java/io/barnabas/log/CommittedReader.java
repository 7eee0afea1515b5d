package io.barnabas.log;

import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Outbound;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.read.ReadResult;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads a log as Kafka's consumer does with {@code read_committed}: batches of a producer are
 * passed over from the first offset of an aborted transaction to its marker.
 */
public final class CommittedReader {
  private final LogFixture fixture;
  private final PartitionLog log;
  private final List<RecordBatch> batches = new ArrayList<>();
  private long offset;

  private CommittedReader(LogFixture fixture, PartitionLog log, long fromOffset) {
    this.fixture = fixture;
    this.log = log;
    this.offset = fromOffset;
  }

  /** The batches with committed records, from the one that holds an offset on. */
  public static List<RecordBatch> read(
      LogFixture fixture, PartitionLog log, long fromOffset, int maxBytes) {
    CommittedReader reader = new CommittedReader(fixture, log, fromOffset);
    while (reader.offset < log.lastStableOffset()) {
      reader.fetch(maxBytes);
    }
    return reader.batches;
  }

  private void fetch(int maxBytes) {
    ReadResult result = fixture.await(log.readStable(offset, maxBytes));
    Deque<AbortedTransaction> aborted =
        new ArrayDeque<>(
            result.aborted().stream()
                .sorted(Comparator.comparingLong(AbortedTransaction::firstOffset))
                .toList());
    ByteBuffer bytes = bytes(result);
    Set<Long> abortedProducers = new HashSet<>();
    long before = offset;
    for (RecordBatch batch : LogFixture.batches(bytes)) {
      while (!aborted.isEmpty() && aborted.peek().firstOffset() <= batch.lastOffset()) {
        abortedProducers.add(aborted.remove().producerId());
      }
      take(batch, abortedProducers);
      offset = batch.nextOffset();
    }
    if (offset == before) {
      throw new AssertionError("nothing at offset " + offset);
    }
  }

  private ByteBuffer bytes(ReadResult result) {
    return switch (result.data()) {
      case Outbound.Bytes(ByteBuffer bytes) -> bytes;
      case Outbound.FileBytes(FileSlice slice) ->
          fixture.await(fixture.shard().disk().lane(99).submit(_ -> bytes(slice)));
    };
  }

  private static ByteBuffer bytes(FileSlice slice) throws IOException {
    try (var file = slice.file()) {
      ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
      file.read(bytes, slice.position());
      return bytes.flip();
    }
  }

  private void take(RecordBatch batch, Set<Long> abortedProducers) {
    if (batch.isControl()) {
      EndTransactionMarker marker = EndTransactionMarker.in(batch);
      if (marker != null && !marker.committed()) {
        abortedProducers.remove(batch.producerId());
      }
    } else if (!batch.isTransactional() || !abortedProducers.contains(batch.producerId())) {
      batches.add(batch);
    }
  }
}
