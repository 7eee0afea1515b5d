package io.barnabas.metadata.session;

import io.barnabas.environment.Stages;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.controller.ImageListener;
import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the coordinators' topics the replicas they should have, as soon as there are brokers for
 * them: they may have been made when there was one. An operator's reassignment to fewer replicas is
 * not undone. To be used on the controller's shard.
 */
public final class TopicGrowth implements ImageListener {
  private static final Logger log = LoggerFactory.getLogger(TopicGrowth.class);
  private static final String MIN_ISR = "min.insync.replicas";

  private final Controller controller;
  private final Map<String, Integer> replicasByTopic;
  private final Map<String, Integer> minIsrByTopic;
  private final Set<String> warnedOf = new HashSet<>();

  /** By topic, the brokers that were registered when it was reassigned to fewer replicas. */
  private final Map<String, Set<Integer>> declined = new HashMap<>();

  /**
   * @param minIsrByTopic the {@code min.insync.replicas} of topics that were created with less for
   *     lack of brokers
   */
  public TopicGrowth(
      Controller controller,
      Map<String, Integer> replicasByTopic,
      Map<String, Integer> minIsrByTopic) {
    this.minIsrByTopic = Map.copyOf(minIsrByTopic);
    this.controller = controller;
    this.replicasByTopic = new TreeMap<>(replicasByTopic); // the order of commands must repeat
  }

  @Override
  public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
    replicasByTopic.forEach((name, wanted) -> noteShrinking(name, wanted, before, after));
    if (!delta.brokers().changed().isEmpty()
        || hasChanged(before, after)
        || !Drains.of(before).equals(Drains.of(after))) {
      grow(after);
    }
  }

  private void noteShrinking(String name, int wanted, ClusterImage before, ClusterImage after) {
    TopicImage was = before.topics().find(name);
    TopicImage now = after.topics().find(name);
    Set<Integer> brokers = declined.computeIfAbsent(name, _ -> new HashSet<>());
    brokers.retainAll(after.brokers().keySet());
    if (was != null
        && now != null
        && IntStream.range(0, Math.min(was.partitions().size(), now.partitions().size()))
            .anyMatch(it -> goalOf(now, it) < Math.min(wanted, goalOf(was, it)))
        && brokers.addAll(after.brokers().keySet())) {
      log.warn(
          "{} was reassigned to fewer than {} replicas. It grows again when a broker joins or this controller restarts, unless you lower its replication factor in the controllers' settings",
          name,
          wanted);
    }
  }

  private static int goalOf(TopicImage topic, int partition) {
    return ReplicaPlan.of(topic.partitions().get(partition)).goal().size();
  }

  /** A partition that was moving when the last broker came is free now. */
  private boolean hasChanged(ClusterImage before, ClusterImage after) {
    return replicasByTopic.keySet().stream()
        .anyMatch(name -> !Objects.equals(before.topics().find(name), after.topics().find(name)));
  }

  private void grow(ClusterImage image) {
    List<Integer> receivers = Drains.of(image).receivers(image);
    List<ReassignableTopic> wishes = new ArrayList<>();
    replicasByTopic.forEach(
        (name, wanted) -> {
          TopicImage topic = image.topics().find(name);
          List<Integer> brokers = new ArrayList<>(receivers);
          brokers.removeAll(declined.getOrDefault(name, Set.of()));
          List<ReassignablePartition> small =
              topic == null ? List.of() : small(topic, brokers, wanted);
          if (!small.isEmpty()) {
            wishes.add(new ReassignableTopic().name(name).partitions(small));
          }
          if (topic != null && controller.isLeading()) {
            reviewMinIsr(image, topic, small, wanted);
          }
        });
    if (!wishes.isEmpty()) {
      // What fails is tried again when a broker comes or goes, or the topic changes.
      Stages.watch(
          controller.submit(
              new Command.AlterReassignments(
                  new AlterPartitionReassignmentsRequest().topics(wishes))));
    }
  }

  /**
   * Raises the minimum in the same commit as the reassignment that gives a replica to spare, or the
   * last one. On a topic that does not grow, a lower one may be the operator's choice.
   */
  private void reviewMinIsr(
      ClusterImage image,
      TopicImage topic,
      List<ReassignablePartition> growing,
      int wantedReplicas) {
    int wanted = Math.min(wantedReplicas, minIsrByTopic.getOrDefault(topic.name(), 0));
    String current = image.configs(ConfigResource.ofTopic(topic.name())).get(MIN_ISR);
    if (current == null || Integer.parseInt(current.trim()) >= wanted) {
      return;
    }
    int enough = Math.min(wanted + 1, wantedReplicas);
    if (growing.stream().anyMatch(it -> Objects.requireNonNull(it.replicas()).size() >= enough)) {
      setMinIsr(topic.name(), wanted);
    } else if (topic.partitions().getFirst().replicas().size() >= enough
        && warnedOf.add(topic.name())) {
      log.warn(
          "{} has {}={} where {} is configured: raise it with bin/kafka-configs.sh, or the loss of one disk can lose transactions",
          topic.name(),
          MIN_ISR,
          current,
          wanted);
    }
  }

  private void setMinIsr(String topic, int minIsr) {
    var resource =
        new IncrementalAlterConfigsRequest.AlterConfigsResource()
            .resourceType(ConfigResource.Type.TOPIC.id())
            .resourceName(topic)
            .configs(
                List.of(
                    new IncrementalAlterConfigsRequest.AlterableConfig()
                        .name(MIN_ISR)
                        .value(Integer.toString(minIsr))));
    Stages.watch(
        controller.submitUnreviewed(
            new Command.IncrementalAlterConfigs(
                new IncrementalAlterConfigsRequest().resources(List.of(resource)))));
  }

  /** The new replicas of neighbouring partitions begin with different brokers. */
  private static List<ReassignablePartition> small(
      TopicImage topic, List<Integer> brokers, int wanted) {
    List<ReassignablePartition> wishes = new ArrayList<>();
    for (int number = 0; number < topic.partitions().size(); number++) {
      List<Integer> replicas = new ArrayList<>(topic.partitions().get(number).replicas());
      int before = replicas.size();
      for (int i = 0; i < brokers.size() && replicas.size() < wanted; i++) {
        Integer candidate = brokers.get((number + i) % brokers.size());
        if (!replicas.contains(candidate)) {
          replicas.add(candidate);
        }
      }
      boolean isMoving = ReplicaPlan.of(topic.partitions().get(number)).isUnderWay();
      if (replicas.size() > before && !isMoving) {
        wishes.add(new ReassignablePartition().partitionIndex(number).replicas(replicas));
      }
    }
    return wishes;
  }
}
