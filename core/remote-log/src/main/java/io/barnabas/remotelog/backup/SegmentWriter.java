package io.barnabas.remotelog.backup;

import io.barnabas.environment.Stages;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.producer.ProducerSnapshot;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.Extent;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.remotelog.catalog.Manifest;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.replication.FetchedBatches;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Appends the batches of a restore to a catalog, as new remote segments. To be used once. */
final class SegmentWriter implements SavedBatches.Sink {
  private static final int OBJECT_BYTES = 1 << 20;
  private static final int SEGMENT_OBJECTS = 128;
  private static final int PARALLEL_PUTS = 4;
  private static final long NO_GAP = -1;

  private final RemotePartition objects;
  private final ProducerStates producers;
  private final CatalogSeal.Observer observer;
  private final TornTransactions torn;
  private final LeaderEpochs epochs;
  private final List<RecordBatch> unwritten = new ArrayList<>();
  private final List<Manifest.Block> blocks = new ArrayList<>();
  private final List<AbortedTransaction> aborted = new ArrayList<>();
  private final Queue<CompletionStage<Void>> puts = new ArrayDeque<>();
  private Catalog catalog;
  private long nextOffset;
  private int unwrittenBytes;
  private long gapOffset = NO_GAP;

  /**
   * @param producers the producer state at the catalog's end offset
   */
  SegmentWriter(
      RemotePartition objects,
      Catalog catalog,
      ProducerStates producers,
      CatalogSeal.Observer observer) {
    this.objects = objects;
    this.catalog = catalog;
    this.producers = producers;
    this.observer = observer;
    torn = new TornTransactions(producers);
    epochs = catalog.epochsBelow(catalog.endOffset(), new LeaderEpochs());
    nextOffset = catalog.endOffset();
  }

  @Override
  public CompletionStage<?> add(List<RecordBatch> batches) {
    for (RecordBatch batch : batches) {
      if (gapOffset == NO_GAP || batch.baseOffset() >= nextOffset) {
        endGap(batch.baseOffset());
        append(torn.isEndedBy(batch) ? asAbort(batch) : batch);
      }
    }
    return awaitPuts(PARALLEL_PUTS);
  }

  private RecordBatch asAbort(RecordBatch control) {
    EndTransactionMarker marker = EndTransactionMarker.in(control);
    if (marker == null || !marker.committed() || !reportAbort(control.producerId())) {
      return control;
    }
    ByteBuffer abort =
        new EndTransactionMarker(false, marker.coordinatorEpoch())
            .toBatch(control.producerId(), control.producerEpoch(), control.maxTimestamp());
    return placed(abort, control.baseOffset(), control.partitionLeaderEpoch());
  }

  /** Reports the producer's open transaction as aborted. Returns false if there is none. */
  private boolean reportAbort(long producerId) {
    long firstOffset =
        producers
            .activeProducer(producerId)
            .map(it -> it.currentTransactionStartOffset())
            .orElse(-1L);
    if (firstOffset >= 0) {
      observer.onTorn(producerId, firstOffset, nextOffset);
    }
    return firstOffset >= 0;
  }

  /**
   * Aborts all open transactions. If the gap held an abort marker, the producer's next commit would
   * otherwise expose aborted records.
   */
  @Override
  public void gap() {
    if (gapOffset == NO_GAP) {
      gapOffset = nextOffset;
      torn.onGap();
      producers.activeProducers().forEach(it -> reportAbort(it.producerId()));
      markers(List.of()).forEach(it -> append(it, epochs.latest().orElse(0)));
    }
  }

  /** Fills the lost offsets with empty batches, because an uncompacted log must have no gaps. */
  private void endGap(long offset) {
    if (gapOffset == NO_GAP) {
      return;
    }
    while (nextOffset < offset) {
      long last = Math.min(offset - nextOffset, FetchedBatches.MAX_SPAN) - 1;
      append(
          new RecordBatchBuilder().endingAt(last, RecordBatch.NO_TIMESTAMP).build(),
          epochs.latest().orElse(0));
    }
    observer.onGap(gapOffset, nextOffset);
    gapOffset = NO_GAP;
  }

  /** Called with the end offset of the saved records. */
  void endAt(long offset) {
    endGap(offset);
    nextOffset = Math.max(nextOffset, offset);
  }

