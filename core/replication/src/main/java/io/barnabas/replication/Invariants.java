package io.barnabas.replication;

import io.barnabas.log.partition.PartitionLog;
import java.util.List;

/**
 * The invariants of every replica. The checks are cheap and always on, so a violation aborts the
 * current step before it affects the log or the controller.
 */
final class Invariants {
  private Invariants() {}

  static void checkOffsets(PartitionLog log) {
    if (log.logStartOffset() > log.highWatermark()
        || log.highWatermark() > log.writtenOffset()
        || log.writtenOffset() > log.logEndOffset()) {
      throw violated(
          "%s has log start offset %d, high watermark %d, written offset %d, log end offset %d",
          log.topicPartition(),
          log.logStartOffset(),
          log.highWatermark(),
          log.writtenOffset(),
          log.logEndOffset());
    }
  }

  /** Checks that each epoch has one leader, and that epochs never decrease. */
  static void checkSuccession(Assignment before, Assignment after) {
    boolean hasTwoLeaders =
        after.leader() != before.leader()
            && after.leader() != Assignment.NO_LEADER
            && before.leader() != Assignment.NO_LEADER;
    if (after.leaderEpoch() < before.leaderEpoch()
        || (after.leaderEpoch() == before.leaderEpoch() && hasTwoLeaders)) {
      throw violated("%s is followed by %s", before, after);
    }
  }

  static void checkProposal(List<Integer> isr, Assignment known) {
    if (!isr.contains(known.leader()) || !known.replicas().containsAll(isr)) {
      throw violated("ISR %s is proposed for %s", isr, known);
    }
  }

  static void checkMayTruncate(Role role, PartitionLog log) {
    if (role instanceof PartitionLeader) {
      throw violated("the leader of %s truncates its log", log.topicPartition());
    }
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  private static IllegalStateException violated(String format, Object... values) {
    return new IllegalStateException("Invariant violated: " + format.formatted(values));
  }
}
