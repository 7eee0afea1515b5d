package io.barnabas.mirror;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConfigDescription;
import io.barnabas.config.ConfigKey;
import io.barnabas.config.ConfigSource;
import io.barnabas.config.ConfigTable;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Support;
import io.barnabas.metadata.mirror.TopicLock;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which settings make a mirror behave as its source does, whatever the two clusters'
 * defaults are.
 */
final class CopiedSettings {
  private static final String POLICY = "cleanup.policy";
  private static final String MIN_ISR = "min.insync.replicas";
  private static final String TIMESTAMP_DIFFERENCE = "message.timestamp.difference.max.ms";
  private static final List<String> RETENTION = List.of("retention.ms", "retention.bytes");

  /** Replication, durability and tiering are configured separately in each cluster. */
  private static final List<String> OWN_PREFIXES =
      List.of(
          MIN_ISR, "unclean.", "leader.", "follower.", "remote.", "local.", "durability", "flush.");

  private final Map<String, String> defaults = new HashMap<>();

  /**
   * The configs to apply.
   *
   * @param overrides the mirror topic's complete set of overrides
   */
  record Outcome(Map<String, String> overrides, List<Note> notCopied) {}

  CopiedSettings(BrokerConfig broker) {

    new ConfigDescription(broker)
        .ofTopic(Map.of())
        .forEach(it -> defaults.put(it.name(), String.valueOf(it.value())));
  }

  /**
   * Computes a mirror topic's configs.
   *
   * @param current the topic's current overrides; empty for a new topic
   */
  Outcome of(DescribeConfigsResult source, Map<String, String> current, int replicas) {
    String topic = source.resourceName();
    Map<String, String> values = new TreeMap<>();
    Set<String> explicit = new HashSet<>();
    for (var entry : source.configs()) {
      String value = entry.value();
      if (value != null) {
        values.put(entry.name(), value);
      }
      if (entry.configSource() == ConfigSource.DYNAMIC_TOPIC_CONFIG.id()) {
        explicit.add(entry.name());
      }
    }
    values.remove(TopicLock.SETTING); // the source's lock must not be copied
    splitTimestampLimit(values);
    Outcome outcome = new Outcome(new TreeMap<>(current), new ArrayList<>());
    // If the source's retention is unknown, delete nothing. The mirror still follows the source's
    // log start offset.
    RETENTION.forEach(it -> outcome.overrides.put(it, "-1"));
    outcome.overrides.putIfAbsent(POLICY, topic.equals(SchemasTopic.NAME) ? "compact" : "delete");
    if (!values.containsKey(POLICY) || !values.keySet().containsAll(RETENTION)) {
      outcome.notCopied.add(
          new Note(
              "settings",
              topic,
              "they can't be read from the source (%s), so the mirror has unlimited retention. Grant DescribeConfigs on the topic, or set them after the cutover"
                  .formatted(
                      source.errorCode() == ErrorCode.NONE.code()
                          ? "incomplete response"
                          : Responses.error(source.errorCode()))));
    }
    values.forEach(
        (name, value) -> {
          String refusal =
              name.equals(MIN_ISR)
                  ? raiseMinIsr(value, current.isEmpty() ? replicas : 0, outcome.overrides)
                  : copy(name, value, explicit.contains(name), outcome.overrides);
          if (!refusal.isEmpty()) {
            outcome.notCopied.add(
                new Note("setting", "%s: %s=%s".formatted(topic, name, value), refusal));
          }
        });
    return outcome;
  }

  /** Before Kafka 4, one config limits both past and future timestamps (KIP-937). */
  private static void splitTimestampLimit(Map<String, String> values) {
    String both = values.remove(TIMESTAMP_DIFFERENCE);
    if (both != null) {
      for (String name :
          List.of("message.timestamp.before.max.ms", "message.timestamp.after.max.ms")) {
        values.merge(
            name, both, (own, _) -> own.equals(Long.toString(Long.MAX_VALUE)) ? both : own);
      }
    }
  }

  /**
   * Copies a higher min.insync.replicas only to a new topic, and only if the topic can then still
   * tolerate the loss of a replica.
   */
  private String raiseMinIsr(String value, int newReplicas, Map<String, String> overrides) {
    int wanted = value.matches("\\d{1,4}") ? Integer.parseInt(value) : 1;
    String here = overrides.getOrDefault(MIN_ISR, defaults.getOrDefault(MIN_ISR, "1"));
    if (wanted <= Integer.parseInt(here.strip())) {
      return "";
    }
    if (wanted >= newReplicas) {
      return "it depends on this cluster's replicas, and is " + here + " here";
    }
    overrides.put(MIN_ISR, value);
    return "";
  }

  /** Copies one config. Returns why it was not copied, or "" if there is nothing to report. */
  private String copy(
      String name, String given, boolean isExplicit, Map<String, String> overrides) {
    ConfigKey key = ConfigTable.TOPIC.find(name);
    if (key == null) {
      return isExplicit ? "this cluster has no such setting" : "";
    }
    // Old brokers treat any negative retention as unlimited.
    String value = RETENTION.contains(name) && given.startsWith("-") ? "-1" : given;
    if (OWN_PREFIXES.stream().anyMatch(name::startsWith)) {
      return isExplicit && !value.equals(overrides.getOrDefault(name, defaults.get(name)))
          ? "replication, durability and tiering are configured separately in each cluster"
          : "";
    }
    // Configs that delete records are always set explicitly, so that a change of this cluster's
    // defaults cannot affect them.
    if (!isExplicit
        && value.equals(defaults.get(name))
        && !RETENTION.contains(name)
        && !name.equals(POLICY)) {
      overrides.remove(name);
    } else if (!value.equals(overrides.get(name))) {
      try {
        key.parse(value);
      } catch (InvalidConfigException e) {
        return String.valueOf(e.getMessage());
      }
      if (key.stateOf(value) != Support.State.WORKS) {
        return isExplicit ? "it has no effect in this cluster" : "";
      }
      overrides.put(name, value);
    }
    return "";
  }
}