  /**
   * Builds markers that end all open transactions. Each marker has its producer's last timestamp,
   * so that retention is not extended.
   */
  List<ByteBuffer> markers(List<Long> committed) {
    return producers.activeProducers().stream()
        .filter(it -> it.currentTransactionStartOffset() >= 0)
        .map(
            it ->
                new EndTransactionMarker(
                        committed.contains(it.producerId()) && !isTorn(it.producerId()),
                        Math.max(0, it.coordinatorEpoch()))
                    .toBatch(it.producerId(), it.producerEpoch(), it.lastTimestampMs()))
        .toList();
  }

  private boolean isTorn(long producerId) {
    return torn.contains(producerId) && reportAbort(producerId);
  }

  /** Builds the marker that resets the log's producer state, if the log has any producers. */
  List<ByteBuffer> reset() {
    return producers.activeProducers().stream().mapToLong(it -> it.lastTimestampMs()).max().stream()
        .mapToObj(
            timeMs ->
                new EndTransactionMarker(false, 0)
                    .toBatch(RecordBatch.RESET_PRODUCER_ID, (short) 0, timeMs))
        .toList();
  }

  /** Builds failover markers, which signal missing records to readers and reset producer state. */
  List<ByteBuffer> failovers(int count) {
    return Stream.generate(
            () ->
                EndTransactionMarker.ofFailover()
                    .toBatch(RecordBatch.RESET_PRODUCER_ID, (short) 0, catalog.author().timeMs()))
        .limit(count)
        .toList();
  }

  /** Appends batches that the restore generated, in the restore's leader epoch. */
  void amend(List<ByteBuffer> batches) {
    batches.forEach(it -> append(it, catalog.author().leaderEpoch()));
  }

  private void append(ByteBuffer bytes, int leaderEpoch) {
    append(placed(bytes, nextOffset, leaderEpoch));
  }

  private static RecordBatch placed(ByteBuffer bytes, long offset, int leaderEpoch) {
    RecordBatch batch = RecordBatch.at(bytes, 0);
    batch.assignOffset(offset);
    batch.assignPartitionLeaderEpoch(leaderEpoch);
    return batch;
  }

  private void append(RecordBatch batch) {
    if (unwrittenBytes + batch.sizeBytes() > OBJECT_BYTES) {
      putObject();
    }
    // Roll only between transactions: a manifest must list every aborted one in its segment.
    if (blocks.size() >= SEGMENT_OBJECTS && producers.openTransactionCount() == 0) {
      putManifest();
    }
    epochs.assign(batch.partitionLeaderEpoch(), Math.max(nextOffset, batch.baseOffset()));
    nextOffset = batch.nextOffset();
    Optional.ofNullable(producers.update(batch)).ifPresent(aborted::add);
    producers.settle(nextOffset);
    observer.read(batch);
    unwritten.add(batch);
    unwrittenBytes += batch.sizeBytes();
  }

  private void putObject() {
    if (unwritten.isEmpty()) {
      return;
    }
    ByteBuffer bytes = Frame.join(unwritten.stream().map(RecordBatch::bytes).toList());
    long offset = blocks.isEmpty() ? catalog.endOffset() : blocks.getLast().endOffset();
    long timestampMs = unwritten.stream().mapToLong(RecordBatch::maxTimestamp).max().orElseThrow();
    blocks.add(
        new Manifest.Block(
            offset,
            0,
            unwrittenBytes,
            unwritten.getLast().nextOffset(),
            timestampMs,
            Frame.crc(bytes)));
    puts.add(
        objects
            .store()
            .put(objects.key(catalog.author().attempt(), offset, SegmentPaths.LOG), bytes));
    unwritten.clear();
    unwrittenBytes = 0;
  }

  private void putManifest() {
    putObject();
    Manifest manifest = new Manifest(blocks, aborted);
    Catalog.Author author = catalog.author();
    Extent segment =
        manifest.segment(author.attempt(), catalog.endOffset(), nextOffset, author.timeMs());
    puts.add(
        objects
            .store()
            .put(objects.key(segment), manifest.encodeWith(ProducerSnapshot.encode(producers))));
    catalog = catalog.append(List.of(segment), epochs);
    blocks.clear();
    aborted.clear();
  }

  private CompletionStage<Void> awaitPuts(int left) {
    return puts.size() <= left ? Stages.done() : puts.remove().thenCompose(_ -> awaitPuts(left));
  }

  /** Completes when all objects that the catalog refers to are uploaded. */
  CompletionStage<Catalog> finish() {
    if (nextOffset > catalog.endOffset()) {
      putManifest();
    }
    return awaitPuts(0).thenCompose(_ -> objects.fold(catalog));
  }
}
