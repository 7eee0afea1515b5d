package io.barnabas.remotelog;

/**
 * A topic's tiered storage and backup config. A limit of -1 means unlimited.
 *
 * @param isTiered {@code remote.storage.enable}
 * @param isCopyDisabled {@code remote.log.copy.disable}
 * @param deletesOnDisable {@code remote.log.delete.on.disable}
 * @param isBackedUp whether restore points include the topic
 * @param restored how a restore has suspended retention
 */
public record RemoteTerms(
    boolean isTiered,
    boolean isCopyDisabled,
    boolean deletesOnDisable,
    boolean isBackedUp,
    Limits localRetention,
    Limits copyLag,
    Suspension restored) {
  public static final RemoteTerms NONE =
      new RemoteTerms(
          false, false, false, false, new Limits(-1, -1), new Limits(0, -1), Suspension.NONE);

  /** A segment exceeds the limits if it is older than {@code ms}, or followed by {@code bytes}. */
  public record Limits(long ms, long bytes) {}

  /**
   * Suspends retention until {@code untilMs}, as long as the log is within {@code maxBytes}.
   *
   * @param ofAge whether {@code retention.ms} is suspended
   * @param ofSize whether {@code retention.bytes} is suspended
   */
  public record Suspension(long untilMs, long maxBytes, boolean ofAge, boolean ofSize) {
    public static final Suspension NONE = new Suspension(-1, -1, false, false);
  }

  /** Whether segments are uploaded, and then deleted locally. */
  boolean offloads() {
    return isTiered && !isCopyDisabled;
  }

  boolean purges() {
    return deletesOnDisable && !isTiered && !isBackedUp;
  }
}
