package io.barnabas.console.alert;

import java.util.Locale;

/** The English sentences of alerts. Arguments: about, count, seconds, detail. */
final class AlertText {
  private AlertText() {}

  static String of(Finding finding, boolean isResolved) {
    return fill(isResolved ? resolved(finding) : firing(finding), finding);
  }

  /** Clients choose the names of groups, and must not forge lines with them. */
  static String fill(String pattern, Finding it) {
    return String.format(Locale.ROOT, pattern, it.about(), it.count(), it.seconds(), it.detail())
        .replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?");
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
          "%2$,d replicas of this broker can't be written: their disk is full, hangs or has failed.";
      case UNCLEAN_ELECTION ->
          "Unclean leader elections: %2$,d. Acknowledged records may be lost; the controller's log names the partitions.";
      case LOG_LINES_DROPPED ->
          "This node has dropped %2$,d log or audit lines: their disk is full, failing or too slow.";
      case CONTROLLER_DOWN -> "Controller %1$s is down: it does not fetch from the active one.";
      case DISK_FILLS -> "Low disk space: log directory %1$s has %2$d%% free.";
      case DISK_SLOW -> "Slow disk: syncs in log directory %1$s take 200 ms or more.";
      case NEAR_LIMIT -> "The limit on %1$s is %2$d%% used. At 100%% this node refuses new ones.";
      case TASK_FAILING -> "Task '%1$s' keeps failing or has stopped. barnabas doctor says more.";
      case UNEXPECTED_FAILURE ->
          "Unexpected failures in '%1$s': %2$,d. This node's log has the stack.";
      case REMOTE_STORAGE -> "Remote storage fails on this broker: %4$s";
      case MIRROR_FAILED -> "Failed partitions of mirror link %1$s on this broker: %2$,d. %4$s";
      case MIRROR_LINK -> "Mirror link %1$s has a problem: %4$s";
      case MIRROR_LAG -> "Mirror link %1$s is %3$,d s behind its source.";
      case UNDER_REPLICATED -> "Under-replicated partitions: %2$,d.";
      case DEAD_LETTERS_BLOCKED ->
          "Share group %1$s can't write its dead letters, and holds %2$,d records. This broker's log says why.";
      case DEAD_LETTERS -> "Share group %1$s has new dead letters: %2$,d.";
      case LAG_UNKNOWN -> "Consumer lag check failed: lag alerts are not up to date.";
      case HISTORY_FAILED -> "The history database is unavailable; the log has the reason.";
      case MORE_GROUPS_BEHIND -> "%2$,d more consumer groups are lagging.";
      case GROUP_BEHIND ->
          (finding.detail().isEmpty()
                  ? "Consumer lag of group %1$s is growing"
                  : "Consumer lag of group %1$s exceeds %4$s")
              + ": %2$,d messages, the oldest %3$d s old.";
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
          case DISK_SLOW -> "log directory %1$s is no longer slow.";
          case NEAR_LIMIT -> "the limit on %1$s is less than 80%% used.";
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
          case GROUP_BEHIND -> "consumer lag of group %1$s has recovered.";
        };
  }
}
