package io.barnabas.metadata.image;

import io.barnabas.environment.Internal;
import java.util.Map;

/**
 * Keeps retention from deleting what a restore has just brought back. An entry of a topic's {@link
 * ClusterState}.
 *
 * @param restoredBytes of the largest partition
 * @param limits the topic's own retention configs at the restore
 */
@Internal
public record RetentionHold(long restoredMs, long restoredBytes, String limits) {
  private static final long MIN_MS = 86_400_000;
  private static final long SLACK_BYTES = 64 << 20;
  private static final StateKey<RetentionHold> KEY =
      new StateKey<>(
          ClusterState.PREFIX + "restored",
          StateFormat.record(
                  RetentionHold.class, StateFormat.LONG, StateFormat.LONG, StateFormat.WORD)
              .orElse(new RetentionHold(0, 0, "")));

  /**
   * The inherited limits at the restore. 0.4.0 compares {@link #limits} as text, so they are apart.
   */
  private static final StateKey<String> DEFAULTS =
      new StateKey<>(ClusterState.PREFIX + "restored.defaults", StateFormat.WORD.orElse(""));

  /**
   * Adds a hold to a new topic's configs.
   *
   * @param defaults what a topic without its own configs has
   */
  public static void addTo(
      Map<String, String> configs, Map<String, String> defaults, long nowMs, long restoredBytes) {
    if (restoredBytes > 0) {
      KEY.write(configs, new RetentionHold(nowMs, restoredBytes, limitsOf(configs)));
      DEFAULTS.write(configs, limitsOf(defaults));
    }
  }

  /** Its time is 0 for a topic that was never restored. */
  public static RetentionHold of(ClusterImage image, String topic) {
    return KEY.read(image.state(ConfigResource.ofTopic(topic)));
  }

  private static String limitsOf(Map<String, String> configs) {
    return configs.getOrDefault("retention.ms", "")
        + "_"
        + configs.getOrDefault("retention.bytes", "");
  }

  /** Restored records count as new, and stay for a day at least. -1 if there is no hold. */
  public long untilMs(long retentionMs) {
    return restoredMs > 0 ? restoredMs + Math.clamp(retentionMs, MIN_MS, Long.MAX_VALUE / 2) : -1;
  }

  /**
   * Whether the topic sets {@code retention.ms} or {@code retention.bytes} lower than it was at the
   * restore. The operator then wants records deleted, so that limit applies at once. A restore by
   * 0.4.0 has not noted the limits that the topic inherited, so none is lower than those.
   */
  public boolean isLowered(String limit, ClusterImage image, String topic) {
    ConfigResource resource = ConfigResource.ofTopic(topic);
    String now = image.configs(resource).get(limit);
    String own = limitIn(limits, limit);
    String before = own.isEmpty() ? limitIn(DEFAULTS.read(image.state(resource)), limit) : own;
    // -1 is no limit, and so the largest.
    return now != null
        && !before.isEmpty()
        && Long.compareUnsigned(valueOf(now), valueOf(before)) < 0;
  }

  private static String limitIn(String limits, String limit) {
    return (limits + "_").split("_", -1)[limit.equals("retention.ms") ? 0 : 1];
  }

  private static long valueOf(String limit) {
    try {
      return Math.max(-1, Long.parseLong(limit.strip()));
    } catch (NumberFormatException _) {
      return -1;
    }
  }

  /** Beyond this a partition's retention goes on, or a busy topic would fill the disk. */
  public long maxBytes() {
    return 2 * restoredBytes + SLACK_BYTES;
  }
}
