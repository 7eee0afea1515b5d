package io.barnabas.simulator.cluster;

import io.barnabas.simulated.SeededRandomness;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * How one seed uses the bucket.
 *
 * @param topicSettings the configs for all topics that are not compacted
 * @param windowMs how long restore points are kept
 */
public record Tiering(
    Set<Option> options, Map<String, String> topicSettings, int taskIntervalMs, int windowMs) {
  static final Tiering NONE = new Tiering(Set.of(), Map.of(), 0, 0);

  /**
   * A window so long that during a run no restore point expires, and no pack is merged due to age.
   */
  static final int LONG_WINDOW_MS = 86_400_000;

  static final int BACKUP_LAG_MS = 1_500;
  static final int FETCH_MAX_WAIT_MS = 100;

  public enum Option {
    /** Requests are slow, lost, late or repeated, and there are outages. */
    STORE_FAULTS,
    /** At the end all brokers are killed, and restarted while the store rejects requests. */
    COLD_START,
    /** Each restore point is checked, and a new cluster is restored from one. */
    BACKUP
  }

  static Tiering any(SeededRandomness chance) {
    Set<Option> options = EnumSet.allOf(Option.class);
    options.removeIf(_ -> chance.chance(500));
    Map<String, String> settings = new TreeMap<>();
    settings.put("remote.storage.enable", "true");
    settings.put("segment.ms", chance.oneOf(List.of("150", "400", "800")));
    settings.put("local.retention.bytes", chance.oneOf(List.of("1", "700", "2500")));
    settings.put("local.retention.ms", chance.oneOf(List.of("-2", "-2", "100", "1000")));
    settings.put("remote.copy.lag.ms", chance.chance(200) ? "-1" : "0");
    if (options.contains(Option.BACKUP) && chance.chance(250)) {
      settings.keySet().retainAll(Set.of("segment.ms"));
    }
    return new Tiering(
        options,
        settings,
        100 + chance.nextInt(400),
        chance.oneOf(List.of(1_000, 1_500, 3_000, LONG_WINDOW_MS)));
  }

  boolean isOn() {
    return !topicSettings.isEmpty();
  }

  /** Whether topics are tiered. If not, the bucket holds only a backup. */
  boolean tiersTopics() {
    return topicSettings.containsKey("remote.storage.enable");
  }

  /** Returns the tiering configs, which a mirror topic does not inherit from its source. */
  public Map<String, String> mirrorSettings() {
    Map<String, String> settings = new TreeMap<>(topicSettings);
    settings.remove("segment.ms");
    return settings;
  }

  boolean has(Option option) {
    return options.contains(option);
  }

  Map<String, String> brokerSettings() {
    Map<String, String> settings = new HashMap<>();
    if (isOn()) {
      settings.put("remote.storage.url", "s3://bucket");
      settings.put("remote.log.manager.task.interval.ms", Integer.toString(taskIntervalMs));
      settings.put("remote.fetch.max.wait.ms", Integer.toString(FETCH_MAX_WAIT_MS));
    }
    if (has(Option.BACKUP)) {
      settings.put("remote.backup.enable", "true");
      // With a failing store, the default would outlast the time that a run allows for a restart.
      settings.put("remote.backup.shutdown.timeout.ms", "20000");
      settings.put("remote.backup.retention.ms", Integer.toString(windowMs));
      settings.put("remote.backup.key", "A".repeat(43));
      settings.put("remote.backup.max.lag.ms", Integer.toString(BACKUP_LAG_MS));
    }
    return settings;
  }
}
