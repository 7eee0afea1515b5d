package io.barnabas.log.write;

import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.FileChange;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentIndex;
import io.barnabas.log.state.LogState;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Puts into files what spares a recovery looking through the whole active segment: its index
 * entries, and what the producers were up to. Kafka does so when a segment ends; a segment may have
 * a gigabyte then.
 */
public final class RecoveryAid {
  /** So much may be left to look through; less is not worth the files. */
  private static final int MAX_BYTES = 256 << 10;

  /** The files triple the requests of a flush. */
  private static final int MAX_BYTES_ON_LIMITED_DEVICE = 1 << 20;

  private final LogState state;
  private final ArrayDeque<SegmentPaths> snapshots = new ArrayDeque<>(1);
  private long segmentBase = -1;
  private long aidedBytes;

  public RecoveryAid(LogState state) {
    this.state = state;
  }

  /**
   * The change to the log's files that is due, to be made in turn; empty if none is.
   *
   * @param isLimited whether flushes lag, so that their requests count
   */
  public Optional<Supplier<FileChange>> next(boolean isLimited) {
    Segment active = state.segments().active();
    SegmentIndex index = active.index();
    if (active.baseOffset() != segmentBase) {
      segmentBase = active.baseOffset();
      aidedBytes = 0;
    }
    // A large snapshot is written more rarely, so that the work stays in proportion to the appends.
    long dueBytes =
        Math.max(
            state.producers().heapBytes(),
            Math.min(
                isLimited ? MAX_BYTES_ON_LIMITED_DEVICE : MAX_BYTES,
                state.config().segments().bytes() / 4));
    if (index == null || active.sizeBytes() - aidedBytes < dueBytes) {
      return Optional.empty();
    }
    aidedBytes = active.sizeBytes();
    RecoveryMark mark = RecoveryMark.atEndOf(state, active, () -> index.upTo(active.fileBytes()));
    Optional<SegmentPaths> outdated = keep(mark.end());
    return Optional.of(
        () -> {
          FileChange change = mark.get();
          return volume -> {
            change.make(volume);
            // No flush syncs it, and the kernel would write the snapshots of all logs at once.
            try (VolumeFile snapshot = volume.open(mark.end().producerSnapshot(), OpenMode.READ)) {
              snapshot.cache().startWriteBack(0, snapshot.size());
            }
            if (outdated.isPresent()) {
              volume.delete(outdated.get().producerSnapshot());
            }
          };
        });
  }

  /**
   * The last one may tell of batches that a crash takes, and is not used then: so there are two.
   */
  private Optional<SegmentPaths> keep(SegmentPaths end) {
    snapshots.add(end);
    if (snapshots.size() <= 2) {
      return Optional.empty();
    }
    SegmentPaths outdated = snapshots.removeFirst();
    boolean isOfSegment =
        state.segments().all().stream()
            .anyMatch(segment -> segment.baseOffset() == outdated.baseOffset());
    return isOfSegment ? Optional.empty() : Optional.of(outdated);
  }
}
