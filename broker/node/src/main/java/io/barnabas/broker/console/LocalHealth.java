package io.barnabas.broker.console;

import static io.barnabas.broker.member.ClusterMember.MAX_SILENCE_MS;
import static io.barnabas.observability.status.ClusterHealth.NO_CONTROLLER;

import io.barnabas.broker.cluster.ActiveController;
import io.barnabas.broker.cluster.LastResult;
import io.barnabas.broker.health.BrokerMetrics;
import io.barnabas.broker.member.ClusterMember;
import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.ClusterHealth.Quorum;
import io.barnabas.observability.status.PartitionFaults;
import io.barnabas.quorum.QuorumStore;
import io.barnabas.zookeeper.ZooKeeperStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Derives the cluster's health from this node's own state, without waiting for any shard.
 * Thread-safe.
 */
record LocalHealth(
    BrokerConfig config,
    ClusterMember member,
    BrokerMetrics metrics,
    LastResult<PartitionFaults> lastFaults) {
  ClusterHealth read(Set<Integer> unreachable) {
    ClusterImage image = member.image().get();
    SortedSet<Integer> down = new TreeSet<>(unreachable);
    if (!config.cluster().isBroker()) {
      // The console of a dedicated controller has no client with which to probe the brokers.
      down.addAll(metrics.unreachableBrokers());
    }
    image.brokers().values().stream()
        .filter(BrokerRegistration::isFenced)
        .forEach(broker -> down.add(broker.id()));
    int controller = activeController();
    return new ClusterHealth(
        controller == NO_CONTROLLER ? Quorum.LOST : Quorum.AVAILABLE,
        config.cluster().zooKeeper().isPresent(),
        controller,
        List.copyOf(down),
        List.of(),
        lastFaults.of(
            List.of(image.topics(), image.configs(), down), () -> partitions(image, down)));
  }

  private int activeController() {
    if (!(member.controller() instanceof ActiveController active)) {
      return config.nodeId();
    }
    // Check reachability first, because the known quorum leader may be dead.
    if (config.cluster().isBroker() ? member.isControllerSilent() : !metrics.reachesController()) {
      return NO_CONTROLLER;
    }
    if (active.store() instanceof ZooKeeperStore store) {
      return store.probeSilenceMs() > MAX_SILENCE_MS ? NO_CONTROLLER : store.controllerId();
    }
    return ((QuorumStore) active.store()).leaderId();
  }

  private PartitionFaults partitions(ClusterImage image, Set<Integer> down) {
    Map<String, Integer> minIsr = new HashMap<>();
    PartitionFaults.Tally tally =
        new PartitionFaults.Tally(
            down, topic -> minIsr.computeIfAbsent(topic, _ -> minIsr(image, topic)));
    for (TopicImage topic : image.topics().all()) {
      int index = 0;
      for (PartitionImage it : topic.partitions()) {
        int replicas = it.replicaSet().replicationFactor();
        tally.add(topic.name(), index++, it.leader(), replicas, it.isr());
      }
    }
    return tally.faults();
  }

  private int minIsr(ClusterImage image, String topic) {
    int factor = Objects.requireNonNull(image.topics().find(topic)).replicationFactor();
    return EffectiveConfig.ofTopic(config, image, topic).minInSync().of(factor);
  }
}
