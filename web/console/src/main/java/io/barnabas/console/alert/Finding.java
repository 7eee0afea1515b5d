package io.barnabas.console.alert;

import io.barnabas.console.group.LagTrend;
import java.util.stream.Stream;

/**
 * Something that is wrong in a sample. {@link AlertText} has the sentences.
 *
 * @param about what it is about: a group, a node's id, a directory; empty for the whole cluster
 * @param count of partitions, replicas or messages; the percent that is left of a disk
 * @param seconds the age of a group's oldest unread message, or the time that is left
 * @param detail the exceeded threshold or the lag's trend, the metadata store, or a client's error
 */
record Finding(Kind kind, String about, long count, long seconds, String detail) {
  static final String ZOOKEEPER = "ZooKeeper";
  // Details of a resolved lag alert whose lag has not recovered.
  static final String GROUP_GONE = "gone";
  static final String RULE_CHANGED = "changed";

  static final String TRANSACTIONAL_ID = " transactional.id=";

  /** What can be wrong, the worst first. The names are those of silences and of the API. */
  enum Kind {
    CLUSTER_UNREACHABLE(2, true),
    QUORUM_LOST(2, true),
    WITHOUT_LEADER(2, true),
    UNDER_MIN_ISR(2, true),
    BROKER_GONE(2, true),
    DIRECTORY_FAILED(2, true),
    REPLICA_CORRUPT(2, true),
    REPLICA_UNWRITABLE(2, true),
    UNCLEAN_ELECTION(1, true),
    MIRROR_FAILED(1, true),
    CERTIFICATE_EXPIRED(1, true),
    CONTROLLER_DOWN(2, false),
    CERTIFICATE_EXPIRING(1, false),
    TASK_FAILING(2, false),
    UNEXPECTED_FAILURE(1, false),
    DISK_FILLS(2, false),
    DISK_SLOW(1, false),
    LOG_LINES_DROPPED(1, false),
    REMOTE_STORAGE(2, false),
    MIRROR_LINK(3, false),
    MIRROR_LAG(2, false),
    NEAR_LIMIT(2, false),
    UNDER_REPLICATED(12, false),
    SCHEDULE_BLOCKED(2, false),
    DEAD_LETTERS_BLOCKED(2, false),
    DEAD_LETTERS(1, false),
    LAG_UNKNOWN(3, false),
    HISTORY_FAILED(2, false),
    MORE_GROUPS_BEHIND(1, false),
    GROUP_BEHIND(1, false);

    /** In how many samples in a row it must be found. An election is over at the next one. */
    final int samples;

    final boolean isCritical;

    Kind(int samples, boolean isCritical) {
      this.samples = samples;
      this.isCritical = isCritical;
    }
  }

  static Finding of(Kind kind, String about, long count) {
    return new Finding(kind, about, count, 0, "");
  }

  /** The same trouble has the same name as long as it lasts. */
  String name() {
    return kind + " " + about;
  }

  /**
   * The trend that raised a group's alert; {@code STEADY} if a threshold did. It is stored in the
   * detail, because the previous release must be able to read the alert file.
   */
  LagTrend trend() {
    return detail.isEmpty()
        ? LagTrend.GROWING
        : Stream.of(LagTrend.values())
            .filter(it -> detail.startsWith(it.name()))
            .findFirst()
            .orElse(LagTrend.STEADY);
  }

  /** The end of the text that names the transaction for which a group waits, or empty. */
  String transaction() {
    String id =
        trend() == LagTrend.WAITING ? detail.substring(LagTrend.WAITING.name().length()) : "";
    return id.isEmpty() ? "" : TRANSACTIONAL_ID + id;
  }

  /** Chooses the sentence that names what fills a disk; empty if that is not known. */
  String ofDisk(String forecast, String refusal) {
    if (detail.isEmpty()) {
      return "";
    }
    return seconds > 0 ? forecast : refusal;
  }
}
