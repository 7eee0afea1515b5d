package io.barnabas.metadata.config;

import io.barnabas.environment.Internal;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The settings of the online backup. No record, for its text must not show the key. */
@Internal
public final class BackupConfig {
  private static final String KEY = "remote.backup.key";
  private static final int KEY_BYTES = 32;

  private final ConfigValues values;
  private final ConfigLayers layers;

  BackupConfig(ConfigValues values, ConfigLayers layers) {
    this.values = values;
    this.layers = layers;
  }

  void check() {
    if (isEnabled()) {
      if (ObjectStoreConfig.read(values).isEmpty()) {
        throw new InvalidConfigException("remote.backup.enable needs remote.storage.url");
      }
      key();
    }
  }

  public boolean isEnabled() {
    return values.booleanOf("remote.backup.enable");
  }

  public long maxLagMs() {
    return values.intOf("remote.backup.max.lag.ms");
  }

  /** How often work is looked for, on a broker that would otherwise look so often. */
  public long checkIntervalMs(long taskIntervalMs) {
    return isEnabled() ? Math.min(taskIntervalMs, maxLagMs() / 10) : taskIntervalMs;
  }

  /** With one check interval it is half of the lag, which leaves the rest to the upload. */
  public long uploadIntervalMs() {
    return maxLagMs() * 2 / 5;
  }

  public long graceMs() {
    return values.longOf("remote.deleted.topic.retention.ms");
  }

  public byte[] key() {
    String text = Objects.toString(values.find(KEY), "").strip();
    if (!text.matches("[A-Za-z0-9+/]{43}=?")) {
      throw new InvalidConfigException(
          "%s must be %d random bytes in Base64, as from: openssl rand -base64 %2$d"
              .formatted(KEY, KEY_BYTES));
    }
    return Base64.getDecoder().decode(text);
  }

  /** What a topic without its own configs keeps. A restore must not change that. */
  public Map<String, String> retentionDefaults() {
    TopicConfig topic = TopicConfig.resolve(layers, Map.of());
    return new TreeMap<>(
        Map.of(
            "cleanup.policy",
            Objects.requireNonNullElse(TopicConfig.inherited(layers, "cleanup.policy"), "delete"),
            "retention.ms",
            Long.toString(Math.max(-1, topic.retentionMs())),
            "retention.bytes",
            Long.toString(topic.retentionBytes())));
  }
}
