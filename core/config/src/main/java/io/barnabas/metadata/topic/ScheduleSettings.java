package io.barnabas.metadata.topic;

import io.barnabas.environment.Internal;
import java.util.Map;

/** The configs of a schedule topic. */
@Internal
public final class ScheduleSettings {
  public static final String TARGET = "schedule.target";
  public static final String PAUSED = "schedule.paused";
  public static final String PARTITIONER = "schedule.partitioner";

  /**
   * The controller stores these with the topic, so that not even a broker without this feature
   * deletes a pending record.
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

  /** From a topic's own configs; empty for an ordinary topic. */
  public static String targetIn(Map<String, String> configs) {
    return configs.getOrDefault(TARGET, "").strip();
  }
}
