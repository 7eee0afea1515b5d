package io.barnabas.metadata.controller.node;

import io.barnabas.config.BalancerConfig;
import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The draining brokers, and the controller's checks related to draining. */
public record Drains(Set<Integer> brokers) {
  public static Drains of(ClusterImage image) {
    return new Drains(ClusterState.DRAINING.get(image));
  }

  /** The brokers that may be given replicas now, in the order of their ids. */
  public List<Integer> receivers(ClusterImage image) {
    return image.brokers().values().stream()
        .filter(it -> it.takesNewReplicas() && !brokers.contains(it.id()))
        .map(BrokerRegistration::id)
        .sorted()
        .toList();
  }

  /** The number of brokers that a new topic may use, including those that are down. */
  public int usableBrokers(ClusterImage image) {
    return (int)
        image.brokers().values().stream()
            .filter(it -> !it.isCordoned() && !brokers.contains(it.id()))
            .count();
  }

  /**
   * Rejects new replicas on a draining broker, which may be stopped at any time once it is reported
   * empty.
   */
  public void checkNewReplicas(List<Integer> replicas) {
    for (int broker : replicas) {
      if (brokers.contains(broker)) {
        throw new RefusedException(
            ErrorCode.INVALID_REPLICA_ASSIGNMENT,
            "Broker %d takes no new replicas: it is in %s."
                .formatted(broker, BalancerConfig.DRAIN));
      }
    }
  }

  /** Rejects a cluster-wide config change that starts a drain whose replicas can't all be moved. */
  public static void checkChange(
      ClusterImage image, Map<String, String> wanted, BrokerConfig controller) {
    Drains after = new Drains(ClusterState.DRAINING.read(wanted));
    Set<Integer> added = new TreeSet<>(after.brokers);
    added.removeAll(of(image).brokers);
    if (added.isEmpty()) {
      return;
    }
    if (!controller
        .withDynamic(controller.layers().dynamicBroker(), wanted)
        .replication()
        .balancer()
        .isEnabled()) {
      throw after.refusal("balancer.enable is false");
    }
    List<Integer> receivers = after.receivers(image);
    if (receivers.isEmpty()) {
      throw after.refusal("no other broker takes replicas");
    }
    added.removeAll(image.brokers().keySet());
    for (TopicImage topic : image.topics().all()) {
      for (PartitionImage partition : topic.partitions()) {
        partition.replicas().forEach(added::remove);
        after.checkReplaceable(image, topic.name(), partition, receivers);
      }
    }
    if (!added.isEmpty()) {
      throw after.refusal("the cluster does not know " + added);
    }
  }

  /**
   * Also checks the broker's state, because a partition's only replica remains its leader while the
   * broker is down.
   */
  public static boolean hasLiveLeader(ClusterImage image, PartitionImage partition) {
    BrokerRegistration leader = image.brokers().get(partition.leader());
    return leader != null && leader.isInService();
  }

  private void checkReplaceable(
      ClusterImage image, String topic, PartitionImage partition, List<Integer> receivers) {
    List<Integer> goal = ReplicaPlan.of(partition).goal();
    long leaving = goal.stream().filter(brokers::contains).count();
    if (leaving > 0 && !hasLiveLeader(image, partition)) {
      throw refusal("a partition of " + topic + " has no leader to copy from");
    }
    if (leaving > 0 && leaving > receivers.stream().filter(id -> !goal.contains(id)).count()) {
      throw refusal(
          "%s has %d replicas, and only brokers %s can take them"
              .formatted(topic, goal.size(), receivers));
    }
  }

  private RefusedException refusal(String why) {
    return RefusedException.invalidRequest(
        "Brokers %s can't be drained: %s.".formatted(brokers, why));
  }

  /**
   * Returns the records that remove an unregistered broker from the balancer's lists, so that it
   * counts as new if it returns.
   */
  public static List<Message> forget(ClusterImage image, int broker) {
    List<Message> records = new ArrayList<>();
    for (var key : List.of(ClusterState.DRAINING, ClusterState.BALANCED)) {
      Set<Integer> ids = new TreeSet<>(key.get(image));
      if (ids.remove(broker)) {
        records.add(key.record(ids));
      }
    }
    return records;
  }
}
