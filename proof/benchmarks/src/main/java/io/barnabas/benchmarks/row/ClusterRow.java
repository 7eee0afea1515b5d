package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.load.ProduceWorkload;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.row.ReplicatedTopic.Written;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.ThreeNodes;
import io.barnabas.benchmarks.wire.AdminConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Measures three nodes: at rest, under load, and while one of them goes away. */
record ClusterRow() implements Row {
  private static final int BATCH_RECORDS = 160;
  private static final int IN_FLIGHT = 5;

  @Override
  public String name() {
    return "cluster";
  }

  @Override
  public void measure(Session session) throws IOException {
    try (ThreeNodes cluster = ThreeNodes.start(session.contestant(), session.data())) {
      session.record(Metric.CLUSTER_MEMORY, largestAtRestBytes(cluster) / 1e6);
      session.record(
          Metric.CLUSTER_BATCHES, recordsPerSecond(session.of(cluster.node(0)), cluster));
      BrokerProcess.writeBackDirtyPages(session.data());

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

  /** Each partition has one connection to its leader. */
  private double recordsPerSecond(Session session, ThreeNodes cluster) throws IOException {
    ReplicatedTopic topic = ReplicatedTopic.create(cluster, "batches");
    List<Written> before = topic.writeToAll();
    List<ProduceWorkload> workloads = new ArrayList<>();
    try (LoadGenerator generator = session.generator()) {
      for (Written first : before) {
        workloads.add(
            new ProduceWorkload(List.of(topic.frame(first.partition(), BATCH_RECORDS)), 1, false));
        generator.connect(cluster.node(first.leader()).address(), workloads.getLast(), IN_FLIGHT);
      }
      long maxBatches =
          ProduceRow.MAX_BYTES / ThreeNodes.IDS.size() / topic.frame(0, BATCH_RECORDS).batchBytes();
      Session.Measurement window =
          session.measure(name(), generator, () -> ProduceRow.acknowledged(workloads), maxBatches);
      for (Written first : before) {
        requireBetween(
            first,
            topic.write(first.partition(), ThreeNodes.IDS),
            workloads.get(first.partition()).acknowledged() * BATCH_RECORDS);
      }
      return window.perSecond() * BATCH_RECORDS;
    }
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
      requireBetween(last, topic.write(last.partition(), others), 0);
    }
    return (System.nanoTime() - startNs) / 1e9;
  }

  private static void requireBetween(Written first, Written last, long records) {
    if (last.offset() <= first.offset() + records) {
      throw new IllegalStateException(
          "%d records were acknowledged between %s and %s".formatted(records, first, last));
    }
  }

  private static int activeController(ThreeNodes cluster) throws IOException {
    try (AdminConnection admin = AdminConnection.open(cluster.node(0).address())) {
      return admin.activeController();
    }
  }
}
