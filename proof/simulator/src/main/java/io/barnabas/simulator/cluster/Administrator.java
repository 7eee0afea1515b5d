package io.barnabas.simulator.cluster;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.quorum.MetadataHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Moves partitions between brokers, thinks better of it, has leaders elected, and makes and deletes
 * topics. What is refused or lost on the way is no concern of its.
 */
final class Administrator {
  private static final int MAX_PAUSE_NS = 500_000_000;
  private static final int MAX_REPLICAS = 3;
  private static final String SHORT_LIVED = "short-lived";

  private final ClusterClients clients;
  private final List<SimulatedPartition> partitions;
  private final int brokers;
  private final int minReplicas;
  private final MetadataHistory history;
  private final SeededRandomness chance;
  private final ClusterClients.Connections connections;
  private int lastingTopics;
  private boolean over;

  Administrator(
      ClusterClients clients, List<SimulatedPartition> partitions, SimulatedCluster cluster) {
    this.clients = clients;
    this.partitions = partitions;
    brokers = cluster.shape().brokers();
    minReplicas = cluster.shape().minInSync();
    history = cluster.history();
    chance = clients.newChance();
    connections = clients.newConnections();
  }

  void start() {
    clients.later(
        chance.nextInt(MAX_PAUSE_NS),
        () -> {
          if (!over) {
            act();
            start();
          }
        });
  }

  /** Wants nothing more; what it began goes on. */
  void end() {
    over = true;
  }

  private void act() {
    SimulatedPartition partition = partitions.get(chance.nextInt(partitions.size()));
    switch (chance.nextInt(7)) {
      case 0, 1, 2 -> ask(1, reassign(partition, someBrokers()));
      // A move that is taken back may leave records on one disk.
      case 3 -> ask(1, reassign(partition, minReplicas > 1 ? someBrokers() : null));
      case 4 -> ask(2, new ElectLeadersRequest().topicPartitions(null));
      case 5 -> makeForGood("lasting-" + lastingTopics++);
      default -> makeOrDelete();
    }
  }

  private List<Integer> someBrokers() {
    List<Integer> rest = new ArrayList<>(IntStream.rangeClosed(1, brokers).boxed().toList());
    List<Integer> chosen = new ArrayList<>();
    int count = minReplicas + chance.nextInt(MAX_REPLICAS - minReplicas + 1);
    while (chosen.size() < count) {
      chosen.add(rest.remove(/* index */ chance.nextInt(rest.size())));
    }
    return chosen;
  }

  static AlterPartitionReassignmentsRequest reassign(
      SimulatedPartition partition, @Nullable List<Integer> replicas) {
    return new AlterPartitionReassignmentsRequest()
        .topics(
            List.of(
                new ReassignableTopic()
                    .name(partition.topic())
                    .partitions(
                        List.of(
                            new ReassignablePartition()
                                .partitionIndex(partition.index())
                                .replicas(replicas)))));
  }

  private void makeForGood(String name) {
    CreatableTopic topic =
        new CreatableTopic().name(name).numPartitions(1).replicationFactor((short) 1);
    connections
        .to(1 + chance.nextInt(brokers))
        .ask(
            7,
            new CreateTopicsRequest().topics(List.of(topic)),
            CreateTopicsResponse.class,
            answer -> {
              if (answer.topics().getFirst().errorCode() == ErrorCode.NONE.code()) {
                history.onAcknowledged(name);
              }
            },
            () -> {});
  }

  private void makeOrDelete() {
    if (chance.nextInt(2) == 0) {
      ask(5, new DeleteTopicsRequest().topicNames(List.of(SHORT_LIVED)));
    } else {
      CreatableTopic topic =
          new CreatableTopic()
              .name(SHORT_LIVED)
              .numPartitions(2)
              .replicationFactor((short) Math.min(2, brokers));
      ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    }
  }

  private void ask(int version, Message request) {
    connections
        .to(1 + chance.nextInt(brokers))
        .ask(version, request, Message.class, _ -> {}, () -> {});
  }
}
