package io.barnabas.config.topic;

import java.util.Map;

/** The configs of a schedule topic. */
public final class ScheduleSettings {
  public static final String TARGET = "schedule.target";
  public static final String PAUSED = "schedule.paused";
  public static final String PARTITIONER = "schedule.partitioner";
  public static final String ID_SCOPE = "schedule.id.scope";

  /**
   * Configs that the controller stores with every schedule topic. They keep even a broker without
   * scheduling from deleting pending records.
   */
  public static final Map<String, String> FIXED =
      Map.of(
          "cleanup.policy",
          "delete",
          "retention.ms",
          "-1",
          "retention.bytes",
          "-1",
          "message.timestamp.type",
          "LogAppendTime");

  private ScheduleSettings() {}

  /** Returns the target named in a topic's config overrides, or "" for an ordinary topic. */
  public static String targetIn(Map<String, String> configs) {
    return configs.getOrDefault(TARGET, "").strip();
  }

  /**
   * Whether an id belongs to its record's key. Topics of 0.5.0 lack the config, and have topic-wide
   * ids.
   */
  public static boolean hasKeyedIds(Map<String, String> configs) {
    return configs.getOrDefault(ID_SCOPE, "").strip().equals("key");
  }
}
