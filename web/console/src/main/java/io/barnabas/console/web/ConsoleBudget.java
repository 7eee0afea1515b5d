package io.barnabas.console.web;

import static io.barnabas.observability.status.ConsoleMemory.MESSAGE_BYTES;
import static io.barnabas.observability.status.ConsoleMemory.SHARE;

/**
 * The console's share of the heap: how large each piece of work may be, and how many run at once.
 * It is static because all consoles and clusters of a process draw on one heap.
 */
public final class ConsoleBudget {
  private static final int MB = 1 << 20;

  /** The maximum number of tokens in one JSON document. */
  public static final int JSON_TOKENS = MESSAGE_BYTES / 16;

  /** The memory limit for the rows or groups of one query. */
  public static final int RESULT_BYTES = Math.clamp(SHARE / 16, 5 * MB, 64 * MB);

  /**
   * Acquired for each fetch while it is read and decoded, so that long scans do not starve page
   * loads.
   */
  public static final WorkLimit FETCHES = limit("reads", 16L * MESSAGE_BYTES, 1, 4);

  public static final WorkLimit SCANS = limit("searches and queries", 4L * RESULT_BYTES, 2, 8);

  static final WorkLimit PAGES = limit("pages", 8 * MB, 4, 32);
  static final WorkLimit CONNECT_CALLS = limit("calls to Kafka Connect", 8 * MB, 4, 32);
  static final WorkLimit STREAMS = limit("live views, searches and exports", 2 * MB, 8, 64);
  static final WorkLimit UPLOADS = limit("uploads", 128L * MESSAGE_BYTES, 1, 2);
  static final WorkLimit IMPORTS = limit("imports", 32L * MESSAGE_BYTES, 1, 2);

  private ConsoleBudget() {}

  private static WorkLimit limit(String what, long bytesEach, int least, int most) {
    return new WorkLimit(what, Math.clamp(SHARE / bytesEach, least, most));
  }
}
