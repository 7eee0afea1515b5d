package io.barnabas.benchmarks.endurance;

import io.barnabas.benchmarks.endurance.Deployment.Port;
import io.barnabas.benchmarks.scale.Node;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;

/** Changes to the cluster, which must leave nothing behind. Each method has its own worker. */
final class Churn {
  private static final String PREFIX = "passing-";

  private final Deployment cluster;
  private final List<String> topics;
  private int passingTopics;
  private int moves;
  private int restarts;

  /**
   * @param topics the topics whose partitions are reassigned
   */
  Churn(Deployment cluster, List<String> topics) {
    this.cluster = cluster;
    this.topics = topics;
  }

  /** Replaces the previous round's topic. Every other group is left to expire. */
  void replaceTopicAndGroup() throws Exception {
    Admin admin = cluster.admin();
    admin
        .deleteTopics(
            admin.listTopics().names().get().stream().filter(it -> it.startsWith(PREFIX)).toList())
        .all()
        .get();
    String name = PREFIX + passingTopics++;
    cluster.createTopic(name, Map.of());
    new LibraryClients(cluster).roundTrip(new Ledger(name, 0));
    if (passingTopics % 2 == 0) {
      admin.deleteConsumerGroups(List.of(name)).all().get();
    } else {
      var lasting = Map.of(new TopicPartition(topics.getFirst(), 0), new OffsetAndMetadata(0));
      admin.alterConsumerGroupOffsets(name, lasting).all().get();
    }
  }

  /** Opens a connection to each port, and resets it before the first request. */
  void dropConnections() throws IOException {
    for (int id = 0; id < Deployment.RESTARTED_ID; id++) {
      for (Port port : Port.values()) {
        URI address = URI.create("tcp://" + cluster.address(id, port));
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
          socket.setSoLinger(true, 0);
        }
      }
    }
  }

  /**
   * Removes a replica, adds it back empty, and makes it the leader. Excludes {@link #restart},
   * which would leave too few replicas in sync.
   */
  synchronized void reassign() throws Exception {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    var partition =
        new TopicPartition(topics.get(moves++ % topics.size()), random.nextInt(Ledger.PARTITIONS));
    List<Integer> replicas = new ArrayList<>(List.of(0, 1, 2));
    Collections.rotate(replicas, random.nextInt(Deployment.NODES));
    try {
      assign(partition, replicas.subList(1, Deployment.NODES));
    } finally {
      assign(partition, replicas);
    }
    cluster.admin().electLeaders(ElectionType.PREFERRED, null).partitions().get();
  }

  private void assign(TopicPartition partition, List<Integer> replicas) throws Exception {
    Admin admin = cluster.admin();
    admin
        .alterPartitionReassignments(
            Map.of(partition, Optional.of(new NewPartitionReassignment(replicas))))
        .all()
        .get();
    do {
      Thread.sleep(1_000);
    } while (!admin.listPartitionReassignments().reassignments().get().isEmpty());
  }

  /** Alternates between a crash and a clean shutdown, and waits until all replicas are in sync. */
  synchronized void restart() throws Exception {
    Node node = cluster.node(Deployment.RESTARTED_ID);
    Ledger.require(node.isAlive(), "Node " + Deployment.RESTARTED_ID + " has exited");
    if (restarts++ % 2 == 0) {
      node.crashAndRestart();
    } else {
      node.restart();
    }
    deleteStrays(node);
    do {
      Thread.sleep(1_000);
    } while (cluster.admin().describeTopics(topics).allTopicNames().get().values().stream()
        .flatMap(it -> it.partitions().stream())
        .anyMatch(it -> it.isr().size() < it.replicas().size()));
  }

  /** A node keeps the logs of topics that were deleted while it was down, for the operator. */
  private static void deleteStrays(Node node) throws IOException {
    try (var strays = Files.newDirectoryStream(node.folder().resolve("data"), PREFIX + "*-stray")) {
      strays.forEach(Node::delete);
    }
  }
}
