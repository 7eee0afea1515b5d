package io.barnabas.log.journal;

import io.barnabas.environment.Volume;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a journal within its bound. While logs are only slow to flush, appends wait at the bound. A
 * log that can't be flushed must not stop the others, so halfway there its entries are compacted
 * into files of their own. Confined to the commit lane, except for {@link #isFull}.
 */
final class JournalBound {
  private static final Logger LOG = LoggerFactory.getLogger(JournalBound.class);

  private final JournalFiles files;
  private final int maxFiles;
  private final int compactionFiles;
  private final Consumer<CompactedFile.Plan> compactor;

  /** By shard index: the last file for which the shard has flushed all that it can. */
  private final Map<Integer, Long> flushed = new HashMap<>();

  private boolean isCompacting;

  /** The newest file when a compaction failed, or 0. The next file brings another attempt. */
  private long failedAt;

  private volatile boolean isFull;

  /**
   * @param compactor writes the copy on another thread, and then calls {@link #onCompacted}
   */
  JournalBound(
      JournalFiles files, int usualFiles, int maxFiles, Consumer<CompactedFile.Plan> compactor) {
    this.files = files;
    this.maxFiles = maxFiles;
    this.compactionFiles = (usualFiles + maxFiles) / 2;
    this.compactor = compactor;
  }

  boolean isFull() {
    return isFull;
  }

  void noteFlushed(int shard, long sequence) {
    flushed.put(shard, sequence);
  }

  /** Starts a compaction if one is due, and returns whether {@link #isFull} has changed. */
  boolean update() {
    int backlog = files.backlog();
    // Files of earlier runs count only beyond the bound, since their logs may still be opening.
    if (backlog < compactionFiles && files.heldFiles() <= maxFiles) {
      failedAt = 0;
    } else if (!isCompacting && failedAt < files.lastSequence()) {
      long flushedByAll = flushed.values().stream().min(Long::compare).orElse(0L);
      CompactedFile.Plan plan = files.planCompaction(flushedByAll);
      if (plan == null) {
        failedAt = 0;
      } else {
        isCompacting = true;
        compactor.accept(plan);
      }
    }
    boolean wasFull = isFull;
    // Without compaction the appends might wait forever, even the one that would free the disk.
    isFull = backlog >= maxFiles && failedAt == 0;
    return isFull != wasFull;
  }

  /** A failed commit has taken the result of a compaction with it. */
  void noteEnded() {
    isCompacting = false;
  }

  void onCompacted(Volume volume, @Nullable CompactedFile copy, @Nullable Throwable failure) {
    isCompacting = false;
    failedAt = 0;
    try {
      if (copy == null) {
        onFailure(failure);
      } else {
        files.replaceWith(volume, copy);
      }
    } catch (IOException e) {
      onFailure(e);
    }
  }

  private void onFailure(@Nullable Throwable failure) {
    failedAt = files.lastSequence();
    LOG.warn("The journal grows, because compacting it failed: {}", String.valueOf(failure));
  }
}
