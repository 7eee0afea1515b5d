package io.barnabas.backup;

import io.barnabas.environment.Stages;
import io.barnabas.record.RecordBatch;
import io.barnabas.remotelog.backup.CatalogSeal;
import io.barnabas.remotelog.backup.SavedBatches;
import io.barnabas.remotelog.catalog.Catalog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Observes the batches of one restored partition, to report on them and to feed a {@link
 * RestoredOffsetRewinder}.
 */
final class LogReport implements CatalogSeal.Observer, SavedBatches.Sink {
  private final String partition;
  private final Optional<RestoredOffsetRewinder> rewinding;
  private final boolean countsRecords;
  private final Consumer<String> gaps;
  private long records;
  private long sizeBytes;
  private long maxTimestampMs = -1;

  LogReport(
      String partition,
      Optional<RestoredOffsetRewinder> rewinding,
      boolean countsRecords,
      Consumer<String> gaps) {
    this.partition = partition;
    this.rewinding = rewinding;
    this.countsRecords = countsRecords;
    this.gaps = gaps;
  }

  @Override
  public boolean readsAll() {
    return countsRecords || rewinding.isPresent();
  }

  @Override
  public CompletionStage<?> add(List<RecordBatch> batches) {
    batches.forEach(this::read);
    return Stages.done();
  }

  @Override
  public void read(RecordBatch batch) {
    rewinding.ifPresent(it -> it.read(batch));
    sizeBytes += batch.sizeBytes();
    maxTimestampMs = Math.max(maxTimestampMs, batch.maxTimestamp());
    records += batch.isLegacy() ? 1 : batch.isControl() ? 0 : batch.recordCount();
  }

  @Override
  public void onGap(long fromOffset, long toOffset) {
    gaps.accept(
        "Gap: %s lacks %s"
            .formatted(
                partition,
                toOffset > fromOffset
                    ? "the offsets " + fromOffset + " to " + (toOffset - 1)
                    : "any records from offset " + fromOffset + " on"));
  }

  @Override
  public void onTorn(long producerId, long fromOffset, long toOffset) {
    gaps.accept(
        "Aborted: the records of producer %d at the offsets %d to %d of %s, as their transaction may reach into a gap"
            .formatted(producerId, fromOffset, toOffset - 1, partition));
  }

  @Override
  public void onLeftOut(long fromOffset, long toOffset) {
    gaps.accept(
        "Left out: the offsets %d to %d of the tiered mirror %s, which will copy them from its source again. If the source is lost, restore them with --topic, --as and --at"
            .formatted(fromOffset, toOffset - 1, partition));
  }

  @Override
  public List<ByteBuffer> amendments() {
    return rewinding.map(RestoredOffsetRewinder::batches).orElse(List.of());
  }

  long records() {
    return records;
  }

  /** Returns the catalog's totals plus those of the batches read after the catalog's end. */
  Catalog.Summary behind(Catalog catalog) {
    Catalog.Summary sums = catalog.summary();
    return new Catalog.Summary(
        sums.head(),
        sums.sizeBytes() + sizeBytes,
        sums.segments(),
        Math.max(sums.maxTimestampMs(), maxTimestampMs));
  }
}
