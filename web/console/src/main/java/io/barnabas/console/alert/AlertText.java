package io.barnabas.console.alert;

import io.barnabas.console.group.LagTrend;
import java.util.List;
import java.util.Locale;

/**
 * The English texts of alerts. The format arguments are the finding's {@code about}, count,
 * duration, detail and transaction, in that order.
 */
final class AlertText {
  private static final List<String> UNITS = List.of("d", "h", "min", "s");
  private static final List<Integer> UNIT_SECONDS = List.of(86_400, 3_600, 60, 1);

  private AlertText() {}

  static String of(Finding finding, boolean isResolved) {
    return fill(isResolved ? resolved(finding) : firing(finding), finding, UNITS);
  }

  /** Replaces control characters, so that a client can't forge lines through a group id. */
  static String fill(String pattern, Finding it, List<String> units) {
    return String.format(
            Locale.ROOT,
            pattern,
            it.about(),
            it.count(),
            duration(it.seconds(), units),
            it.detail(),
            it.transaction())
        .replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?");
  }

  /** A duration in its two largest units. */
  private static String duration(long seconds, List<String> units) {
    for (int at = 0; at < units.size() - 1; at++) {
      int size = UNIT_SECONDS.get(at);
      if (seconds >= size) {
        long rest = seconds % size / UNIT_SECONDS.get(at + 1);
        return seconds / size
            + " "
            + units.get(at)
            + (rest == 0 ? "" : " " + rest + " " + units.get(at + 1));
      }
    }
    return seconds + " " + units.getLast();
  }

  private static String ofLag(Finding finding) {
    return switch (finding.trend()) {
          case STEADY -> "Consumer lag of group %1$s exceeds %4$s.";
          case GROWING -> "Consumer lag of group %1$s is growing.";
          case STALLED ->
              "Consumer group %1$s is stalled: it has members, but a committed offset does not advance.";
          case STOPPED ->
              "Consumer group %1$s is stopped: partitions with unread messages have no consumer. If it no longer reads a topic, delete its offsets for that topic.";
          case WAITING -> "Consumer group %1$s waits for an open transaction.";
        }
        + " Its lag is %2$,d, and its oldest unread message is %3$s old.%5$s";
  }

  private static String firing(Finding finding) {
    return switch (finding.kind()) {
      case CLUSTER_UNREACHABLE -> "Cluster unreachable: %4$s";
      case QUORUM_LOST ->
          finding.detail().equals(Finding.ZOOKEEPER)
              ? "ZooKeeper quorum lost or unreachable: no active controller, so no leader can be elected."
              : "Controller quorum lost or unreachable: no active controller, so no leader can be elected.";
      case WITHOUT_LEADER -> "Offline partitions: %2$,d. They can be neither written nor read.";
      case UNDER_MIN_ISR -> "Partitions under min ISR: %2$,d. They refuse writes with acks=all.";
      case BROKER_GONE -> "Broker %1$s is down.";
      case DIRECTORY_FAILED -> "Log directory %1$s is offline.";
      case REPLICA_CORRUPT ->
          "Corrupt or lost data was found on this broker; %2$,d replicas await repair. Its log names the files.";
      case REPLICA_UNWRITABLE ->
          "%2$,d replicas of this broker can't be written: their disk is full, hangs or has failed, or denies access."
              + finding.ofDisk("", " Writes are refused for the topics that fill it: %4$s.");
      case UNCLEAN_ELECTION ->
          "Unclean leader elections: %2$,d. Acknowledged records may be lost; the controller's log names the partitions.";
      case LOG_LINES_DROPPED ->
          "This node has dropped %2$,d log or audit lines: their disk is full, failing or too slow.";
      case CONTROLLER_DOWN -> "Controller %1$s is down: it does not fetch from the active one.";
      case DISK_FILLS ->
          "Low disk space: log directory %1$s has %2$d%% free."
              + finding.ofDisk(
                  " It will be full in about %3$s. It is filled by: %4$s.",
                  " Writes are refused for the topics that fill it: %4$s.");
      case CERTIFICATE_EXPIRING ->
          finding.seconds() == 0
              ? "The certificate %1$s of this node must be replaced."
              : "The certificate %1$s of this node expires in %3$s, at %4$s.";
      case CERTIFICATE_EXPIRED ->
          "The certificate %1$s of this node expired at %4$s. Clients can't connect.";
      case DISK_SLOW -> "Slow disk: syncs in log directory %1$s take 200 ms or more.";
      case NEAR_LIMIT ->
          DiskLimitCheck.checks(finding)
              ? "The disk of %1$s is at its "
                  + (DiskLimitCheck.lacksIops(finding) ? "IOPS" : "throughput")
                  + " limit: %4$s. Raise that limit, or add disks or brokers."
              : "The limit on %1$s is %2$d%% used. At 100%% this node refuses new ones.";
      case TASK_FAILING -> "Task '%1$s' keeps failing or has stopped. barnabas doctor says more.";
      case UNEXPECTED_FAILURE ->
          "Unexpected failures in '%1$s': %2$,d. This node's log has the stack.";
      case SCHEDULE_BLOCKED -> "Schedule topic %1$s holds back due records: %4$s";
      case REMOTE_STORAGE -> "Remote storage fails on this broker: %4$s";
      case MIRROR_FAILED -> "Failed partitions of mirror link %1$s on this broker: %2$,d. %4$s";
      case MIRROR_LINK -> "Mirror link %1$s has a problem: %4$s";
      case MIRROR_LAG -> "Mirror link %1$s is %3$s behind its source.";
      case UNDER_REPLICATED -> "Under-replicated partitions: %2$,d.";
      case DEAD_LETTERS_BLOCKED ->
          "Share group %1$s can't write its dead letters, and holds %2$,d records. This broker's log says why.";
      case DEAD_LETTERS -> "Share group %1$s has new dead letters: %2$,d.";
      case LAG_UNKNOWN -> "Consumer lag check failed: lag alerts are not up to date.";
      case HISTORY_FAILED -> "The history database is unavailable; the log has the reason.";
      case MORE_GROUPS_BEHIND -> "%2$,d more consumer groups are lagging.";
      case GROUP_BEHIND -> ofLag(finding);
    };
  }

