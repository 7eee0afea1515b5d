package io.barnabas.simulator.cluster;

import io.barnabas.simulated.DiskCaps;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Watch;
import java.util.Map;

/** Starts combined nodes with the product's default settings, and without faults. */
public final class DefaultCluster {
  private static final long START_NS = 60_000_000_000L;

  private final SimulatedCluster cluster;

  private DefaultCluster(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns when all nodes are ready. */
  public static DefaultCluster start(SimulatedWorld world, int nodes, int shards, DiskCaps caps) {
    Watch watch = new Watch();
    Map<String, String> settings = ClusterShape.productDefaults();
    settings.put("num.worker.threads", Integer.toString(shards));
    ClusterShape shape = new ClusterShape(nodes, nodes, true, true, nodes / 2 + 1);
    SimulatedCluster cluster = new SimulatedCluster(world, watch, shape, Flaws.NONE, settings);
    cluster.nodes().forEach(node -> node.volume().cap(caps));
    cluster.nodes().forEach(ClusterNode::start);
    new Patience(world, watch, START_NS)
        .require(
            () -> cluster.nodes().stream().allMatch(ClusterNode::isReady), "A node does not start");
    return new DefaultCluster(cluster);
  }

  public Guest.Venue venue() {
    return cluster.venue();
  }

  /** Restarts a node without the folder of one partition. */
  public void wipe(int nodeId, String partition) {
    ClusterNode node =
        cluster.nodes().stream().filter(it -> it.id() == nodeId).findAny().orElseThrow();
    node.restartInOrder(
        () -> {
          DiskCopy rest = DiskCopy.of(node.volume(), ClusterNode.ROOT);
          rest.files().keySet().removeIf(file -> file.toString().contains("/" + partition + "/"));
          rest.restoreTo(node.volume());
        });
  }
}
