package io.barnabas.simulator.cluster;

import io.barnabas.environment.simulated.SimulatedNetwork;
import io.barnabas.simulator.cluster.Accident.Scene;
import java.util.List;

/** The accidents that need no state. They last longer than the {@link Troubles} of their kind. */
final class Accidents {
  private static final int HOUR_MS = 3_600_000;

  private Accidents() {}

  /** The simulated election timeout is a fifth of the default, so this stands for up to 500 ms. */
  static void slowSyncs(Scene scene) {
    long syncNs = (20 + scene.chance().nextInt(80)) * 1_000_000L;
    boolean hitsAll = scene.chance().chance(500);
    for (ClusterNode node : scene.cluster().nodes()) {
      if (hitsAll || scene.chance().chance(500)) {
        node.volume().slowSyncsBy(syncNs);
      }
    }
    scene.pass(0, 1_000);
    scene.restartActiveController();
    long offset = scene.cluster().image().offset();
    scene
        .patience()
        .poll(() -> scene.cluster().image().offset() > offset, () -> "No metadata is committed");
  }

  /** One node hears nobody, or nobody hears it. Clients still reach it. */
  static void oneWayPartition(Scene scene) {
    SimulatedNetwork network = scene.world().network();
    List<ClusterNode> nodes = scene.cluster().nodes();
    ClusterNode node =
        scene.chance().chance(500)
            ? scene.quorum().activeController()
            : scene.chance().oneOf(nodes);
    boolean isDeaf = scene.chance().chance(500);
    for (ClusterNode other : nodes) {
      if (other != node) {
        (isDeaf
                ? network.link(other.volume(), node.volume())
                : network.link(node.volume(), other.volume()))
            .cut();
      }
    }
    scene.pass(1_000, 3_000);
  }

  /** One wall clock is wrong by up to an hour, and is then corrected. */
  static void clockJump(Scene scene) {
    ClusterNode node = scene.chance().oneOf(scene.cluster().nodes());
    int byMs = scene.chance().nextInt(2 * HOUR_MS) - HOUR_MS;
    node.jumpClock(byMs);
    scene.pass(500, 1_500);
    node.jumpClock(-byMs);
    scene.pass(0, 500);
  }

  /** A broker's restart gives the controller something to write. */
  static void fullControllerDisk(Scene scene) {
    ClusterNode active = scene.quorum().activeController();
    active.fillDisk(scene.chance().chance(500) ? 0 : scene.chance().nextInt(2_000));
    ClusterNode restarted = scene.chance().oneOf(scene.cluster().brokers());
    restarted.end(false);
    scene.pass(0, 500);
    restarted.start();
    scene.pass(500, 1_500);
    if (scene.chance().chance(500)) {
      active.end(scene.chance().chance(500));
      active.start();
      scene.pass(200, 1_000);
    }
  }
}
