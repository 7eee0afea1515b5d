package io.barnabas.console.web;

import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;

/**
 * The console's share of the heap: how large each piece of work may be, and how many run at once.
 * It is static because all consoles and clusters of a process draw on one heap.
 */
public final class ConsoleBudget {
  private static final int MB = 1 << 20;
  private static final long SHARE =
      new ResourceBudget(Runtime.getRuntime().maxMemory(), 1, 1, 1).of(Share.CONSOLE);

  /** The largest message that is sent or becomes a tree, which takes many times this. */
  public static final int MESSAGE_BYTES = Math.clamp(SHARE / 32, 2 * MB, 64 * MB);

  /** The largest message that is read. For the time of one lease it may exceed the share. */
  public static final int READ_BYTES =
      Math.max(
          MESSAGE_BYTES, Math.clamp((Runtime.getRuntime().maxMemory() - 64 * MB) / 16, 0, 16 * MB));

  /** The tokens of one JSON document. */
  public static final int JSON_TOKENS = MESSAGE_BYTES / 16;

  /** The largest response of a broker, and so the largest stored batch. */
  public static final int RESPONSE_BYTES = Math.clamp(SHARE / 4, READ_BYTES + 2 * MB, 256 * MB);

  /** The rows, or the groups, that one query keeps. */
  public static final int RESULT_BYTES = Math.clamp(SHARE / 16, 5 * MB, 64 * MB);

  /** The largest request body, such as an import. */
  public static final int BODY_BYTES = Math.clamp(SHARE * 2 / 3, 2 * MB, 32 * MB);

  /** Held while one fetch is read and decoded, so that long scans take turns with pages. */
  public static final WorkLimit FETCHES = limit("reads", 16L * MESSAGE_BYTES, 1, 4);

  public static final WorkLimit SCANS = limit("searches and queries", 4L * RESULT_BYTES, 2, 8);

  static final WorkLimit PAGES = limit("pages", 8 * MB, 4, 32);
  static final WorkLimit STREAMS = limit("live views, searches and exports", 2 * MB, 8, 64);
  static final WorkLimit UPLOADS = limit("uploads", 8L * BODY_BYTES, 1, 2);
  static final WorkLimit SCRAPES = new WorkLimit("scrapes", 1);

  private ConsoleBudget() {}

  private static WorkLimit limit(String what, long bytesEach, int least, int most) {
    return new WorkLimit(what, Math.clamp(SHARE / bytesEach, least, most));
  }
}
