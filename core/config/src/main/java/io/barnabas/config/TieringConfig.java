package io.barnabas.config;

import java.util.List;

/** A topic's settings for tiered storage, with derived limits filled in. -1 means no limit. */
public record TieringConfig(
    boolean isEnabled,
    boolean isCopyDisabled,
    boolean deletesOnDisable,
    long localRetentionMs,
    long localRetentionBytes,
    long copyLagMs,
    long copyLagBytes) {
  static TieringConfig read(ConfigValues values) {
    long localMs = local(values, "ms");
    long localBytes = local(values, "bytes");
    long lagMs = values.longOf("remote.copy.lag.ms");
    long lagBytes = values.longOf("remote.copy.lag.bytes");
    return new TieringConfig(
        values.booleanOf("remote.storage.enable"),
        // A broker default can make a tiered topic compacted. Copying then stops, but remote data
        // stays readable.
        values.booleanOf("remote.log.copy.disable") || isCompacted(values),
        values.booleanOf("remote.log.delete.on.disable"),
        localMs,
        localBytes,
        lagMs == -1 ? localMs : lagMs,
        lagBytes == -1 ? localBytes : lagBytes);
  }

  private static long local(ConfigValues values, String unit) {
    long limit = values.longOf("local.retention." + unit);
    return limit == -2 ? values.longOf("retention." + unit) : limit;
  }

  private static boolean isCompacted(ConfigValues values) {
    return values.listOf("cleanup.policy").contains("compact");
  }

  /** Kafka's rules for a topic (KIP-405, KIP-950). */
  static void check(ConfigValues values, boolean wasEnabled) {
    TieringConfig config = read(values);
    if (!config.isEnabled) {
      require(
          !wasEnabled || config.deletesOnDisable,
          "Disabling remote storage deletes the remote data: confirm with remote.log.delete.on.disable=true, or keep it readable with remote.storage.enable=true,remote.log.copy.disable=true");
      return;
    }
    require(!isCompacted(values), "A compacted topic can't have remote.storage.enable=true");
    checkLocalRetention(values);
    for (String unit : List.of("bytes", "ms")) {
      long local = local(values, unit);
      long lag = values.longOf("remote.copy.lag." + unit);
      require(
          local < 0 || lag <= local,
          "remote.copy.lag.%1$s (%2$s) must not be above local.retention.%1$s (%3$s)"
              .formatted(unit, lag, local));
      require(
          !config.isCopyDisabled || local == values.longOf("retention." + unit),
          "With remote.log.copy.disable=true, local.retention.%1$s must be -2 or equal retention.%1$s"
              .formatted(unit));
    }
  }

  static void checkLocalRetention(ConfigValues values) {
    for (String unit : List.of("bytes", "ms")) {
      long local = local(values, unit);
      long total = values.longOf("retention." + unit);
      require(
          total < 0 || (local >= 0 && local <= total),
          "local.retention.%1$s (%2$s) must not be above retention.%1$s (%3$s)"
              .formatted(unit, local < 0 ? "unlimited" : local, total));
    }
  }

  private static void require(boolean holds, String rule) {
    if (!holds) {
      throw new InvalidConfigException(rule);
    }
  }
}
