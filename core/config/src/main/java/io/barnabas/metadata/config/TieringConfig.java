package io.barnabas.metadata.config;

import io.barnabas.environment.Internal;

/** A topic's settings for tiered storage, with derived limits filled in. A limit of -1 is none. */
@Internal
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
        values.booleanOf("remote.log.copy.disable"),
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
}
