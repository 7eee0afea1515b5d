package io.barnabas.metadata.session;

import static io.barnabas.environment.task.Stages.outcome;

import io.barnabas.environment.Internal;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Backoff;
import io.barnabas.environment.task.Task;
import io.barnabas.environment.task.Tasks;
import io.barnabas.metadata.config.BalancerConfig;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.controller.EffectiveConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.ElectLeadersRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives new brokers their share and empties draining ones, by the steps of {@link BalancerPlan}. It
 * sets no throttle: brokers limit replicas that arrive by themselves. To be used on the
 * controller's shard.
 */
@Internal
public final class Balancer {
  private static final Logger log = LoggerFactory.getLogger(Balancer.class);

  private static final long BUSY_PAUSE_MS = 100;

  /** A step reads all partitions on the controller's shard, so the pause grows with them. */
  private static final int PARTITIONS_PER_PAUSE_MS = 10;

  private final Tasks tasks;
  private final Task steps;
  private final Controller controller;
  private final BrokerConfig statics;
  private final Supplier<CompletionStage<Disks>> disks;
  private BalancerConfig config;
  private String lastObstacle = "";

  /** A partition of a topic. */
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
    this.controller = controller;
    this.statics = statics;
    this.disks = disks;
    this.config = statics.replication().balancer();
  }

  /**
   * To be called before the controller opens. Works while it is enabled and the controller leads.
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
    return step(Optional.empty())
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
  private CompletionStage<Boolean> step(Optional<Disks> measured) {
    if (tasks.isClosed() || !config.isEnabled() || !controller.isLeading()) {
      return CompletableFuture.completedStage(false);
    }
    // An operator's reassignment that is not yet committed would be overwritten.
    return controller.isIdle()
        ? take(BalancerPlan.next(controller.image(), config.maxMoves()), measured)
        : CompletableFuture.completedStage(true);
  }

  private CompletionStage<Boolean> take(BalancerPlan.Step step, Optional<Disks> measured) {
    return switch (step) {
      case BalancerPlan.Rest _ -> CompletableFuture.completedStage(false);
      case BalancerPlan.AwaitMoves _ -> CompletableFuture.completedStage(true);
      case BalancerPlan.Blocked it -> {
        report(it.reason());
        yield CompletableFuture.completedStage(false);
      }
      case BalancerPlan.Measure it ->
          measured.isPresent()
              ? take(it.then().apply(measured.get()), measured)
              : disks.get().thenApply(Optional::of).thenCompose(this::step);
      case BalancerPlan.Reassign it ->
          reassign(
              it.moves().stream()
                  .map(
                      move ->
                          wish(
                              move.partition().topic(),
                              move.partition().partition(),
                              move.replicas()))
                  .toList());
      case BalancerPlan.Cancel it ->
          reassign(
              it.partitions().stream()
                  .map(name -> wish(name.topic(), name.partition(), null))
                  .toList());
      case BalancerPlan.Remember it -> elect(it.elections()).thenCompose(_ -> remember(it.known()));
    };
  }

  private static ReassignableTopic wish(
      String topic, int partition, @Nullable List<Integer> replicas) {
    return new ReassignableTopic()
        .name(topic)
        .partitions(
            List.of(new ReassignablePartition().partitionIndex(partition).replicas(replicas)));
  }

  private CompletionStage<Boolean> reassign(List<ReassignableTopic> wishes) {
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
