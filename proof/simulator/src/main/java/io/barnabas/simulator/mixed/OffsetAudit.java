package io.barnabas.simulator.mixed;

import io.barnabas.simulator.Violation;
import io.barnabas.simulator.mixed.SiteClient.Committed;
import java.util.Map;

/**
 * Compares the groups' offsets in both clusters. Create it before a promotion, and run its checks
 * afterwards.
 */
final class OffsetAudit {
  private static final Committed NONE = new Committed(-1, -1);

  private final Link link;
  private final Applications applications;

  /**
   * The active group's offsets before the promotion. A cutover must preserve only these, because a
   * member's last commit may still be in flight.
   */
  private final Map<Partition, Committed> ofMembers;

  OffsetAudit(Link link, Applications applications) {
    this.link = link;
    this.applications = applications;
    ofMembers = link.source().offsets(applications.groupWithMembers(), false);
  }

  /**
   * Requires that no mirrored offset or leader epoch is ahead of the target's log. A consumer would
   * otherwise skip new records, or wait for the source's epoch.
   */
  void requireUsable() {
    for (String group : applications.groups()) {
      link.target()
          .offsets(group, true)
          .forEach(
              (partition, copy) -> {
                if (link.partitions().contains(partition)
                    && (copy.offset() > link.target().endOffset(partition)
                        || copy.leaderEpoch() > link.target().leaderEpoch(partition))) {
                  throw new Violation(
                      "%s is ahead of %s on %s: %s"
                          .formatted(group, partition, link.target(), copy));
                }
              });
    }
  }

  /** Requires that consumers neither repeat nor skip records after a cutover. */
  void requireEqual() {
    for (String group : applications.groups()) {
      Map<Partition, Committed> copies = link.target().offsets(group, true);
      Map<Partition, Committed> latest = link.source().offsets(group, true);
      Map<Partition, Committed> owed =
          group.equals(applications.groupWithMembers()) ? ofMembers : latest;
      for (Partition partition : link.partitions()) {
        if (group.equals(applications.replayedGroup())
            && copies.containsKey(partition)
            && !latest.containsKey(partition)) {
          throw new Violation(
              "%s is deleted, but resumes %s on %s at %s"
                  .formatted(group, partition, link.target(), copies.get(partition)));
        }
        if (owed.containsKey(partition)) {
          long least = Math.min(owed.get(partition).offset(), link.noted(partition).end().offset());
          long most =
              Math.max(
                  latest.getOrDefault(partition, NONE).offset(),
                  link.target().startOffset(partition));
          long copy = copies.getOrDefault(partition, NONE).offset();
          if (copy < least || copy > most) {
            throw new Violation(
                "%s resumes %s on %s at %d, not from %d to %d"
                    .formatted(group, partition, link.target(), copy, least, most));
          }
        }
      }
    }
  }
}
