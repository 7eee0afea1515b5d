package io.barnabas.log.write;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.segment.IndexTail;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentIndex;
import io.barnabas.log.state.LogState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves index entries of the active segment from memory into its files when there are many. A full
 * segment of small batches has megabytes of them. Appends do not wait for it; whatever else writes
 * to the same files does so on the same lane, and later.
 */
final class IndexRelief {
  private static final Logger LOG = LoggerFactory.getLogger(IndexRelief.class);

  /** Those of about two megabytes of log. */
  static final int MAX_ENTRIES = 512;

  private final LogState state;
  private final Lane lane;
  private boolean isWriting;

  /**
   * Relieves the memory of a log.
   *
   * @param lane on which all changes to the log's files are made
   */
  IndexRelief(LogState state, Lane lane) {
    this.state = state;
    this.lane = lane;
  }

  /** Fewer for small segments, which never have as many. */
  private int mostEntries() {
    return Math.min(MAX_ENTRIES, 1 + state.config().segments().bytes() / 64);
  }

  /** To be called after each append. */
  void onAppended(Segment active) {
    SegmentIndex index = state.tail().index();
    if (isWriting || index.entriesInMemory() < mostEntries()) {
      return;
    }
    IndexTail entries = index.upTo(active.fileBytes());
    if (entries.isEmpty()) {
      return;
    }
    isWriting = true;
    Stages.whenDone(
        lane.submit(FileChange.work(volume -> entries.write(volume, active.paths()))),
        (_, error) -> {
          isWriting = false;
          if (error == null) {
            index.forget(entries);
          } else {
            LOG.debug("The index entries of {} stay in memory", active.paths().log(), error);
          }
        });
  }
}
