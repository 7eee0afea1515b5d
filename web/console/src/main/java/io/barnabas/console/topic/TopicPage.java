package io.barnabas.console.topic;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigEntry;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.admin.ConfigSource;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.PartitionState;
import io.barnabas.console.cluster.TopicState;
import io.barnabas.console.web.BadRequestException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Everything about one topic but its messages. */
public record TopicPage(TopicRow topic, List<PartitionState> partitions, List<Setting> settings) {
  /**
   * One of a topic's settings.
   *
   * @param source own, broker or default
   * @param meaning a sentence, empty if we have none
   */
  public record Setting(String name, @Nullable String value, String source, String meaning) {}

  /**
   * Reads the settings beside what is known.
   *
   * @param meanings of settings, by their names
   * @throws BadRequestException if there is no such topic
   */
  public static TopicPage of(
      Cluster client,
      ClusterState cluster,
      String name,
      double perSecond,
      Map<String, String> meanings) {
    TopicState topic = cluster.topics().get(name);
    if (topic == null) {
      throw new BadRequestException("there is no topic " + name);
    }
    List<Setting> settings =
        new ConfigAdmin(client)
            .describe(ConfigResource.topic(name)).stream()
                .sorted(Comparator.comparing(ConfigEntry::name))
                .map(entry -> settingOf(entry, meanings))
                .toList();
    return new TopicPage(TopicRow.of(topic, perSecond), topic.partitions(), settings);
  }

  /**
   * The values that a topic's own configs would have after a reset, where the broker tells them.
   */
  public static Map<String, String> defaults(Cluster client, String topic) {
    Map<String, String> defaults = new TreeMap<>();
    for (ConfigEntry entry : new ConfigAdmin(client).describe(ConfigResource.topic(topic))) {
      for (ConfigEntry.Synonym it : entry.synonyms()) {
        String value = it.value();
        if (it.source() != ConfigSource.DYNAMIC_TOPIC_CONFIG && value != null) {
          defaults.putIfAbsent(entry.name(), value);
        }
      }
    }
    defaults.computeIfAbsent("retention.ms", _ -> brokerRetentionMs(client));
    return defaults;
  }

  /**
   * Brokers do not list their retention in minutes or hours as a synonym. Null if it can't be read.
   */
  private static @Nullable String brokerRetentionMs(Cluster client) {
    try {
      Map<String, String> broker =
          ConfigAdmin.values(
              new ConfigAdmin(client)
                  .describe(ConfigResource.broker(client.view().nodes().firstEntry().getKey())));
      String minutes = broker.get("log.retention.minutes");
      Duration retention =
          minutes == null
              ? Duration.ofHours(Long.parseLong(broker.getOrDefault("log.retention.hours", "")))
              : Duration.ofMinutes(Long.parseLong(minutes));
      return Long.toString(Math.max(-1, retention.toMillis()));
    } catch (ClientException | NumberFormatException _) {
      return null;
    }
  }

  private static Setting settingOf(ConfigEntry entry, Map<String, String> meanings) {
    return new Setting(
        entry.name(),
        entry.value(),
        sourceOf(entry.source()),
        meanings.getOrDefault(entry.name(), ""));
  }

  private static String sourceOf(ConfigSource source) {
    return switch (source) {
      case DYNAMIC_TOPIC_CONFIG -> "topic";
      case DEFAULT_CONFIG -> "default";
      case UNKNOWN,
          DYNAMIC_BROKER_CONFIG,
          DYNAMIC_DEFAULT_BROKER_CONFIG,
          STATIC_BROKER_CONFIG,
          DYNAMIC_BROKER_LOGGER_CONFIG,
          DYNAMIC_CLIENT_METRICS_CONFIG,
          DYNAMIC_GROUP_CONFIG ->
          "broker";
    };
  }
}
