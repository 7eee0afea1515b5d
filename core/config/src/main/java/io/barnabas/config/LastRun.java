package io.barnabas.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.SteadyClock;
import io.barnabas.environment.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records with the data how it was last run, so that a start with the wrong settings neither
 * deletes nor exposes it. Each log directory has a copy.
 *
 * @param timeMs when the broker was last known to run; 0 if that is unknown
 * @param settings those that kept more data than their defaults do
 */
public record LastRun(long timeMs, Set<Protection> protections, Map<String, String> settings) {
  public static final String FILE_NAME = "last-run.properties";
  public static final LastRun NONE = new LastRun(0, Set.of(), Map.of());

  private static final String DOWNGRADE = "security.downgrade.enable";
  private static final String TIME = "time.ms";
  private static final String PROTECTIONS = "protections";
  private static final String RETENTION = "log.retention.ms";
  private static final String POLICY = "log.cleanup.policy";

  /** A shorter gap between two runs is a restart. A longer one may be a wrong clock. */
  private static final long RESTART_MS = 30 * 60_000;

  /** Of each of these, a larger or a negative value keeps more. */
  private static final List<String> LIMITS =
      List.of(
          RETENTION,
          "log.cleaner.delete.retention.ms",
          "log.cleaner.min.compaction.lag.ms",
          "min.insync.replicas",
          "offsets.retention.minutes",
          "remote.backup.retention.ms",
          "remote.deleted.topic.retention.ms",
          "transactional.id.expiration.ms");

  /** A part of a broker's security. */
  public enum Protection {
    LOGINS,
    ACLS,
    TLS
  }

  public static LastRun of(BrokerConfig config, long timeMs) {
    Map<String, String> kept = new TreeMap<>(config.layers().statics());
    kept.replaceAll((_, value) -> value.strip());
    kept.entrySet().removeIf(it -> !keepsMore(config, it.getKey(), it.getValue()));
    return new LastRun(timeMs, OpenListeners.protections(config), kept);
  }

  private static boolean keepsMore(BrokerConfig config, String name, String value) {
    if (ConfigSynonyms.ofBroker(RETENTION).contains(name)) {
      return exceeds(config.topicDefaults().retentionMs(), TimeUnit.DAYS.toMillis(7));
    }
    return switch (name) {
      case POLICY -> !value.contains("delete");
      case "log.cleaner.enable" -> value.equalsIgnoreCase("false");
      default -> LIMITS.contains(name) && exceeds(Long.parseLong(value), defaultOf(name));
    };
  }

  private static long defaultOf(String name) {
    ConfigKey key = Objects.requireNonNull(ConfigTable.BROKER.find(name));
    return Long.parseLong(Objects.requireNonNull(key.defaultValue()));
  }

  private static boolean exceeds(long value, long usual) {
    return value < 0 || value > usual;
  }

  /** The settings of the last run that these don't set under any name. */
  public Map<String, String> settingsMissingIn(BrokerConfig config) {
    Map<String, String> missing = new TreeMap<>(settings);
    missing.keySet().removeIf(it -> ConfigSynonyms.ofBroker(it).stream().anyMatch(config::sets));
    return missing;
  }

  /** Refuses settings that drop a protection, unless they say that they may. */
  public void requireSecurityKept(BrokerConfig config, String remedy) {
    Set<Protection> lost = new TreeSet<>(protections);
    lost.removeAll(OpenListeners.protections(config));
    if (!lost.isEmpty()
        && !"true"
            .equalsIgnoreCase(config.layers().statics().getOrDefault(DOWNGRADE, "").strip())) {
      throw new InvalidConfigException(
          "The data in %s was last served with %s, which these settings lack. %s. To serve it without, start once with %s=true"
              .formatted(
                  String.join(", ", config.storage().logDirs()),
                  lost.stream().map(LastRun::describe).collect(Collectors.joining(" and ")),
                  remedy,
                  DOWNGRADE));
    }
  }

  private static String describe(Protection protection) {
    return switch (protection) {
      case LOGINS -> "logins";
      case ACLS -> "ACLs";
      case TLS -> "TLS";
    };
  }

  /** How far the clock may have leapt since the last run, for a {@link SteadyClock}. */
  public long leapMs(long nowMs) {
    return timeMs == 0 || Math.abs(nowMs - timeMs) <= RESTART_MS ? 0 : nowMs - timeMs;
  }

  public LastRun at(long nowMs) {
    return new LastRun(nowMs, protections, settings);
  }

  /** With all that {@code barnabas secure} sets up. */
  public LastRun secured() {
    return new LastRun(timeMs, Set.of(Protection.values()), settings);
  }

  /**
   * Blocking. Up to 0.7.0, a secured container left only an empty mark.
   *
   * @throws IOException also if the file is corrupt
   */
  public static LastRun read(Volume volume, Path directory) throws IOException {
    Path file = directory.resolve(FILE_NAME);
    LastRun run = volume.exists(file) ? parse(file, volume.readFully(file)) : NONE;
    return volume.exists(directory.resolve(SecurityFiles.MARK)) ? run.secured() : run;
  }

  private static LastRun parse(Path file, ByteBuffer content) throws IOException {
    try {
      Map<String, String> values =
          new TreeMap<>(PropertiesText.parse(UTF_8.decode(content).toString(), List.of()));
      long timeMs = Long.parseLong(values.remove(TIME));
      Set<Protection> protections =
          Stream.of(Objects.requireNonNullElse(values.remove(PROTECTIONS), "").split(",", -1))
              .filter(it -> !it.isEmpty())
              .map(Protection::valueOf)
              .collect(Collectors.toSet());
      values.entrySet().removeIf(it -> !isValid(it.getKey(), it.getValue()));
      return new LastRun(timeMs, protections, values);
    } catch (IllegalArgumentException | InvalidConfigException e) {
      throw new IOException(file + " is corrupt", e);
    }
  }

  private static boolean isValid(String name, String value) {
    ConfigKey key = ConfigTable.BROKER.find(name);
    return key != null && key.allows(value);
  }

  /** Blocking. */
  public void write(Volume volume, Path directory) throws IOException {
    StringBuilder text = new StringBuilder(TIME + "=" + timeMs + "\n" + PROTECTIONS + "=");
    text.append(protections.stream().sorted().map(Enum::name).collect(Collectors.joining(",")));
    new TreeMap<>(settings).forEach((name, value) -> text.append("\n" + name + "=" + value));
    volume.replace(directory.resolve(FILE_NAME), UTF_8.encode(text + "\n"));
    if (volume.exists(directory.resolve(SecurityFiles.MARK))) {
      volume.delete(directory.resolve(SecurityFiles.MARK));
    }
  }
}
