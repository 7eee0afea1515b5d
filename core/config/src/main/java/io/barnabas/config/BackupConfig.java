package io.barnabas.config;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The settings of the online backup. Not a Java record, because {@code toString} must not reveal
 * the key.
 */
public final class BackupConfig {
  private static final String KEY = "remote.backup.key";
  private static final long DAY_MS = 86_400_000;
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

  /**
   * Returns the remote storage task interval, shortened if needed to meet the backup's maximum lag.
   */
  public long checkIntervalMs(long taskIntervalMs) {
    return isEnabled() ? Math.min(taskIntervalMs, maxLagMs() / 10) : taskIntervalMs;
  }

  /**
   * Returns the interval between restore points. The rest of the maximum lag is reserved for the
   * upload.
   */
  public long pointIntervalMs() {
    return maxLagMs() * 2 / 5;
  }

  /** The longest that a clean shutdown waits for its restore point; 0 if it takes none. */
  public long shutdownTimeoutMs() {
    return values.intOf("remote.backup.shutdown.timeout.ms");
  }

  /** How far back a restore can go. */
  public long windowMs() {
    return values.longOf("remote.backup.retention.ms");
  }

  /**
   * How long records stay in pack objects before being merged, and how long new restore points
   * still include records that compaction removed.
   */
  public long mergePeriodMs() {
    return Math.min(windowMs(), DAY_MS);
  }

  public long graceMs() {
    return values.longOf("remote.deleted.topic.retention.ms");
  }

  /**
   * Returns a hash for detecting brokers with a different key or retention window. It does not
   * reveal the key.
   */
  public int digest() {
    try {
      return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(key())).getInt()
          ^ Long.hashCode(windowMs());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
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

  /** Returns the retention settings of topics without overrides, which a restore must preserve. */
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
