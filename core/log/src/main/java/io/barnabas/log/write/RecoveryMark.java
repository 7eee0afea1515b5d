package io.barnabas.log.write;

import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.FileChange;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.producer.ProducerSnapshot;
import io.barnabas.log.producer.ProducerTable;
import io.barnabas.log.segment.IndexTail;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.state.LogState;
import java.util.function.Supplier;

/**
 * Puts into files what lets a recovery begin at the log's present end: the index entries before it,
 * and what the producers were up to there.
 *
 * @param segment that the end is in
 * @param index asked when the turn of the change has come: by then more of it may be in files
 * @param end names the snapshot
 */
record RecoveryMark(
    SegmentPaths segment,
    Supplier<IndexTail> index,
    FileChange aborted,
    SegmentPaths end,
    ProducerTable producers)
    implements Supplier<FileChange> {

  /** The mark at the end of the active segment, of which the index is given. */
  static RecoveryMark atEndOf(LogState state, Segment active, Supplier<IndexTail> index) {
    return new RecoveryMark(
        active.paths(),
        index,
        active.aborted().takeWrite(active.paths()),
        new SegmentPaths(state.identity().folder(), state.logEndOffset()),
        state.producers().frozen());
  }

  @Override
  public FileChange get() {
    IndexTail entries = index.get();
    return volume -> {
      entries.write(volume, segment);
      aborted.make(volume);
      try (VolumeFile file = volume.open(end.producerSnapshot(), OpenMode.TRUNCATE)) {
        ProducerSnapshot.writeTo(file, producers);
      }
    };
  }
}
