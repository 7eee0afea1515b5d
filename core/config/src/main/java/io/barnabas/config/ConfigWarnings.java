package io.barnabas.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Warns of lines in a properties file that have no effect. */
final class ConfigWarnings {
  private static final List<String> PLUGIN_PREFIXES =
      List.of("rsm.config.", "rlmm.config.", "confluent.");

  /** What a listener can have settings of its own for. */
  private static final List<String> LISTENER_PREFIXES =
      List.of(
          "ssl.",
          "sasl.",
          "principal.builder.",
          "connections.max.reauth.",
          "connection.failed.authentication.");

  private static final Set<String> LISTENER_LIMITS =
      Set.of("max.connections", "max.connection.creation.rate");

  private static final Pattern JAAS_WITHOUT_MECHANISM =
      Pattern.compile("(listener\\.name\\.[^.]*\\.)?sasl\\.jaas\\.config");
  private static final Pattern SHELL_HABIT = Pattern.compile("\".*\"|'.*'|.*\\s#.*");

  private static final String MIGRATION = "zookeeper.metadata.migration.enable";
  private static final Set<String> GONE_WITH_ZOOKEEPER =
      Set.of("control.plane.listener.name", MIGRATION);

  private ConfigWarnings() {}

  /**
   * Whether a refused setting is only left over in a KRaft node's file: Kafka 4 ignores it. With
   * ZooKeeper's address, Kafka 3 would be migrating.
   */
  static boolean isLeftOver(String name, Map<String, String> properties) {
    return GONE_WITH_ZOOKEEPER.contains(name)
        && isKraft(properties)
        && !(name.equals(MIGRATION) && properties.containsKey("zookeeper.connect"));
  }

  private static boolean isKraft(Map<String, String> properties) {
    return !properties.getOrDefault("process.roles", "").isBlank();
  }

  static List<String> clamped(ConfigLayers layers, Map<String, Long> ceilings) {
    List<String> warnings = new ArrayList<>();
    new TreeMap<>(ceilings)
        .forEach(
            (name, ceiling) -> {
              String text = layers.text(name);
              if (text != null
                  && ConfigTable.BROKER.require(name).parse(text) instanceof Number value
                  && value.longValue() > ceiling) {
                warnings.add(
                    "%s=%s does not fit the memory budget and is clamped to %d"
                        .formatted(name, value, ceiling));
              }
            });
    return warnings;
  }

  /** Lines for the names that are unknown, unsupported, or hidden by others. */
  static List<String> of(Map<String, String> properties) {
    List<String> warnings = new ArrayList<>();
    List<String> unused = new ArrayList<>();
    for (Map.Entry<String, String> property : new TreeMap<>(properties).entrySet()) {
      String name = property.getKey();
      if (name.startsWith("config.providers.")) {
        continue;
      }
      ConfigKey key = ConfigTable.BROKER.findPrefixed(name);
      if (key == null && PLUGIN_PREFIXES.stream().noneMatch(name::startsWith)) {
        warnings.add(unknown(name, property.getValue()));
      } else if (key == null || hasIgnoredPrefix(name)) {
        unused.add(name);
      } else if (!key.isSensitive() && SHELL_HABIT.matcher(property.getValue()).matches()) {
        warnings.add("Quotes and comments are part of a value, as in Kafka: " + property);
      }
    }
    warnings.addAll(byReason(properties, Support.State.UNSUPPORTED, "Unsupported, and ignored"));
    if (isKraft(properties)) {
      new TreeSet<>(GONE_WITH_ZOOKEEPER)
          .stream()
              .filter(properties::containsKey)
              .forEach(name -> warnings.add(name + " has no effect beside process.roles"));
    }
    if (properties.containsKey("listeners") && properties.containsKey("port")) {
      warnings.add("port has no effect beside listeners=" + properties.get("listeners"));
    }
    if (properties.getOrDefault("super.users", "").matches(".*[^;\\s]\\s*[,\\s]\\s*User:.*")) {
      warnings.add(
          "super.users needs semicolons between its users, as in User:a;User:b. A comma or space is part of a user's name");
    }
    Listener.hostsIn(properties.getOrDefault("advertised.listeners", ""))
        .filter(host -> !host.isEmpty() && Listener.isWildcard(host))
        .findFirst()
        .ifPresent(
            host ->
                warnings.add(
                    "advertised.listeners has the host '"
                        + host
                        + "', which clients can't connect to, so this machine's own name or address is advertised instead. Set it to a host that clients can reach"));
    if (properties.containsKey("zookeeper.connect") && isKraft(properties)) {
      warnings.add("zookeeper.connect has no effect beside process.roles");
    }
    if (!properties.getOrDefault("zookeeper.connect", "").isBlank()
        && !properties.getOrDefault("controller.quorum.voters", "").isBlank()
        && !isKraft(properties)) {
      warnings.add("controller.quorum.voters has no effect without process.roles");
    }
    ConfigTable.raised("log.segment.bytes", properties.getOrDefault("log.segment.bytes", ""))
        .ifPresent(it -> warnings.add("log.segment.bytes is raised to its minimum of " + it));
    if (Boolean.parseBoolean(properties.get("remote.log.storage.system.enable"))
        && properties.getOrDefault("remote.storage.url", "").isBlank()) {
      warnings.add("remote.log.storage.system.enable has no effect without remote.storage.url");
    }
    if (!unused.isEmpty()) {
      warnings.add(
          "Known to Kafka, but without effect in this release: " + String.join(", ", unused));
    }
    return List.copyOf(warnings);
  }

