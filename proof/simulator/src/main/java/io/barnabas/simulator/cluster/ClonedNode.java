package io.barnabas.simulator.cluster;

import io.barnabas.simulator.Violation;
import java.util.List;

/**
 * Starts a second process with a live broker's id, on an empty disk or a copy of the broker's disk.
 * The clone keeps trying to register across a controller failover. Voters are not cloned, because
 * Raft requires unique ids.
 */
final class ClonedNode implements Accident {
  @Override
  public void happen(Scene scene) {
    SimulatedCluster cluster = scene.cluster();
    List<ClusterNode> brokers =
        cluster.brokers().stream().filter(it -> !cluster.shape().isController(it.id())).toList();
    if (brokers.isEmpty()) {
      return;
    }
    ClusterNode original = scene.chance().oneOf(brokers);
    ClusterNode clone = cluster.twinOf(original);
    if (scene.chance().chance(500)) {
      DiskCopy.of(original.volume(), ClusterNode.ROOT).restoreTo(clone.volume());
    }
    clone.start();
    scene.pass(200, 1_000);
    scene.restartActiveController();
    scene.pass(1_000, 2_000);
    if (clone.isReady()) {
      throw new Violation("A clone has taken the place of " + original);
    }
    clone.scrap();
  }
}
