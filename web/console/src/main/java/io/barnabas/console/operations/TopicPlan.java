package io.barnabas.console.operations;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ReassignmentAdmin;
import io.barnabas.client.metadata.Node;
import io.barnabas.console.cluster.ClusterReading;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.PartitionState;
import io.barnabas.console.cluster.Racks;
import io.barnabas.console.cluster.TopicState;
import io.barnabas.console.web.BadRequestException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The reassignments that change a topic's replication factor or brokers.
 *
 * @param moves one entry for each partition that changes
 * @param copiedBytes how much the new replicas have to fetch
 */
record TopicPlan(String topic, List<Move> moves, long copiedBytes, int minIsr) {
  /**
   * @param brokers the brokers to spread the topic evenly over; null leaves existing replicas in
   *     place
   * @param apply false for a preview
   */
  record Wish(int replicationFactor, @Nullable List<Integer> brokers, boolean apply) {}

  record Move(int partition, List<Integer> from, List<Integer> to) {}

  static TopicPlan of(Cluster cluster, String name, Wish wish) {
    ClusterState state = ClusterReading.of(cluster, name);
    TopicState topic = state.topics().get(name);
    if (topic == null) {
      throw new BadRequestException("there is no topic " + name);
    }
    if (new ReassignmentAdmin(cluster)
        .ongoing().keySet().stream().anyMatch(it -> it.topic().equals(name))) {
      throw new BadRequestException(
          name + " is being reassigned already. Wait for that, or cancel it");
    }
    if (topic.withoutLeader() > 0) {
      throw new BadRequestException(
          name + " has offline partitions. Start the brokers that have their replicas first");
    }
    Racks racks = new Racks(cluster);
    Set<Integer> usable = new TreeSet<>(state.brokers().stream().map(Node::id).toList());
    usable.removeAll(racks.draining());
    ReplicaChoice choice =
        new ReplicaChoice(targets(usable, wish), racks.goal(), wish.replicationFactor());
    List<List<Integer>> chosen =
        wish.brokers() == null
            ? choice.resize(topic.partitions())
            : choice.move(topic.partitions());
    List<Move> moves = new ArrayList<>();
    long bytes = 0;
    for (PartitionState it : topic.partitions()) {
      List<Integer> to = chosen.get(it.partition());
      if (!to.equals(it.replicas())) {
        moves.add(new Move(it.partition(), it.replicas(), to));
        bytes +=
            Math.max(0, it.bytes()) * to.stream().filter(id -> !it.replicas().contains(id)).count();
      }
    }
    return new TopicPlan(
        name,
        moves,
        bytes,
        new ConfigAdmin(cluster).minIsrByTopic(List.of(name)).getOrDefault(name, 1));
  }

  private static List<Integer> targets(Set<Integer> usable, Wish wish) {
    List<Integer> targets =
        wish.brokers() == null ? List.copyOf(usable) : wish.brokers().stream().distinct().toList();
    for (Integer broker : targets) {
      if (broker == null || !usable.contains(broker)) {
        throw new BadRequestException(
            "broker %s is unknown, offline or drained. Choose among %s".formatted(broker, usable));
      }
    }
    if (wish.replicationFactor() < 1 || wish.replicationFactor() > targets.size()) {
      throw new BadRequestException(
          "the replication factor must be from 1 to %d, because the available brokers are %s"
              .formatted(targets.size(), targets));
    }
    return targets;
  }

  void start(Cluster cluster) {
    Map<TopicPartition, List<Integer>> replicas = new HashMap<>();
    moves.forEach(it -> replicas.put(new TopicPartition(topic, it.partition()), it.to()));
    var refused = new ReassignmentAdmin(cluster).begin(replicas);
    if (!refused.isEmpty()) {
      ClientException first = refused.firstEntry().getValue();
      throw new ClientException(
          "%d of %d reassignments were started. %s was refused: %s"
              .formatted(
                  moves.size() - refused.size(),
                  moves.size(),
                  refused.firstKey(),
                  first.getMessage()),
          first);
    }
  }
}
