package io.barnabas.config;

import io.barnabas.environment.text.ConfigProviders;
import io.barnabas.protocol.NearestName;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** All configs of one kind of resource, by name. */
public final class ConfigTable {
  /** What a broker's properties file may set: the names of Kafka 4.4 and 3.9, and our own. */
  public static final ConfigTable BROKER = load("broker-configs.txt");

  /** What may be set for one topic. */
  public static final ConfigTable TOPIC = load("topic-configs.txt");

  /** What may be set for one group. */
  public static final ConfigTable GROUP = load("group-configs.txt");

  /** What may be set for a client metrics subscription. */
  public static final ConfigTable CLIENT_METRICS = load("client-metrics-configs.txt");

  private static final int MIN_SEGMENT_BYTES = 1 << 20;

  private final Map<String, ConfigKey> keys;

  private ConfigTable(Map<String, ConfigKey> keys) {
    this.keys = Collections.unmodifiableMap(keys);
  }

  private static ConfigTable load(String resource) {
    Map<String, ConfigKey> keys = new LinkedHashMap<>();
    try (InputStream in = ConfigTable.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new IllegalStateException("The resource " + resource + " is missing");
      }
      BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        if (!line.isBlank() && !line.startsWith("#")) {
          ConfigKey key = ConfigKey.parseLine(line);
          keys.put(key.name(), key);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new ConfigTable(keys);
  }

  /** The definition of a name, null where there is none. */
  public @Nullable ConfigKey find(String name) {
    return keys.get(name);
  }

  /**
   * The definition of a name that is surely there.
   *
   * @throws IllegalArgumentException where it is not
   */
  public ConfigKey require(String name) {
    ConfigKey key = keys.get(name);
    if (key == null) {
      throw new IllegalArgumentException("No config is named " + name);
    }
    return key;
  }

  /**
   * Leaves out of what was committed the values that can't be set now: an earlier release, or
   * Kafka, may have allowed them. They must not keep the rest from being used.
   */
  public Map<String, String> usable(Map<String, String> committed) {
    Map<String, String> usable = new HashMap<>(committed);
    usable.replaceAll((name, value) -> raised(name, value).orElse(value));
    usable.entrySet().removeIf(set -> !isUsable(set.getKey(), set.getValue()));
    return Map.copyOf(usable);
  }

  /** The least segment size, in place of a smaller one that Kafka 3 has allowed (KIP-1030). */
  public static Optional<String> raised(String name, String value) {
    boolean isTooSmall =
        (name.equals("segment.bytes") || name.equals("log.segment.bytes"))
            && value.strip().matches("[1-9]\\d{1,6}")
            && Integer.parseInt(value.strip()) < MIN_SEGMENT_BYTES;
    return isTooSmall ? Optional.of(Integer.toString(MIN_SEGMENT_BYTES)) : Optional.empty();
  }

  private boolean isUsable(String name, String value) {
    ConfigKey key = findPrefixed(name);
    return key != null
        && key.updateMode() != UpdateMode.READ_ONLY
        && key.allows(value)
        && !ConfigProviders.hasPlaceholder(name, value);
  }

  /** As {@link #find}, also for a name with the prefix of a listener, which the result keeps. */
  public @Nullable ConfigKey findPrefixed(String name) {
    ConfigKey key = find(ConfigSynonyms.tableName(name));
    return key == null ? null : key.named(name);
  }

  /** Whether a config, or that of a listener, must never be shown. */
  public boolean isSensitive(String name) {
    ConfigKey key = find(ConfigSynonyms.tableName(name));
    return key != null && key.isSensitive();
  }

  /** All definitions, in the table's order. */
  public Collection<ConfigKey> keys() {
    return keys.values();
  }

  /** The known name most like this one, for a hint; empty where none is near. */
  public Optional<String> nearest(String name) {
    return NearestName.among(keys.keySet(), name);
  }
}
