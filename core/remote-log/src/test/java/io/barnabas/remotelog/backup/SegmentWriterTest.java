package io.barnabas.remotelog.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import io.barnabas.record.RecordBatch;
import io.barnabas.remotelog.catalog.Extent;
import io.barnabas.replication.FetchedBatches;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SegmentWriterTest extends BackupFixture {
  private final SegmentWriter writer = writer();

  private void add(RecordBatch... batches) {
    await(writer.add(List.of(batches)));
  }

  private List<String> finish() {
    return contentOf(await(writer.finish()));
  }

  @Property(tries = 15)
  void batchesComeBackUnchangedFromObjectsOfBoundedSize(Draw draw) {
    var fresh = new BackupFixture() {};
    List<RecordBatch> batches = new ArrayList<>();
    long offset = 0;
    for (int left = draw.intIn(1, 20); left > 0; left--) {
      batches.add(data(offset, draw.chance(0.3) ? draw.intIn(200_000, 900_000) : 10));
      offset += draw.intIn(1, 3); // compaction leaves holes
    }

    fresh.upload(batches.toArray(RecordBatch[]::new));

    assertThat(fresh.batchesOf(fresh.objects, fresh.catalog).stream().map(RecordBatch::bytes))
        .containsExactlyElementsOf(batches.stream().map(RecordBatch::bytes).toList());
    assertThat(fresh.catalog.endOffset()).isEqualTo(batches.getLast().nextOffset());
    assertThat(fresh.bucket.content().values()).allMatch(it -> it.remaining() <= 1 << 20);
  }

  @Test
  void aBatchAboveTheObjectSizeStaysWhole() {
    add(data(0), data(1, 3 << 20), data(2));
    assertThat(finish()).containsExactly("0 data", "1 data", "2 data");
  }

  @Test
  void withoutBatchesNothingIsWritten() {
    assertThat(await(writer.finish()).extents()).isEmpty();
    assertThat(bucket.content()).isEmpty();
  }

  @Test
  void theManifestNamesAbortedTransactions() {
    add(transactional(0, 0), marker(1, true), transactional(2, 1), data(3), marker(4, false));

    Extent segment = await(writer.finish()).extents().getFirst();

    assertThat(await(objects.manifest(segment)).aborted())
        .containsExactly(new AbortedTransaction(PRODUCER, 2, 4, 5));
  }

  @Test
  void emptyBatchesStandForLostOffsets() {
    add(data(0));
    writer.gap();
    writer.gap();
    add(data(5));
    writer.gap();
    writer.endAt(9);

    assertThat(finish()).containsExactly("0 data", "1 empty", "5 data", "6 empty");
    assertThat(events.seen).containsExactly("gap 1..5", "gap 6..9");
  }

  @Test
  void aGapWiderThanAnIndexTakesSeveralBatches() {
    long far = 5_000_000_000L;
    writer.gap();
    add(data(far));

    long next = 0;
    for (RecordBatch batch : batchesOf(objects, await(writer.finish()))) {
      assertThat(batch.baseOffset()).isEqualTo(next);
      assertThat(batch.lastOffsetDelta()).isLessThan(FetchedBatches.MAX_SPAN);
      next = batch.nextOffset();
    }
    assertThat(next).isEqualTo(far + 1);
  }

  @Test
  void aTransactionAcrossAGapIsAbortedOnBothSides() {
    add(transactional(0, 0));
    writer.gap();
    add(transactional(5, 3), marker(6, true), transactional(7, 4), marker(8, true));

    assertThat(finish())
        .containsExactly("0 data", "1 abort", "2 empty", "5 data", "6 abort", "7 data", "8 commit");
    assertThat(events.seen).containsExactly("torn 7 0..1", "gap 1..5", "torn 7 5..6");
  }

  @Test
  void aTornTransactionIsAbortedThoughItsCommitWasDecided() {
    writer.gap();
    add(transactional(5, 3));

    writer.amend(writer.markers(List.of(PRODUCER)));

    assertThat(finish()).containsExactly("0 empty", "5 data", "6 abort");
  }

  @Test
  void aLogWithoutProducersNeedsNoReset() {
    add(data(0));
    assertThat(writer.reset()).isEmpty();
  }

  @Test
  void aRefusedUploadFailsTheCatalog() {
    bucket.refuse(Reason.DENIED, Long.MAX_VALUE);
    add(data(0));
    assertFails(writer.finish(), Reason.DENIED);
  }
}
