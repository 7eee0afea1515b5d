package io.barnabas.cli.verify;

import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.TransactionIndex;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Recreates lost abort markers from the transaction indexes. Without its marker, a transaction
 * would share the outcome of the producer's next transaction.
 */
final class LostMarkers {
  private final Volume volume;
  private final Path folder;
  private final Consumer<String> output;
  private final Map<Long, Open> openByProducer = new TreeMap<>();

  private record Open(long firstOffset, short producerEpoch, long timestampMs) {}

  LostMarkers(Volume volume, Path folder, Consumer<String> output) {
    this.volume = volume;
    this.folder = folder;
    this.output = output;
  }

  /** Tracks open transactions through the intact batches in a byte range. */
  void onIntact(VolumeFile file, long start, long end) throws IOException {
    BatchScanner scanner = BatchScanner.streaming(file, start, end);
    for (RecordBatch batch = scanner.next(); batch != null; batch = scanner.next()) {
      if (batch.isControl()) {
        openByProducer.remove(batch.producerId());
      } else if (batch.isTransactional()) {
        openByProducer.putIfAbsent(
            batch.producerId(),
            new Open(batch.baseOffset(), batch.producerEpoch(), batch.maxTimestamp()));
      }
    }
  }

  /**
   * Returns the abort markers for a range of lost offsets, in order, and prints the transactions
   * that remain open.
   */
  List<ByteBuffer> within(long from, long to) throws IOException {
    List<ByteBuffer> markers = new ArrayList<>();
    for (AbortedTransaction aborted : abortedWithin(from, to)) {
      Open open = openByProducer.get(aborted.producerId());
      if (open != null && open.firstOffset() >= aborted.firstOffset()) {
        openByProducer.remove(aborted.producerId());
        markers.add(marker(aborted, open));
      }
    }
    openByProducer.forEach(
        (producer, open) ->
            output.accept(
                "the transaction of producer %d from offset %d may have lost its marker; if so, it commits or aborts with that producer's next transaction"
                    .formatted(producer, open.firstOffset())));
    return markers;
  }

  /** Uses the lowest coordinator epoch, so that no later marker is fenced. */
  private ByteBuffer marker(AbortedTransaction aborted, Open open) {
    ByteBuffer marker =
        new EndTransactionMarker(false, 0)
            .toBatch(aborted.producerId(), open.producerEpoch(), open.timestampMs());
    RecordBatch.at(marker, 0).assignOffset(aborted.lastOffset());
    output.accept(
        "the abort marker of producer %d at offset %d is restored"
            .formatted(aborted.producerId(), aborted.lastOffset()));
    return marker;
  }

  private List<AbortedTransaction> abortedWithin(long from, long to) throws IOException {
    List<String> names = volume.list(folder).stream().map(Volume.Entry::name).toList();
    NavigableSet<Long> bases = MissingSegments.bases(names, SegmentPaths.TRANSACTION_INDEX);
    Long floor = bases.floor(from);
    List<AbortedTransaction> found = new ArrayList<>();
    for (long base : bases.subSet(floor == null ? from : floor, to)) {
      TransactionIndex.read(volume, new SegmentPaths(folder, base)).stream()
          .filter(it -> it.lastOffset() >= from && it.lastOffset() < to)
          .forEach(found::add);
    }
    return found;
  }
}
