package io.barnabas.log.compaction;

import io.barnabas.environment.Volume;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordScanner;
import java.io.IOException;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Merges the files of replaced offsets that a {@link KeySpill} has written, a batch at a time. */
final class ReplacedOffsets implements Survivors.ByKey {
  private final long latestOffset;
  private final PriorityQueue<SpillFile.Reader> readers =
      new PriorityQueue<>(Comparator.comparingLong(SpillFile.Reader::offset));
  private List<SpillFile> unopened;

  /** Relative to the base offset of the current batch. */
  private final BitSet replaced = new BitSet();

  ReplacedOffsets(List<SpillFile> files, long latestOffset) {
    this.unopened = files;
    this.latestOffset = latestOffset;
  }

  @Override
  public void advanceTo(Volume volume, RecordBatch batch) throws IOException {
    for (SpillFile file : unopened) {
      queueNext(volume, file.new Reader());
    }
    unopened = List.of();
    replaced.clear();
    long lastOffset = Math.min(latestOffset, batch.lastOffset());
    while (!readers.isEmpty() && readers.element().offset() <= lastOffset) {
      SpillFile.Reader first = readers.remove();
      replaced.set(Math.toIntExact(first.offset() - batch.baseOffset()));
      queueNext(volume, first);
    }
  }

  private void queueNext(Volume volume, SpillFile.Reader reader) throws IOException {
    if (reader.next(volume)) {
      readers.add(reader);
    }
  }

  @Override
  public long latestOffset() {
    return latestOffset;
  }

  @Override
  public boolean isReplaced(RecordBatch batch) {
    return replaced.nextClearBit(0) > batch.lastOffset() - batch.baseOffset();
  }

  @Override
  public boolean isReplaced(RecordBatch batch, RecordScanner record) {
    return replaced.get((int) (record.offset() - batch.baseOffset()));
  }
}
