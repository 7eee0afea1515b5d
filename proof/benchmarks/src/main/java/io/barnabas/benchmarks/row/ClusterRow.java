package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.row.ReplicatedTopic.Written;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.ThreeNodes;
import io.barnabas.benchmarks.wire.AdminConnection;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Measures three nodes: at rest, and while one of them goes away. */
record ClusterRow() implements Row {
  @Override
  public String name() {
    return "cluster";
  }

  @Override
  public void measure(Session session) throws IOException {
    try (ThreeNodes cluster = ThreeNodes.start(session.contestant(), session.data())) {
      session.record(Metric.CLUSTER_MEMORY, largestAtRestBytes(cluster) / 1e6);

      int plain = (activeController(cluster) + 1) % ThreeNodes.IDS.size();
      session.record(
          Metric.CLUSTER_STOP, outageSeconds(cluster, "stop", plain, BrokerProcess::askToStop));
      cluster.restart(plain);
      session.record(
          Metric.CLUSTER_KILL, outageSeconds(cluster, "kill", plain, BrokerProcess::kill));
      cluster.restart(plain);
      session.record(
          Metric.CLUSTER_KILL_CONTROLLER,
          outageSeconds(
              cluster, "kill-controller", activeController(cluster), BrokerProcess::kill));
    }
  }

  private static long largestAtRestBytes(ThreeNodes cluster) throws IOException {
    MemoryRow.settle();
    long largest = 0;
    for (int id : ThreeNodes.IDS) {
      largest = Math.max(largest, cluster.node(id).figures().residentBytes());
    }
    return largest;
  }

  /** Takes a new topic, so that the node leads its share whatever happened before. */
  private static double outageSeconds(
      ThreeNodes cluster, String name, int node, Consumer<BrokerProcess> end) throws IOException {
    ReplicatedTopic topic = ReplicatedTopic.create(cluster, name);
    List<Written> led = topic.writeToAll().stream().filter(each -> each.leader() == node).toList();
    if (led.isEmpty()) {
      throw new IllegalStateException("Node " + node + " leads no partition of " + name);
    }
    List<Integer> others = ThreeNodes.IDS.stream().filter(id -> id != node).toList();
    MemoryRow.settle();
    long startNs = System.nanoTime();
    end.accept(cluster.node(node));
    for (Written last : led) {
      topic.requireAfter(last, 0, others);
    }
    return (System.nanoTime() - startNs) / 1e9;
  }

  private static int activeController(ThreeNodes cluster) throws IOException {
    try (AdminConnection admin = AdminConnection.open(cluster.node(0).address())) {
      return admin.activeController();
    }
  }
}