  private static String resolved(Finding finding) {
    return "Resolved: "
        + switch (finding.kind()) {
          case CLUSTER_UNREACHABLE -> "the cluster is reachable.";
          case QUORUM_LOST -> "the quorum is back, and a controller is active.";
          case WITHOUT_LEADER -> "no partition is offline.";
          case UNDER_MIN_ISR -> "no partition with a leader is under min ISR.";
          case BROKER_GONE -> "broker %1$s is no longer down.";
          case DIRECTORY_FAILED -> "log directory %1$s is online.";
          case REPLICA_CORRUPT -> "no replica of this broker is corrupt.";
          case REPLICA_UNWRITABLE -> "all replicas of this broker can be written.";
          case UNCLEAN_ELECTION -> "no new unclean leader election. Lost records stay lost.";
          case LOG_LINES_DROPPED -> "this node no longer drops log or audit lines.";
          case CONTROLLER_DOWN -> "controller %1$s is no longer down.";
          case DISK_FILLS -> "log directory %1$s has enough free space.";
          case CERTIFICATE_EXPIRING -> "the certificate %1$s was replaced.";
          case CERTIFICATE_EXPIRED -> "this node no longer presents the expired certificate %1$s.";
          case DISK_SLOW -> "log directory %1$s is no longer slow.";
          case NEAR_LIMIT ->
              DiskLimitCheck.checks(finding)
                  ? "the disk of %1$s is below its limit."
                  : "the limit on %1$s is less than 80%% used.";
          case SCHEDULE_BLOCKED -> "schedule topic %1$s holds back no record on this broker.";
          case REMOTE_STORAGE ->
              finding.about().isEmpty()
                  ? "this broker can use the bucket."
                  : "topic %1$s has no remote storage failure of its own.";
          case TASK_FAILING -> "task '%1$s' no longer fails or hangs.";
          case UNEXPECTED_FAILURE -> "no unexpected failure in '%1$s' lately.";
          case MIRROR_FAILED -> "this broker leads no failed partition of mirror link %1$s.";
          case MIRROR_LINK -> "mirror link %1$s has no problem on this broker.";
          case MIRROR_LAG -> "mirror link %1$s no longer lags on this broker.";
          case UNDER_REPLICATED -> "no partition with a leader is under-replicated.";
          case DEAD_LETTERS_BLOCKED -> "this broker holds back no dead letter of share group %1$s.";
          case DEAD_LETTERS -> "share group %1$s has had no new dead letter for five minutes.";
          case LAG_UNKNOWN -> "the consumer lag check works.";
          case HISTORY_FAILED -> "the history database is available.";
          case MORE_GROUPS_BEHIND -> "every lagging group has an alert of its own.";
          case GROUP_BEHIND ->
              switch (finding.detail()) {
                case Finding.GROUP_GONE -> "group %1$s no longer exists.";
                case Finding.RULE_CHANGED ->
                    "the lag threshold of group %1$s was changed or removed. Its lag is %2$,d.";
                default ->
                    finding.trend() == LagTrend.GROWING
                        ? "consumer lag of group %1$s is no longer growing."
                        : "consumer lag of group %1$s has recovered.";
              };
        };
  }
}
