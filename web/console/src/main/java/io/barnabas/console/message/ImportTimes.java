package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigEntry;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.console.web.BadRequestException;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;

/** Decides on the timestamps of imported messages. */
@FunctionalInterface
interface ImportTimes {
  ImportTimes KEEP = (timeMs, _) -> timeMs;
  ImportTimes NOW = (_, nowMs) -> nowMs;

  /**
   * Maps a timestamp from the file to the timestamp to send.
   *
   * @throws BadRequestException if the topic would delete or reject a message with that timestamp
   */
  long of(long timeMs, long nowMs);

  /**
   * Returns the policy that the user chose.
   *
   * @param choice {@code now}, {@code keep}, or empty to keep the timestamps but fail on any that
   *     the topic would delete or reject
   */
  static ImportTimes chosen(String choice, Cluster cluster, String topic) {
    return switch (choice) {
      case "now" -> NOW;
      case "keep" -> KEEP;
      case "" ->
          checked(
              new ConfigAdmin(cluster)
                  .describe(ConfigResource.topic(topic)).stream()
                      .filter(it -> it.value() != null)
                      .collect(
                          Collectors.toMap(
                              ConfigEntry::name, it -> String.valueOf(it.value()).strip())));
      default ->
          throw new BadRequestException(
              "the parameter times must be now or keep, not '" + choice + "'");
    };
  }

  /** Fails on timestamps that a topic with these configs would reject or immediately delete. */
  static ImportTimes checked(Map<String, String> topic) {
    if ("LogAppendTime".equals(topic.get("message.timestamp.type"))) {
      return KEEP;
    }
    long retentionMs =
        topic.getOrDefault("cleanup.policy", "").contains("delete")
            ? limit(topic, "retention.ms")
            : Long.MAX_VALUE;
    long beforeMs = limit(topic, "message.timestamp.before.max.ms");
    long afterMs = limit(topic, "message.timestamp.after.max.ms");
    return (timeMs, nowMs) -> {
      if (nowMs - timeMs > retentionMs) {
        throw refusal(timeMs, nowMs, "the topic's retention would delete this record");
      }
      if (nowMs - timeMs > beforeMs || timeMs - nowMs > afterMs) {
        throw refusal(timeMs, nowMs, "the topic's timestamp limits would reject this record");
      }
      return timeMs;
    };
  }

  private static long limit(Map<String, String> topic, String name) {
    long limit = Long.parseLong(topic.getOrDefault(name, "-1"));
    return limit < 0 ? Long.MAX_VALUE : limit;
  }

  private static BadRequestException refusal(long timeMs, long nowMs, String consequence) {
    String unit = timeMs < nowMs / 100 ? " (seconds instead of milliseconds?)" : "";
    return new BadRequestException(
        "its time is %s%s, so %s. Nothing was sent. Import with the present time (times=now)"
            .formatted(Instant.ofEpochMilli(timeMs), unit, consequence));
  }
}
