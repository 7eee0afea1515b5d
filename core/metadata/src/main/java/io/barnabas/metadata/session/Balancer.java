package io.barnabas.metadata.session;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.config.BalancerConfig;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.ElectLeadersRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the steps of {@link BalancerPlan} to fill new brokers, empty draining brokers and repair
 * rack placement. Sets no throttle, because brokers limit incoming replicas themselves. Confined to
 * the controller's shard.
 */
public final class Balancer {
  private static final Logger log = LoggerFactory.getLogger(Balancer.class);

  private static final long BUSY_PAUSE_MS = 100;

  /** A new broker waits for this part of the interval, so a long interval still delays moves. */
  private static final int NEWCOMER_DIVISOR = 50;

  /** A step scans all partitions, so the pause grows with the partition count. */
  private static final int PARTITIONS_PER_PAUSE_MS = 10;

  private final Tasks tasks;
  private final Task steps;
  private final Lane lane;
  private final Controller controller;
  private final BrokerConfig statics;
  private final Supplier<CompletionStage<Disks>> disks;
  private BalancerConfig config;
  private String lastObstacle = "";

  /** The last image in which there was nothing to do. */
  private @Nullable ClusterImage atRest;

  public record PartitionName(String topic, int partition) {
    @Override
    public String toString() {
      return topic + "-" + partition;
    }
  }

  /** The size of each partition and the free space of each broker, as far as they are known. */
  public record Disks(Map<PartitionName, Long> sizeBytes, Map<Integer, Long> roomBytes) {}

  private Balancer(
      Shard shard,
      Controller controller,
      BrokerConfig statics,
      Supplier<CompletionStage<Disks>> disks) {
    this.tasks = new Tasks(shard);
    this.steps = tasks.loop("balancer", new Backoff(1_000, 30_000), this::run);
    this.lane = shard.disk().lane(DiskUse.COMPUTE, 0);
    this.controller = controller;
    this.statics = statics;
    this.disks = disks;
    this.config = statics.replication().balancer();
  }

  /**
   * Must be called before the controller opens. The balancer runs while it is enabled and the
   * controller is active.
   */
  public static Balancer start(
      Shard shard,
      Controller controller,
      BrokerConfig statics,
      Supplier<CompletionStage<Disks>> disks) {
    Balancer balancer = new Balancer(shard, controller, statics, disks);
    controller.addListener((before, after, _) -> balancer.onImage(before, after));
    balancer.steps.runIn(balancer.pauseMs(false));
    return balancer;
  }

  private void onImage(ClusterImage before, ClusterImage after) {
    if (Stream.of(ConfigResource.ALL_BROKERS, ConfigResource.ofBroker(statics.nodeId()))
        .anyMatch(it -> !before.configs(it).equals(after.configs(it)))) {
      config = EffectiveConfig.of(statics, after).replication().balancer();
      steps.runWithin(pauseMs(false));
    }
    if (config.isEnabled() && hasNewcomer(before, after)) {
      steps.runWithin(config.intervalMs() / NEWCOMER_DIVISOR);
    }
  }

  /** Whether a broker that has not had its share has just come into service. */
  private static boolean hasNewcomer(ClusterImage before, ClusterImage after) {
    return after.brokers().values().stream()
        .filter(it -> it.isInService() && !it.equals(before.brokers().get(it.id())))
        .anyMatch(it -> !ClusterState.BALANCED.get(after).contains(it.id()));
  }

  private long pauseMs(boolean isBusy) {
    return !config.isEnabled() ? Task.IDLE : isBusy ? busyPauseMs() : config.intervalMs();
  }

  private long busyPauseMs() {
    return BUSY_PAUSE_MS
        + controller.image().topics().all().stream().mapToLong(it -> it.partitions().size()).sum()
            / PARTITIONS_PER_PAUSE_MS;
  }

  private CompletionStage<Long> run() {
    return step()
        .handle(
            outcome(
                (isBusy, failure) -> {
                  if (failure != null && controller.isLeading()) {
                    report(failure.toString());
                  }
                  return pauseMs(failure == null && isBusy);
                }));
  }

  /** Completes with whether the next step is due soon. */
  @SuppressWarnings("ReferenceEquality") // images share what has not changed
  private CompletionStage<Boolean> step() {
    ClusterImage image = controller.image();
    boolean isAsAtRest =
        atRest != null && atRest.topics() == image.topics() && hasSameBrokers(atRest, image);
    if (!isWorking() || isAsAtRest) {
      return CompletableFuture.completedStage(false);
    }
    atRest = null;
    int maxMoves = config.maxMoves();
    return take(() -> BalancerPlan.next(image, maxMoves), image);
  }

  private boolean isWorking() {
    return !tasks.isClosed() && config.isEnabled() && controller.isLeading();
  }

  private static boolean hasSameBrokers(ClusterImage one, ClusterImage other) {
    return one.brokers().equals(other.brokers())
        && one.state(ConfigResource.ALL_BROKERS).equals(other.state(ConfigResource.ALL_BROKERS));
  }

