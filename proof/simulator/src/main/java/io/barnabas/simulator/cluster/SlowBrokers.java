package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.cluster.Accident.Scene;
import java.util.List;
import java.util.function.Predicate;

/**
 * Accidents in which log directories have slow syncs. The metadata log is unaffected, because the
 * simulated quorum's timeouts are shorter than such a sync.
 */
final class SlowBrokers {
  private static final long MS = 1_000_000;
  private static final long STEP_BACK_NS = 15_000 * MS;

  /** Longer than a broker needs to detect a slow disk, or to retest it. */
  private static final long DWELL_NS = 7_000 * MS;

  private final Scene scene;
  private final Canary canary;
  private final int quorumEpoch;

  private SlowBrokers(Scene scene, List<ClusterNode> replicas) {
    this.scene = scene;
    quorumEpoch = scene.quorum().epoch();
    canary = new Canary(scene, replicas);
    canary.requireWhole();
  }

  /** Slows one broker, which must give up leadership, leave the ISR, and stay out. */
  static void onOneBroker(Scene scene) {
    List<ClusterNode> nodes = scene.threeBrokers();
    int slow = nodes.get(scene.chance().nextInt(2)).id();
    SlowBrokers disks = new SlowBrokers(scene, nodes);
    disks.slowDown(List.of(scene.cluster().broker(slow)), 300 + scene.chance().nextInt(700));
    if (!disks.sees(it -> !it.isr().contains(slow), STEP_BACK_NS)) {
      disks.fail("The slow node %d stays in the ISR".formatted(slow));
    }
    if (disks.sees(it -> it.isr().contains(slow), DWELL_NS)) {
      disks.fail("The slow node %d is back in the ISR".formatted(slow));
    }
    disks.canary.requireWrites("without the slow node");
    disks.finish();
  }

  /** Slows all brokers equally. The leader and ISR must not change, since that would not help. */
  static void onAllBrokers(Scene scene) {
    SlowBrokers disks = new SlowBrokers(scene, scene.threeBrokers());
    PartitionImage before = disks.canary.image();
    disks.slowDown(scene.cluster().brokers(), 210 + scene.chance().nextInt(100));
    if (disks.sees(it -> it.leader() != before.leader() || !ClusterRun.isWhole(it), DWELL_NS)) {
      disks.fail("A replica steps back, though all disks are equally slow");
    }
    disks.finish();
  }

  private void slowDown(List<ClusterNode> nodes, int syncMs) {
    for (ClusterNode node : nodes) {
      scene
          .site()
          .mix()
          .dataDirectories()
          .forEach(it -> node.volume().slowSyncsBy(it, syncMs * MS));
    }
  }

  private boolean sees(Predicate<PartitionImage> state, long withinNs) {
    return scene
        .patience()
        .waitFor(() -> canary.wasReassigned() || state.test(canary.image()), withinNs);
  }

  /**
   * Throws unless the ISR change has another possible cause: the balancer, or a new controller
   * fencing its predecessor's broker.
   */
  private void fail(String what) {
    PartitionImage seen = canary.image();
    if (!canary.wasReassigned()
        && !scene.patience().waitFor(() -> scene.quorum().epoch() > quorumEpoch, 1_000 * MS)) {
      throw new Violation(what + ": " + seen);
    }
  }

  private void finish() {
    slowDown(scene.cluster().brokers(), 0);
    canary.finish();
  }
}
