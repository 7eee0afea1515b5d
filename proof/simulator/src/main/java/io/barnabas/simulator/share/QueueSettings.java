package io.barnabas.simulator.share;

import io.barnabas.simulated.SeededRandomness;
import java.util.Map;
import java.util.TreeMap;

/** The group's settings in one seed. */
record QueueSettings(
    boolean hasDeadLetters, boolean isReadCommitted, boolean isOrdered, int backoffMs) {
  /** Must match the lock duration in {@link ShareWorkload#SETTINGS}. */
  static final int LOCK_MS = 1_000;

  static QueueSettings of(SeededRandomness chance, boolean hasDeadLetters) {
    return new QueueSettings(
        hasDeadLetters, chance.chance(700), chance.chance(250), chance.chance(300) ? 30 : 0);
  }

  /**
   * Without a dead-letter topic, the delivery limit is set too high to reach, because an archived
   * record would look lost.
   */
  Map<String, String> configs() {
    Map<String, String> configs = new TreeMap<>();
    configs.put("share.auto.offset.reset", "earliest");
    configs.put("share.isolation.level", isReadCommitted ? "read_committed" : "read_uncommitted");
    configs.put("share.delivery.order", isOrdered ? "key" : "none");
    configs.put("share.retry.backoff.ms", Integer.toString(backoffMs));
    configs.put("share.retry.backoff.max.ms", "200");
    configs.put("share.delivery.count.limit", hasDeadLetters ? "3" : "10");
    if (hasDeadLetters) {
      configs.put("errors.deadletterqueue.topic.name", ShareWorkload.DEAD_LETTER_TOPIC);
      configs.put("errors.deadletterqueue.copy.record.enable", "true");
    }
    return configs;
  }
}
