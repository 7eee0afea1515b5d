package io.barnabas.cli.provision;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.barnabas.cli.reassign.Disks;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigChange;
import io.barnabas.client.admin.ConfigEntry;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.admin.ConfigSource;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Compares topics with their declarations. It never deletes a topic, a partition or a config.
 *
 * @param defaultPartitions for a new topic that does not say; -1 for the brokers' default
 * @param defaultReplicas likewise
 * @param isDryRun whether the cluster is asked if it would accept each change
 */
record DeclaredTopics(
    Cluster cluster, int defaultPartitions, short defaultReplicas, boolean isDryRun) {
  private static final int TOPICS_PER_REQUEST = 200;

  List<Change> changesOf(String name, Declaration.Topic topic) {
    TopicView found = cluster.describeTopics(List.of(name), false).topic(name);
    if (found != null && found.error() == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
      throw ServerErrorException.of(found.error().code(), null);
    }
    return found == null || found.partitions().isEmpty()
        ? List.of(creation(name, topic))
        : updates(found, topic);
  }

  private List<Change> updates(TopicView found, Declaration.Topic topic) {
    String name = found.name();
    List<Change> changes = new ArrayList<>();
    int present = found.partitions().size();
    int partitions = Objects.requireNonNullElse(topic.partitions(), present);
    if (partitions > present) {
      changes.add(
          new Change(
              "~ partitions: %d -> %d".formatted(present, partitions),
              () -> new TopicAdmin(cluster).createPartitions(name, partitions, List.of())));
    } else if (partitions < present) {
      changes.add(
          Change.note(
              "it keeps its %d partitions, because none can be removed".formatted(present)));
    }
    configChange(name, topic.settings()).ifPresent(changes::add);
    // More replicas are fine, as during a reassignment.
    int replicas = Objects.requireNonNullElse(topic.replicationFactor(), (short) 1);
    if (replicasOf(found) < replicas) {
      changes.add(
          new Change(
              "~ replicationFactor: %d -> %d".formatted(replicasOf(found), replicas),
              () -> {
                throw new ClientException(
                    "it has fewer than %d replicas; add them with barnabas cluster replicate --topic %s --replication-factor %d"
                        .formatted(replicas, name, replicas));
              }));
    }
    return changes;
  }

  private static short replicasOf(TopicView topic) {
    return (short) topic.partitions().stream().mapToInt(it -> it.replicas().size()).min().orElse(1);
  }

  private Change creation(String name, Declaration.Topic topic) {
    var created =
        new NewTopic(
            name,
            Objects.requireNonNullElse(topic.partitions(), defaultPartitions),
            Objects.requireNonNullElse(topic.replicationFactor(), defaultReplicas),
            List.of(),
            topic.settings());
    if (isDryRun) {
      new TopicAdmin(cluster).create(created, true);
    }
    return new Change(
        "+ create it" + (topic.settings().isEmpty() ? "" : " with " + topic.settings()),
        () -> new TopicAdmin(cluster).create(created));
  }

  /** One request, because settings may be valid only together. */
  private Optional<Change> configChange(String name, Map<String, String> wanted) {
    if (wanted.isEmpty()) {
      return Optional.empty();
    }
    ConfigAdmin admin = new ConfigAdmin(cluster);
    List<ConfigEntry> entries = admin.describe(ConfigResource.topic(name));
    Map<String, String> own = ownOf(entries);
    Map<String, String> effective = ConfigAdmin.values(entries);
    List<ConfigChange> changes = new ArrayList<>();
    List<String> words = new ArrayList<>();
    wanted.forEach(
        (key, value) -> {
          if (!isSame(value, own.get(key))) {
            changes.add(ConfigChange.set(key, value));
            words.add(
                "%s: %s -> %s"
                    .formatted(
                        key,
                        own.getOrDefault(key, effective.getOrDefault(key, "none") + " (default)"),
                        value));
          }
        });
    if (isDryRun && !changes.isEmpty()) {
      admin.alter(ConfigResource.topic(name), changes, true);
    }
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Change(
                "~ " + String.join(", ", words),
                () -> admin.alter(ConfigResource.topic(name), changes)));
  }

  /** A broker reports 1 as 1.0 if the setting is a ratio, and drops the spaces of a list. */
  private static boolean isSame(String wanted, @Nullable String present) {
    String plain = wanted.replaceAll("\\s*,\\s*", ",").strip();
    return plain.equals(present) || (plain + ".0").equals(present);
  }

  private static Map<String, String> ownOf(List<ConfigEntry> entries) {
    return ConfigAdmin.values(
        entries.stream().filter(it -> it.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG).toList());
  }

  /** Without the topics that a cluster creates for itself. */
  SequencedMap<String, Declaration.Topic> export() {
    Disks.requireAllVisible(cluster, cluster.describeAllTopics().nodes().keySet());
    List<TopicView> topics =
        cluster.describeAllTopics().allTopics().stream()
            .filter(
                it ->
                    !it.internal() && !it.name().startsWith("__") && !it.name().equals("_schemas"))
            .toList();
    SequencedMap<String, Declaration.Topic> all = new TreeMap<>();
    for (List<TopicView> some :
        topics.stream().gather(Gatherers.windowFixed(TOPICS_PER_REQUEST)).toList()) {
      var configs =
          new ConfigAdmin(cluster).describeTopics(some.stream().map(TopicView::name).toList());
      for (TopicView topic : some) {
        List<ConfigEntry> entries = configs.get(topic.name());
        if (entries == null) {
          throw new ClientException(
              "the configs of %s can't be read; that needs DESCRIBE_CONFIGS"
                  .formatted(topic.name()));
        }
        Map<String, JsonNode> own = new TreeMap<>();
        ownOf(entries).forEach((key, value) -> own.put(key, TextNode.valueOf(value)));
        own.keySet().removeIf(it -> it.endsWith(".replication.throttled.replicas"));
        all.put(
            topic.name(), new Declaration.Topic(topic.partitions().size(), replicasOf(topic), own));
      }
    }
    return all;
  }
}
