package io.barnabas.log;

/**
 * Whether acknowledged records may be missing at the end of a log.
 *
 * @param reason for the operator
 */
public record DataLoss(Level level, String reason) {
  public static final DataLoss NONE = new DataLoss(Level.NONE, "");

  /** In ascending order. */
  public enum Level {
    NONE,
    /** What was found may be the harmless trace of a crash, or damage. */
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

  /** The graver of the two; this one if they are equal. */
  public DataLoss or(DataLoss other) {
    return other.level.compareTo(level) > 0 ? other : this;
  }
}
