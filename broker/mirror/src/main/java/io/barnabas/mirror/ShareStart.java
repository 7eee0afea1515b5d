package io.barnabas.mirror;

import static io.barnabas.mirror.GroupComparison.shown;

import io.barnabas.log.TopicPartition;

/**
 * A share group's start offsets for one partition, at the source and locally. -1 means none.
 *
 * @param lag the lag at the source. Kafka may store a new start offset long after the records were
 *     acknowledged.
 */
record ShareStart(Comparison.Logs log, long theirs, long lag, long ours) {
  /** Returns the first offset that the group may not have processed. */
  long wanted() {
    long start = theirs >= 0 && lag == 0 ? log.sourceEnd() : theirs;
    return Math.max(log.start(), Math.min(start, log.end()));
  }

  /**
   * Without a start offset at the source, it is unknown whether the group should receive the
   * existing records.
   */
  private boolean isKnown() {
    return theirs >= 0 || log.sourceStart() >= log.sourceEnd();
  }

  boolean isToBeSet() {
    return !log.isFinal() && isKnown() && ours < wanted();
  }

  /** Returns the highest start offset that skips no record. */
  long limit() {
    return Math.max(wanted(), Math.max(theirs, log.sourceStart()));
  }

  boolean isAhead() {
    return !log.isFinal() && ours > limit();
  }

  /**
   * Returns what is wrong with the local start offset, or "". After a promotion the group is
   * expected to be ahead.
   */
  String fault() {
    if (ours < 0) {
      return "it may skip records. Reset its offsets here with --to-earliest";
    }
    if (log.isFinal()) {
      return Math.max(ours, log.start()) < wanted()
          ? "it repeats records. Reset its offsets here"
          : "";
    }
    return !isAhead()
        ? ""
        : isKnown()
            ? "it may skip records. Delete its offsets here, and the link sets them"
            : "it may skip records. Reset its offsets here with --to-earliest";
  }

  String faultIn(TopicPartition name) {
    return "in %s it begins at %s at the source and at %s here, so %s"
        .formatted(name, shown(theirs), shown(ours), fault());
  }
}
