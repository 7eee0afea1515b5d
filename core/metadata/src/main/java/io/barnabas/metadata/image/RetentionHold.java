package io.barnabas.metadata.image;

import java.util.Map;

/**
 * Keeps retention from deleting newly restored records. Stored in the topic's {@link ClusterState}.
 *
 * @param restoredBytes the size of the largest restored partition
 * @param limits the topic's retention overrides at the time of the restore
 */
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
   * The default retention limits at the time of the restore. Stored separately, because 0.4.0
   * compares {@link #limits} as text.
   */
  private static final StateKey<String> DEFAULTS =
      new StateKey<>(ClusterState.PREFIX + "restored.defaults", StateFormat.WORD.orElse(""));

  /**
   * Adds a hold to a new topic's configs.
   *
   * @param defaults the retention configs of a topic without overrides
   */
  public static void addTo(
      Map<String, String> configs, Map<String, String> defaults, long nowMs, long restoredBytes) {
    if (restoredBytes > 0) {
      KEY.write(configs, new RetentionHold(nowMs, restoredBytes, limitsOf(configs)));
      DEFAULTS.write(configs, limitsOf(defaults));
    }
  }

  /** Returns a topic's hold, whose {@code restoredMs} is 0 if the topic was never restored. */
  public static RetentionHold of(ClusterImage image, String topic) {
    return KEY.read(image.state(ConfigResource.ofTopic(topic)));
  }

  private static String limitsOf(Map<String, String> configs) {
    return configs.getOrDefault("retention.ms", "")
        + "_"
        + configs.getOrDefault("retention.bytes", "");
  }

  /**
   * Returns when the hold ends, or -1 if there is none. Restored records get a full retention
   * period, and at least one day.
   */
  public long untilMs(long retentionMs) {
    return restoredMs > 0 ? restoredMs + Math.clamp(retentionMs, MIN_MS, Long.MAX_VALUE / 2) : -1;
  }

  /**
   * Whether the topic sets {@code retention.ms} or {@code retention.bytes} lower than at the
   * restore. The operator then wants records deleted, so that limit applies immediately. Restores
   * by 0.4.0 did not record default limits, so for them only a lowered override is detected.
   */
  public boolean isLowered(String limit, ClusterImage image, String topic) {
    ConfigResource resource = ConfigResource.ofTopic(topic);
    String now = image.configs(resource).get(limit);
    String own = limitIn(limits, limit);
    String before = own.isEmpty() ? limitIn(DEFAULTS.read(image.state(resource)), limit) : own;
    // Compare unsigned, so that -1 (unlimited) is the largest value.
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

  /**
   * Returns the partition size at which retention resumes, so that a busy topic can't fill the
   * disk.
   */
  public long maxBytes() {
    return 2 * restoredBytes + SLACK_BYTES;
  }
}
