package io.barnabas.console.topic;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigChange;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.RecordDeletion;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.protocol.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Changes topics. Refusals are the broker's, and say why. */
public final class TopicChanges {
  /** Stands for the log end offset. */
  private static final long ALL_RECORDS = -1;

  private static final int BROKERS_CHOICE = -1;

  private TopicChanges() {}

  /**
   * A topic to be made.
   *
   * @param partitions null for as many as the broker makes by itself
   * @param replicas null likewise
   * @param settings by their names
   */
  public record Wish(
      String name,
      @Nullable Integer partitions,
      @Nullable Integer replicas,
      @Nullable Map<String, String> settings) {}

  public static void create(Cluster cluster, Wish wish) {
    BadRequestException.require(wish.name(), "name");
    Integer partitions = wish.partitions();
    Integer replicas = wish.replicas();
    Map<String, String> settings = wish.settings();
    if (replicas != null && replicas != replicas.shortValue()) {
      throw new BadRequestException("the replication factor " + replicas + " is out of range");
    }
    new TopicAdmin(cluster)
        .create(
            new NewTopic(
                wish.name(),
                partitions == null ? BROKERS_CHOICE : partitions,
                (short) (replicas == null ? BROKERS_CHOICE : replicas),
                List.of(),
                settings == null ? Map.of() : settings));
  }

  /** Gives a topic more partitions. */
  public static void widen(Cluster cluster, String topic, int partitions) {
    new TopicAdmin(cluster).createPartitions(topic, partitions, List.of());
  }

  /**
   * Changes settings.
   *
   * @param values null for one that is to have its default again
   */
  public static void configure(
      Cluster cluster, String topic, Map<String, @Nullable String> values) {
    BadRequestException.require(values, "values");
    new ConfigAdmin(cluster).alter(ConfigResource.topic(topic), changesOf(values));
  }

  /** A null value deletes its config. */
  public static List<ConfigChange> changesOf(Map<String, @Nullable String> values) {
    return values.entrySet().stream().map(it -> change(it.getKey(), it.getValue())).toList();
  }

  private static ConfigChange change(String name, @Nullable String value) {
    return value == null ? ConfigChange.delete(name) : ConfigChange.set(name, value);
  }

  /** Deletes all messages and keeps the topic. */
  public static void empty(Cluster cluster, String topic) {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    cluster
        .topic(topic)
        .partitions()
        .forEach(
            partition -> offsets.put(new TopicPartition(topic, partition.index()), ALL_RECORDS));
    try {
      new RecordDeletion(cluster)
          .deleteBefore(offsets)
          .values()
          .forEach(outcome -> outcome.orThrow());
    } catch (ServerErrorException e) {
      if (e.code() != ErrorCode.POLICY_VIOLATION
          || ConfigAdmin.values(new ConfigAdmin(cluster).describe(ConfigResource.topic(topic)))
              .getOrDefault("cleanup.policy", "")
              .contains("delete")) {
        throw e;
      }
      throw new ClientException(
          "%s is a compacted topic, and records can only be deleted while cleanup.policy includes delete"
              .formatted(topic),
          e);
    }
  }

  public static void delete(Cluster cluster, String topic) {
    new TopicAdmin(cluster).delete(List.of(topic));
  }
}
