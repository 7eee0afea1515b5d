package io.barnabas.config;

import io.barnabas.environment.text.ConfigProviders;
import io.barnabas.protocol.login.SecurityPlugins;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks what somebody wants to set. Of a change at run time only the new values are judged: what
 * was inherited from Kafka or an earlier release must not block it.
 */
public final class ConfigRules {
  private ConfigRules() {}

  /**
   * Checks all that will be set for a topic.
   *
   * @throws InvalidConfigException for an unknown name, a bad value, or values that do not agree
   */
  public static void checkTopic(Map<String, String> overrides, ConfigLayers broker) {
    checkTopic(Map.of(), overrides, broker);
  }

  /** As {@link #checkTopic(Map, ConfigLayers)}, for a topic that has settings already. */
  public static void checkTopic(
      Map<String, String> before, Map<String, String> overrides, ConfigLayers broker) {
    changed(before, overrides)
        .forEach(
            (name, value) -> {
              ConfigKey key = ConfigTable.TOPIC.find(name);
              if (key == null) {
                throw new InvalidConfigException(
                    "Unknown topic config name: " + name + topicHint(name, value));
              }
              checkValue(key, value);
            });
    TopicConfig wanted = TopicConfig.resolve(broker, overrides);
    wanted.checkAgreement();
    TieringConfig.check(
        wanted.values(),
        !before.isEmpty() && TopicConfig.resolve(broker, before).tiering().isEnabled());
  }

  /**
   * Checks all that will be set at run time for one broker, or for all.
   *
   * @param before what is set already
   * @param isForAll whether the values are for all brokers
   * @param current what counts before the change
   * @throws InvalidConfigException for an unknown name, one that can't be set there, a bad value,
   *     or values that do not agree
   */
  public static void checkBroker(
      Map<String, String> before,
      Map<String, String> values,
      boolean isForAll,
      BrokerConfig current) {
    checkNames(changed(before, values), isForAll);
    if (!isForAll) {
      BalancerConfig.checkOfOneNode(changed(before, values));
    }
    ConfigLayers layers = current.layers();
    BrokerConfig changed =
        isForAll
            ? current.withDynamic(layers.dynamicBroker(), values)
            : current.withDynamic(values, layers.dynamicDefault());
    changed.checkAgreement();
    if (changed(before, values).keySet().stream()
        .anyMatch(it -> it.matches("log\\.(local\\.)?retention\\..*"))) {
      TieringConfig.checkLocalRetention(changed.topicDefaults().values());
    }
  }

  private static void checkNames(Map<String, String> values, boolean isForAll) {
    List<String> fixed = new ArrayList<>();
    List<String> perBroker = new ArrayList<>();
    values.forEach(
        (name, value) -> {
          ConfigKey key = ConfigTable.BROKER.findPrefixed(name);
          if (key == null) {
            throw new InvalidConfigException(
                "Unknown broker config name: " + name + hint(ConfigTable.BROKER, name, value));
          }
          checkValue(key, value);
          checkApplicable(key, value);
          checkPlugin(name, value);
          switch (key.updateMode()) {
            case READ_ONLY -> fixed.add(name);
            case PER_BROKER -> perBroker.add(name);
            case CLUSTER_WIDE -> {}
          }
        });
    if (!fixed.isEmpty()) {
      throw new InvalidConfigException(
          "Cannot update these configs dynamically: "
              + fixed
              + ". Change the broker's properties file and restart the broker"
              + dynamicAlternative(fixed.getFirst(), values.getOrDefault(fixed.getFirst(), "")));
    }
    if (isForAll && !perBroker.isEmpty()) {
      throw new InvalidConfigException(
          "Cannot update these configs at default cluster level, broker id must be specified: "
              + perBroker);
    }
  }

