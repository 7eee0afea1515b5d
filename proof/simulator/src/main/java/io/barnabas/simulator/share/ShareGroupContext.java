package io.barnabas.simulator.share;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Routes;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.WireClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;

/** The context shared by the members of the share group. */
final class ShareGroupContext {
  private final String group;
  private final SimulatedWorld world;
  private final Watch watch;
  private final Routes routes;
  private final ClusterKnowledge knowledge;
  private final QueueSettings settings;
  private final List<DeliveryHistory> partitions = new ArrayList<>();
  private boolean isCalm;
  private boolean isRunning = true;

  ShareGroupContext(
      SimulatedWorld world,
      Watch watch,
      Routes routes,
      ClusterKnowledge knowledge,
      String group,
      boolean hasDeadLetters) {
    this.group = group;
    this.world = world;
    this.watch = watch;
    this.routes = routes;
    this.knowledge = knowledge;
    settings = QueueSettings.of(newChance(), hasDeadLetters);
  }

  SeededRandomness newChance() {
    return world.randomness().fork();
  }

  WireClient newClient(IntSupplier route) {
    return new WireClient(world, watch, route);
  }

  String group() {
    return group;
  }

  Routes routes() {
    return routes;
  }

  ClusterKnowledge knowledge() {
    return knowledge;
  }

  QueueSettings settings() {
    return settings;
  }

  List<DeliveryHistory> partitions() {
    return partitions;
  }

  DeliveryHistory partition(Uuid topicId, int index) {
    return partitions.stream()
        .filter(it -> it.topicId().equals(topicId) && it.index() == index)
        .findFirst()
        .orElseThrow();
  }

  PartitionImage latest(DeliveryHistory partition) {
    return imageOf(knowledge.latest().get(), partition);
  }

  /**
   * Returns the latest leader epoch if the broker is the leader and knows that epoch, otherwise
   * {@link Delivery#DEPOSED}.
   */
  int epochAt(int broker, DeliveryHistory partition) {
    PartitionImage latest = latest(partition);
    int epoch = latest.leaderEpoch();
    return latest.leader() == broker
            && knowledge.knows().test(broker, it -> imageOf(it, partition).leaderEpoch() == epoch)
        ? epoch
        : Delivery.DEPOSED;
  }

  private static PartitionImage imageOf(ClusterImage image, DeliveryHistory partition) {
    return Objects.requireNonNull(image.topics().find(partition.topicId()))
        .partitions()
        .get(partition.index());
  }

  long nowNs() {
    return world.nowNs();
  }

  /** Schedules a task, which is skipped if the workload has stopped by then. */
  void later(int delayMs, Runnable task) {
    world.schedule(
        delayMs * 1_000_000L,
        "share member",
        () -> {
          if (isRunning) {
            watch.guard(task);
          }
        });
  }

  boolean isCalm() {
    return isCalm;
  }

  void calm() {
    isCalm = true;
  }

  void stop() {
    isRunning = false;
  }
}
