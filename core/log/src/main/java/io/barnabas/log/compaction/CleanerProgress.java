package io.barnabas.log.compaction;

/** Remembers how far a log's compaction has come, for as long as the log is open. */
public final class CleanerProgress {
  private long cleanedOffset;
  private boolean uncleanable;

  public CleanerProgress(long cleanedOffset) {
    this.cleanedOffset = cleanedOffset;
  }

  /** Everything below has been cleaned; the dirty part of the log begins here. */
  public long cleanedOffset() {
    return cleanedOffset;
  }

  void cleanedTo(long offset) {
    cleanedOffset = Math.max(cleanedOffset, offset);
  }

  /** What comes after an offset is not what it was. */
  public void limitTo(long logEndOffset) {
    cleanedOffset = Math.min(cleanedOffset, logEndOffset);
  }

  /** Whether damage was found, so that it is of no use to try again. */
  public boolean isUncleanable() {
    return uncleanable;
  }

  void markUncleanable() {
    uncleanable = true;
  }
}