  /** Plans off the shard, so the cluster may have changed by the time the plan is ready. */
  private CompletionStage<Boolean> take(Supplier<BalancerPlan.Step> planning, ClusterImage image) {
    return lane.submit(_ -> planning.get())
        .thenCompose(
            step ->
                // Act only while the controller is idle, or an operator's uncommitted reassignment
                // could be overwritten.
                isWorking() && controller.isIdle() && hasSameBrokers(image, controller.image())
                    ? take(step, image)
                    : CompletableFuture.completedStage(true));
  }

  private CompletionStage<Boolean> take(BalancerPlan.Step step, ClusterImage image) {
    return switch (step) {
      case BalancerPlan.Rest _ -> {
        atRest = image;
        yield CompletableFuture.completedStage(false);
      }
      case BalancerPlan.AwaitMoves _ -> CompletableFuture.completedStage(true);
      case BalancerPlan.Blocked it -> {
        report(it.reason());
        yield CompletableFuture.completedStage(false);
      }
      case BalancerPlan.Measure it ->
          disks.get().thenCompose(measured -> take(() -> it.then().apply(measured), image));
      case BalancerPlan.Reassign it ->
          reassign(
              image,
              it.moves().stream()
                  .map(
                      move ->
                          wish(
                              move.partition().topic(),
                              move.partition().partition(),
                              move.replicas())));
      case BalancerPlan.Cancel it ->
          reassign(
              image,
              it.partitions().stream().map(name -> wish(name.topic(), name.partition(), null)));
      case BalancerPlan.Remember it -> elect(it.elections()).thenCompose(_ -> remember(it.known()));
    };
  }

  private boolean isUnchangedSince(ClusterImage image, ReassignableTopic wish) {
    TopicImage then = image.topics().find(wish.name());
    TopicImage now = controller.image().topics().find(wish.name());
    int index = wish.partitions().getFirst().partitionIndex();
    return then != null
        && now != null
        && then.id().equals(now.id())
        && then.partitions().get(index).equals(now.partitions().get(index));
  }

  private static ReassignableTopic wish(
      String topic, int partition, @Nullable List<Integer> replicas) {
    return new ReassignableTopic()
        .name(topic)
        .partitions(
            List.of(new ReassignablePartition().partitionIndex(partition).replicas(replicas)));
  }

  private CompletionStage<Boolean> reassign(ClusterImage image, Stream<ReassignableTopic> planned) {
    List<ReassignableTopic> wishes = planned.filter(it -> isUnchangedSince(image, it)).toList();
    if (wishes.isEmpty()) {
      return CompletableFuture.completedStage(true);
    }
    var request = new AlterPartitionReassignmentsRequest().topics(wishes);
    return controller
        .submit(new Command.AlterReassignments(request))
        .thenApply(
            response -> {
              boolean hasBegun = false;
              for (int i = 0; i < wishes.size(); i++) {
                if (isAccepted(
                    response.responses().get(i).partitions().getFirst().errorMessage())) {
                  hasBegun = true;
                  announce(wishes.get(i).name(), wishes.get(i).partitions().getFirst());
                }
              }
              return hasBegun;
            });
  }

  private static void announce(String topic, ReassignablePartition wish) {
    if (wish.replicas() == null) {
      log.warn(
          "Cancelled the reassignment of {}-{}: it needs a draining broker that is down",
          topic,
          wish.partitionIndex());
    } else {
      log.info("Reassigning {}-{} to {}", topic, wish.partitionIndex(), wish.replicas());
    }
  }

  private CompletionStage<?> elect(List<PartitionName> partitions) {
    if (partitions.isEmpty() || statics.cluster().leaderBalanceIntervalMs() <= 0) {
      return CompletableFuture.completedStage(null);
    }
    var named =
        partitions.stream()
            .map(
                it ->
                    new ElectLeadersRequest.TopicPartitions()
                        .topic(it.topic())
                        .partitions(List.of(it.partition())))
            .toList();
    return controller.submit(
        new Command.ElectLeaders(new ElectLeadersRequest().topicPartitions(named)));
  }

  private CompletionStage<Boolean> remember(Set<Integer> known) {
    log.info("Brokers {} have their share of the replicas", known);
    return controller
        .submitUnreviewed(new Command.IncrementalAlterConfigs(ClusterState.BALANCED.request(known)))
        .thenApply(response -> isAccepted(response.responses().getFirst().errorMessage()));
  }

  private boolean isAccepted(@Nullable String error) {
    if (error == null) {
      lastObstacle = "";
    } else {
      report(error);
    }
    return error == null;
  }

  private void report(String obstacle) {
    if (!obstacle.equals(lastObstacle)) {
      lastObstacle = obstacle;
      log.warn("The balancer is waiting: {}", obstacle);
    }
  }

  public void close() {
    tasks.close();
  }
}
