package io.barnabas.log;

/**
 * Whether acknowledged records may be missing at the end of a log.
 *
 * @param reason an explanation for the operator
 */
public record DataLoss(Level level, String reason) {
  public static final DataLoss NONE = new DataLoss(Level.NONE, "");

  /** How probable a loss is, in ascending order. */
  public enum Level {
    NONE,
    /** The evidence could be either a harmless result of a crash or corruption. */
    POSSIBLE,
    /** Something that was durable is gone. */
    LIKELY
  }

  public static DataLoss possible(String reason) {
    return new DataLoss(Level.POSSIBLE, reason);
  }

  public static DataLoss likely(String reason) {
    return new DataLoss(Level.LIKELY, reason);
  }

  public boolean isNone() {
    return level == Level.NONE;
  }

  public boolean isLikely() {
    return level == Level.LIKELY;
  }

  /** Returns the more severe of the two findings, or this one if their levels are equal. */
  public DataLoss or(DataLoss other) {
    return other.level.compareTo(level) > 0 ? other : this;
  }
}
