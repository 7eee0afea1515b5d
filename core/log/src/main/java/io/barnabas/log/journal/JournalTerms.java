package io.barnabas.log.journal;

/**
 * The size of a journal.
 *
 * @param fileBytes of each file, {@code log.journal.file.bytes}; a larger commit gets a larger file
 * @param fileCount how many files there are as long as logs keep up; {@code log.journal.files}
 * @param bypassBytes a write of this size is synced in its segment; {@code
 *     log.journal.bypass.bytes}
 */
public record JournalTerms(long fileBytes, int fileCount, long bypassBytes) {
  private static final long DEFAULT_BYPASS_BYTES = 256 << 10;

  private static final long MIN_FILE_BYTES = 1 << 20;
  private static final int DISK_SHARE = 16;

  public static final JournalTerms DEFAULT = new JournalTerms(32 << 20, 4);

  public JournalTerms(long fileBytes, int fileCount) {
    this(fileBytes, fileCount, DEFAULT_BYPASS_BYTES);
  }

  /** The size of all files as long as logs keep up. */
  public long usualBytes() {
    return Math.min(fileBytes, Long.MAX_VALUE / fileCount) * fileCount;
  }

  /** How many files there may be while logs lag: two to four times as many, as the disk allows. */
  int maxFiles(long diskBytes) {
    long fitting = diskBytes / (DISK_SHARE / 2) / fileBytes;
    return (int)
        Math.min(Integer.MAX_VALUE / 2, Math.clamp(fitting, 2L * fileCount, 4L * fileCount));
  }

  /** Files of the default size shrink, so that the journal takes a sixteenth of a small disk. */
  JournalTerms fittedTo(long diskBytes) {
    long fitting = diskBytes / DISK_SHARE / fileCount / MIN_FILE_BYTES * MIN_FILE_BYTES;
    return fileBytes == DEFAULT.fileBytes()
        ? new JournalTerms(Math.clamp(fitting, MIN_FILE_BYTES, fileBytes), fileCount, bypassBytes)
        : this;
  }
}
