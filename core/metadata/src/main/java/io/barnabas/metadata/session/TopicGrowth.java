package io.barnabas.metadata.session;

import io.barnabas.environment.Stages;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.controller.ImageListener;
import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.DefaultReplication;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.placement.RackGoal;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds replicas to topics that were created while the cluster had too few brokers: the
 * coordinators' topics, and those with {@link DefaultReplication}. An operator's reassignment to
 * fewer replicas is not undone. To be used on the controller's shard.
 */
public final class TopicGrowth implements ImageListener {
  private static final Logger log = LoggerFactory.getLogger(TopicGrowth.class);
  private static final String MIN_ISR = "min.insync.replicas";

  private final Controller controller;
  private final int defaultReplicas;
  private final Map<String, Integer> replicasByTopic;
  private final Map<String, Integer> minIsrByTopic;
  private final Set<String> warnedOf = new HashSet<>();

  /** By topic, the brokers that were registered when its growth was cancelled or undone. */
  private final Map<String, Set<Integer>> declined = new HashMap<>();

  private boolean wasLeading;

  /** Wishes from an image that lacks the previous ones could take replicas away again. */
  private boolean isSubmitting;

  private boolean hasMissedChange;

  /**
   * @param defaultReplicas the replication factor of the topics with {@link DefaultReplication}
   * @param minIsrByTopic the {@code min.insync.replicas} of topics that were created with less for
   *     lack of brokers
   */
  public TopicGrowth(
      Controller controller,
      int defaultReplicas,
      Map<String, Integer> replicasByTopic,
      Map<String, Integer> minIsrByTopic) {
    this.controller = controller;
    this.defaultReplicas = defaultReplicas;
    this.replicasByTopic = Map.copyOf(replicasByTopic);
    this.minIsrByTopic = Map.copyOf(minIsrByTopic);
  }

  @Override
  public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
    delta.topics().deleted().forEach(it -> declined.remove(it.name()));
    List<TopicImage> changed =
        delta.topics().changed().stream()
            .flatMap(it -> Stream.ofNullable(after.topics().find(it.id())))
            .toList();
    changed.forEach(it -> noteShrinking(before.topics().find(it.id()), it, after));
    boolean hasNewBrokers =
        !delta.brokers().changed().isEmpty() || !Drains.of(before).equals(Drains.of(after));
    if (hasNewBrokers) {
      declined.values().forEach(it -> it.retainAll(after.brokers().keySet()));
    }
    if (controller.isLeading() && after.brokers().size() > 1) {
      // A partition that was moving when the last broker came is free once it has changed.
      grow(after, hasNewBrokers || !wasLeading ? after.topics().all() : changed);
    }
    wasLeading = controller.isLeading();
  }

  /** The replication factor that a topic grows to; 0 if it does not grow. */
  private int wantedBy(String topic, ClusterImage image) {
    return replicasByTopic.getOrDefault(
        topic, DefaultReplication.isMarked(image, topic) ? defaultReplicas : 0);
  }

  private void noteShrinking(@Nullable TopicImage was, TopicImage now, ClusterImage image) {
    int wanted = wantedBy(now.name(), image);
    if (was != null
        && wanted > 0
        && IntStream.range(0, Math.min(was.partitions().size(), now.partitions().size()))
            .anyMatch(it -> goalOf(now, it) < Math.min(wanted, goalOf(was, it)))
        && declined
            .computeIfAbsent(now.name(), _ -> new HashSet<>())
            .addAll(image.brokers().keySet())) {
      log.warn(
          "{} was reassigned to fewer than {} replicas. It grows again when a broker joins or this controller restarts, unless you lower its replication factor in the controllers' settings",
          now.name(),
          wanted);
    }
  }

  private static int goalOf(TopicImage topic, int partition) {
    return ReplicaPlan.of(topic.partitions().get(partition)).goal().size();
  }

  private void grow(ClusterImage image, Collection<TopicImage> topics) {
    List<TopicImage> growing =
        topics.stream()
            .filter(it -> wantedBy(it.name(), image) > 0)
            .sorted(Comparator.comparing(TopicImage::name)) // the order of commands must repeat
            .toList();
    if (growing.isEmpty() || isSubmitting) {
      hasMissedChange |= !growing.isEmpty();
      return;
    }
    Drains drains = Drains.of(image);
    List<Integer> receivers = drains.receivers(image);
    RackGoal racks =
        new RackGoal(
            image.brokers().values().stream().map(it -> new Place(it.id(), it.rack())).toList(),
            drains.brokers());
    List<ReassignableTopic> wishes = new ArrayList<>();
    for (TopicImage topic : growing) {
      int wanted = wantedBy(topic.name(), image);
      List<Integer> brokers = new ArrayList<>(receivers);
      brokers.removeAll(declined.getOrDefault(topic.name(), Set.of()));
      List<ReassignablePartition> small = small(topic, brokers, wanted, racks);
      if (!small.isEmpty()) {
        wishes.add(new ReassignableTopic().name(topic.name()).partitions(small));
      }
      reviewMinIsr(image, topic, small, wanted);
    }
    if (!wishes.isEmpty()) {
      submit(wishes);
    }
  }

  /** What fails is tried again when a broker comes or goes, or the topic changes. */
  private void submit(List<ReassignableTopic> wishes) {
    isSubmitting = true;
    hasMissedChange = false;
    Stages.runAfter(
        controller.submit(
            new Command.AlterReassignments(
                new AlterPartitionReassignmentsRequest().topics(wishes))),
        () -> {
          isSubmitting = false;
          if (hasMissedChange && controller.isLeading()) {
            grow(controller.image(), controller.image().topics().all());
          }
        });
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

  /** The new replicas of neighbouring partitions, and of different topics, are spread out. */
  private static List<ReassignablePartition> small(
      TopicImage topic, List<Integer> brokers, int wanted, RackGoal racks) {
    List<ReassignablePartition> wishes = new ArrayList<>();
    for (int number = 0; number < topic.partitions().size(); number++) {
      ReplicaPlan plan = ReplicaPlan.of(topic.partitions().get(number));
      if (plan.replicas().size() >= wanted || plan.isUnderWay()) {
        continue;
      }
      List<Integer> candidates = new ArrayList<>(brokers);
      candidates.removeAll(plan.replicas());
      Collections.rotate(candidates, -number - (topic.name().hashCode() & 0xffff));
      List<Integer> replicas = new ArrayList<>(plan.replicas());
      while (replicas.size() < wanted && !candidates.isEmpty()) {
        Integer best =
            Collections.min(
                candidates,
                Comparator.comparingInt(
                    it -> racks.lacking(Stream.concat(replicas.stream(), Stream.of(it)).toList())));
        candidates.remove(/* element */ best);
        replicas.add(best);
      }
      if (replicas.size() > plan.replicas().size()) {
        wishes.add(new ReassignablePartition().partitionIndex(number).replicas(replicas));
      }
    }
    return wishes;
  }
}