  /**
   * Checks all that will be set for a group (KIP-848).
   *
   * @param before what is set already
   * @throws InvalidConfigException for an unknown name, a bad value, one outside of the broker's
   *     bounds, or values that do not agree
   */
  public static void checkGroup(
      Map<String, String> before, Map<String, String> values, BrokerConfig broker) {
    Map<String, String> judged = changed(before, values);
    judged.forEach(
        (name, value) -> {
          ConfigKey key = ConfigTable.GROUP.find(name);
          if (key != null) {
            checkValue(key, value);
          }
        });
    judged.putAll(ConfigTable.GROUP.usable(values));
    GroupOverrides.check(judged, broker);
  }

  /** Refuses a file with a setting that can be neither honoured nor safely ignored. */
  static void checkFile(Map<String, String> properties) {
    BalancerConfig.checkOfOneNode(properties);
    List<String> refusals = refusals(properties);
    if (!refusals.isEmpty()) {
      throw new InvalidConfigException(refusals.getFirst());
    }
  }

  /** A line for each setting in a broker's file that can be neither honoured nor safely ignored. */
  public static List<String> refusals(Map<String, String> properties) {
    List<String> refusals = new ArrayList<>();
    new TreeMap<>(properties)
        .forEach(
            (name, value) -> {
              ConfigKey key = ConfigTable.BROKER.findPrefixed(name);
              Optional<String> plugin = SecurityPlugins.refusal(name, value);
              if (plugin.isPresent() && !PluginSettings.isPlugin(name, value)) {
                refusals.add(plugin.get());
              } else if (key != null
                  && key.stateOf(value) == Support.State.REFUSED
                  && !ConfigWarnings.isLeftOver(name, properties)) {
                refusals.add(String.valueOf(key.unsupported().getMessage()));
              }
            });
    return refusals;
  }

  private static void checkPlugin(String name, String value) {
    if (PluginSettings.isPlugin(name, value)
        || (name.equals(PluginSettings.REPORTERS)
            && !value.isBlank()
            && !value.strip().equals(PluginSettings.JMX_REPORTER))) {
      throw new InvalidConfigException(
          name + ": plugins load only from the broker's properties file");
    }
    Optional<String> refusal = SecurityPlugins.refusal(name, value);
    if (refusal.isPresent()) {
      throw new InvalidConfigException(refusal.get());
    }
  }

  private static Map<String, String> changed(
      Map<String, String> before, Map<String, String> after) {
    Map<String, String> changed = new TreeMap<>(after);
    changed.entrySet().removeIf(it -> it.getValue().equals(before.get(it.getKey())));
    return changed;
  }

  private static void checkValue(ConfigKey key, String value) {
    key.parse(value);
    switch (key.stateOf(value)) {
      case WORKS, NOT_NEEDED -> {}
      case UNSUPPORTED, REFUSED -> throw key.unsupported();
    }
  }

  /** Providers at run time would let a client read the broker's files and environment. */
  private static void checkApplicable(ConfigKey key, String value) {
    String name = key.name();
    if (name.equals("config.providers") || ConfigProviders.hasPlaceholder(name, value)) {
      throw new InvalidConfigException(
          name + ": config providers work only in the broker's properties file");
    }
    if (ConfigWarnings.hasIgnoredPrefix(name)) {
      throw new InvalidConfigException(name + " can't be set for one listener");
    }
  }

  private static String topicHint(String name, String value) {
    if (name.matches("schedule\\.(topic|to|destination|target\\.topic)")) {
      return " (did you mean schedule.target?)";
    }
    return name.matches("(default\\.)?replication.factor|(num\\.)?partitions")
        ? " (that is not a config; kafka-topics.sh has the options --partitions and --replication-factor)"
        : hint(ConfigTable.TOPIC, name, value);
  }

  private static String dynamicAlternative(String name, String value) {
    return ConfigHints.forUnknown(ConfigTable.BROKER, name, value)
        .filter(_ -> name.matches("log\\.(retention|roll).*\\.(hours|minutes)"))
        .map(it -> ", or set " + it + " now")
        .orElse("");
  }

  static String hint(ConfigTable table, String name, String value) {
    return ConfigHints.forUnknown(table, name, value)
        .map(near -> " (did you mean " + near + "?)")
        .orElse("");
  }
}
