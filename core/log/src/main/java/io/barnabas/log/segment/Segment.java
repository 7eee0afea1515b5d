package io.barnabas.log.segment;

import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import java.io.IOException;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One segment as the shard knows it. */
public final class Segment {
  private static final Logger LOG = LoggerFactory.getLogger(Segment.class);

  private final SegmentPaths paths;
  private final TransactionIndex aborted = new TransactionIndex();
  private long sizeBytes;
  private long writtenBytes;
  private long fileBytes;
  private @Nullable SegmentIndex index;
  private @Nullable VolumeFile file;
  private @Nullable VolumeFile indexFile;
  private @Nullable VolumeFile unsynced;
  private @Nullable SegmentTail tail;
  private IntConsumer tailWatcher = _ -> {};
  private boolean retired;
  private int syncsUnderWay;
  private long olderThanMs = Long.MAX_VALUE;

  /**
   * A segment whose bytes are all written.
   *
   * @param index its indexes as far as they are not in files; null when they are
   */
  public Segment(SegmentPaths paths, long sizeBytes, @Nullable SegmentIndex index) {
    this.paths = paths;
    this.sizeBytes = sizeBytes;
    this.writtenBytes = sizeBytes;
    this.fileBytes = sizeBytes;
    this.index = index;
  }

  public SegmentPaths paths() {
    return paths;
  }

  public long baseOffset() {
    return paths.baseOffset();
  }

  /** Bytes appended, of which the last may not be written yet. */
  public long sizeBytes() {
    return sizeBytes;
  }

  /** Bytes that count as written: that readers may see. Above those in the file are in the tail. */
  public long writtenBytes() {
    return writtenBytes;
  }

  public void grow(int appendedBytes) {
    sizeBytes += appendedBytes;
  }

  public void noteWritten(long endPosition) {
    writtenBytes = endPosition;
  }

  /** Bytes that are in the file. */
  public long fileBytes() {
    return fileBytes;
  }

  public void noteInFile(long endPosition) {
    fileBytes = endPosition;
  }

  /** Written bytes that are not in the file. */
  public long pendingBytes() {
    return writtenBytes - fileBytes;
  }

  /** The bytes at the end that are in memory; null when there are none. */
  public @Nullable SegmentTail tail() {
    return tail;
  }

  public void keepTail(SegmentTail kept) {
    tail = kept;
  }

  /** Replaces who is told how many bytes have come into the tail, before they are written. */
  public void watchTail(IntConsumer watcher) {
    tailWatcher = watcher;
  }

  void noteInTail(int addedBytes) {
    tailWatcher.accept(addedBytes);
  }

  /** The indexes as long as not all of them are in files. */
  public @Nullable SegmentIndex index() {
    return index;
  }

  public void indexIsInFiles() {
    index = null;
  }

  /** Whether its files were found to be older than this time. Only a sealed one is ever noted. */
  public boolean isKnownOlderThan(long timeMs) {
    return olderThanMs <= timeMs;
  }

  public void noteOlderThan(long timeMs) {
    olderThanMs = Math.min(olderThanMs, timeMs);
  }

  /** The aborted transactions that ended in it. */
  public TransactionIndex aborted() {
    return aborted;
  }

  /** The log file if it is open. */
  public @Nullable VolumeFile file() {
    return file;
  }

  /** Keeps a file open for later use, with a reference of its own; the caller keeps its own. */
  public void adopt(VolumeFile opened) {
    if (file == null && !retired) {
      file = opened.retain();
    }
  }

  /** The offset index's file if it is open. */
  public @Nullable VolumeFile indexFile() {
    return indexFile;
  }

  /** Takes over a reference to that file, and keeps it for as long as the log file. */
  public void keepIndex(@Nullable VolumeFile opened) {
    if (indexFile == null && file != null) {
      indexFile = opened;
    } else {
      close(opened);
    }
  }

  /** The log file as it was opened for the first write that no flush has taken on; else null. */
  public @Nullable VolumeFile unsynced() {
    return unsynced;
  }

  /**
   * Takes over a file that was written to. The first stays open, to hear of a failed write-back.
   */
  public void keepUnsynced(VolumeFile written) {
    if (unsynced == null && !retired) {
      unsynced = written;
    } else {
      close(written);
    }
  }

  /** Hands {@link #unsynced} over to a flush. */
  public @Nullable VolumeFile takeUnsynced() {
    VolumeFile taken = unsynced;
    unsynced = null;
    syncsUnderWay += taken == null ? 0 : 1;
    return taken;
  }

  /** The flush that took {@link #unsynced} has ended. */
  public void noteSyncEnded() {
    syncsUnderWay--;
  }

  /** Whether bad bytes in the file may be a failed write-back, which the journal makes good. */
  public boolean awaitsSync() {
    return unsynced != null || syncsUnderWay > 0;
  }

  /** Closes the files; slices that are on their way stay good. */
  void release() {
    VolumeFile opened = file;
    file = null;
    close(opened);
    close(indexFile);
    indexFile = null;
  }

  /** Closes the file for good: the segment is not part of the log any more. */
  void retire() {
    retired = true;
    close(takeUnsynced());
    release();
    if (tail != null) {
      tail.free();
    }
  }

  /** Gives back a reference to a file whose bytes are safe or not wanted any more. */
  public static void close(@Nullable VolumeFile file) {
    if (file == null) {
      return;
    }
    try {
      file.close();
    } catch (IOException e) {
      LOG.warn("Can't close {}", file.path(), e);
    }
  }
}