  /** Lines for settings that no listener reads, as in Kafka. Most were meant to protect one. */
  static List<String> unread(Set<String> names, Set<String> listeners) {
    List<String> prefixes =
        listeners.stream().map(it -> "listener.name." + it.toLowerCase(Locale.ROOT) + ".").toList();
    List<String> warnings = new ArrayList<>();
    for (String name : new TreeSet<>(names)) {
      if (name.startsWith("listener.name.")
          && names.contains("listeners")
          && prefixes.stream().noneMatch(name::startsWith)) {
        warnings.add(
            name + " has no effect: its prefix needs the name of a listener, in lower case");
      } else if (JAAS_WITHOUT_MECHANISM.matcher(name).matches()) {
        warnings.add(
            name + " has no effect: write listener.name.LISTENER.MECHANISM.sasl.jaas.config");
      }
    }
    return warnings;
  }

  /** As in Kafka, a SASL_SSL listener reads only its own {@code ssl.client.auth} (KIP-684). */
  static List<String> unaskedCertificates(BrokerConfig config) {
    String name = "ssl.client.auth";
    if (!"required".equalsIgnoreCase(config.layers().text(name))) {
      return List.of();
    }
    return config.listeners().bound().stream()
        .filter(it -> it.protocol() == Listener.SecurityProtocol.SASL_SSL)
        .filter(it -> config.ownTextOf(it.name(), name) == null)
        .map(
            it ->
                "%1$s has no effect on the SASL_SSL listener %2$s: set listener.name.%3$s.%1$s"
                    .formatted(name, it.name(), it.name().toLowerCase(Locale.ROOT)))
        .toList();
  }

  /** A file that controllers share with brokers advertises the brokers' listeners too. */
  static List<String> unadvertised(BrokerConfig config) {
    String name = "advertised.listeners";
    List<String> all = PluginSettings.listOf(config.layers().statics(), name);
    List<String> controllers =
        PluginSettings.listOf(config.layers().statics(), "controller.listener.names");
    return all.stream()
        .filter(_ -> !config.cluster().isBroker())
        .filter(it -> controllers.stream().noneMatch(it.split(":", 2)[0]::equalsIgnoreCase))
        .map(it -> "%s in %s has no effect on a controller".formatted(it, name))
        .toList();
  }

  /** Lines for what is set but not needed here. */
  static List<String> notes(Map<String, String> properties) {
    return byReason(properties, Support.State.NOT_NEEDED, "Not needed here");
  }

  /** Whether a name has a listener's prefix, though the setting is the same for all listeners. */
  static boolean hasIgnoredPrefix(String name) {
    String tableName = ConfigSynonyms.tableName(name);
    return !tableName.equals(name)
        && !LISTENER_LIMITS.contains(tableName)
        && LISTENER_PREFIXES.stream().noneMatch(tableName::startsWith);
  }

  private static List<String> byReason(
      Map<String, String> properties, Support.State state, String heading) {
    Map<String, Set<String>> names = new TreeMap<>();
    properties.forEach(
        (name, value) -> {
          ConfigKey key = ConfigTable.BROKER.findPrefixed(name);
          if (key != null && key.stateOf(value) == state) {
            names.computeIfAbsent(key.support().reason(), _ -> new TreeSet<>()).add(name);
          }
        });
    return names.entrySet().stream()
        .map(it -> "%s: %s (%s)".formatted(heading, String.join(", ", it.getValue()), it.getKey()))
        .toList();
  }

  private static String unknown(String name, String value) {
    return "Unknown configuration "
        + name
        + ConfigHints.forUnknown(ConfigTable.BROKER, name, value)
            .map(near -> ": did you mean " + near + "?")
            .orElse("");
  }
}
