package io.barnabas.cli.reassign;

import static io.barnabas.cli.Patience.patiently;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigChange;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.admin.PartitionMove;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Limits how fast moving partitions are copied, by configs of brokers and topics (KIP-73). */
public final class Throttles {
  private static final String LEADERS = "leader.replication.throttled.replicas";
  private static final String FOLLOWERS = "follower.replication.throttled.replicas";
  private static final String LEADER_RATE = "leader.replication.throttled.rate";
  private static final String FOLLOWER_RATE = "follower.replication.throttled.rate";
  private static final String DIRECTORY_RATE = "replica.alter.log.dirs.io.max.bytes.per.second";

  private final Cluster cluster;
  private final ConfigAdmin configs;

  public Throttles(Cluster cluster) {
    this.cluster = cluster;
    this.configs = new ConfigAdmin(cluster);
  }

  /** The throttled replicas of one topic: who sends, and who gets. */
  private record Sides(SortedSet<String> leaders, SortedSet<String> followers) {
    Sides() {
      this(new TreeSet<>(), new TreeSet<>());
    }
  }

  /** Limits what all brokers that take part send and get, in bytes a second. */
  public void limit(Map<TopicPartition, PartitionMove> moves, long bytesPerSecond) {
    Map<String, Sides> topics = new TreeMap<>();
    SortedSet<Integer> brokers = new TreeSet<>();
    moves.forEach(
        (partition, move) -> {
          Sides sides = topics.computeIfAbsent(partition.topic(), _ -> new Sides());
          for (int broker : move.replicas()) {
            SortedSet<String> side =
                move.adding().contains(broker) ? sides.followers() : sides.leaders();
            side.add(partition.partition() + ":" + broker);
            brokers.add(broker);
          }
        });
    topics.forEach(
        (topic, sides) ->
            configs.alter(
                ConfigResource.topic(topic),
                List.of(
                    ConfigChange.set(LEADERS, String.join(",", sides.leaders())),
                    ConfigChange.set(FOLLOWERS, String.join(",", sides.followers())))));
    brokers.retainAll(cluster.view().nodes().keySet());
    String rate = Long.toString(bytesPerSecond);
    for (int broker : brokers) {
      configs.alter(
          ConfigResource.broker(broker),
          List.of(ConfigChange.set(LEADER_RATE, rate), ConfigChange.set(FOLLOWER_RATE, rate)));
    }
  }

  /** Those of which their topic names a replica as throttled. */
  Set<TopicPartition> limited(Collection<TopicPartition> partitions) {
    if (partitions.isEmpty()) {
      return Set.of();
    }
    var topics =
        configs.describeTopics(partitions.stream().map(TopicPartition::topic).distinct().toList());
    return partitions.stream()
        .filter(
            partition ->
                topics.getOrDefault(partition.topic(), List.of()).stream()
                    .filter(it -> it.name().equals(LEADERS) || it.name().equals(FOLLOWERS))
                    .flatMap(it -> Stream.of(Objects.toString(it.value(), "").split(",")))
                    .map(String::strip)
                    .anyMatch(it -> it.equals("*") || it.startsWith(partition.partition() + ":")))
        .collect(Collectors.toSet());
  }

  /** Limits copies between log directories. */
  void limitDirectories(Collection<Integer> brokers, long bytesPerSecond) {
    for (int broker : new TreeSet<>(brokers)) {
      configs.alter(
          ConfigResource.broker(broker),
          List.of(ConfigChange.set(DIRECTORY_RATE, Long.toString(bytesPerSecond))));
    }
  }

  /** Lifts what {@link #limit} has set, on the brokers that are in service. */
  public void lift(Collection<TopicPartition> partitions) {
    patiently(
        cluster,
        () -> {
          Set<String> existing = cluster.describeAllTopics().topics().keySet();
          clearTopics(
              partitions.stream()
                  .map(TopicPartition::topic)
                  .distinct()
                  .filter(existing::contains)
                  .toList());
          clearBrokers(cluster.view().nodes().keySet());
          return true;
        });
  }

  void clearBrokers(Collection<Integer> brokers) {
    for (int broker : brokers) {
      configs.alter(
          ConfigResource.broker(broker),
          List.of(
              ConfigChange.delete(LEADER_RATE),
              ConfigChange.delete(FOLLOWER_RATE),
              ConfigChange.delete(DIRECTORY_RATE)));
    }
  }

  void clearTopics(Collection<String> topics) {
    for (String topic : topics) {
      configs.alter(
          ConfigResource.topic(topic),
          List.of(ConfigChange.delete(LEADERS), ConfigChange.delete(FOLLOWERS)));
    }
  }
}
