package io.barnabas.log;

import java.nio.file.Path;
import java.util.OptionalLong;

/** Names the files of one segment: each is named by the segment's base offset in 20 digits. */
public record SegmentPaths(Path folder, long baseOffset) {
  public static final String LOG = ".log";
  public static final String OFFSET_INDEX = ".index";
  public static final String TIME_INDEX = ".timeindex";
  public static final String TRANSACTION_INDEX = ".txnindex";
  public static final String ABORT_MARK = ".aborted";
  public static final String PRODUCER_SNAPSHOT = ".snapshot";

  private static final int DIGITS = 20;

  public Path log() {
    return of(LOG);
  }

  public Path offsetIndex() {
    return of(OFFSET_INDEX);
  }

  public Path timeIndex() {
    return of(TIME_INDEX);
  }

  public Path transactionIndex() {
    return of(TRANSACTION_INDEX);
  }

  /** Ours alone: Kafka passes over it. */
  public Path transactionChecksum() {
    return of(".txncrc");
  }

  /**
   * An empty file that says the segment has a transaction index. No pattern that matches the index
   * and its checksum, such as {@code *.txn*}, is likely to match it too. Kafka ignores it.
   */
  public Path abortMark() {
    return of(ABORT_MARK);
  }

  /** The producers' state as of the base offset. */
  public Path producerSnapshot() {
    return of(PRODUCER_SNAPSHOT);
  }

  private Path of(String suffix) {
    String digits = Long.toString(baseOffset);
    return folder.resolve("0".repeat(DIGITS - digits.length()) + digits + suffix);
  }

  /** The base offset in a file's name, empty if the name is not of that form. */
  public static OptionalLong baseOffsetOf(String fileName, String suffix) {
    if (fileName.length() != DIGITS + suffix.length() || !fileName.endsWith(suffix)) {
      return OptionalLong.empty();
    }
    for (int i = 0; i < DIGITS; i++) {
      if (fileName.charAt(i) < '0' || fileName.charAt(i) > '9') {
        return OptionalLong.empty();
      }
    }
    try {
      return OptionalLong.of(Long.parseLong(fileName, 0, DIGITS, 10));
    } catch (NumberFormatException e) {
      return OptionalLong.empty(); // above 2^63 - 1
    }
  }
}
