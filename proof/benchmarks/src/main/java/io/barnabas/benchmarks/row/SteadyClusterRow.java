package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.Endpoint;
import io.barnabas.benchmarks.client.SteadyClients;
import io.barnabas.benchmarks.client.Traffic;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.ThreeNodes;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Runs fixed-rate loads on three nodes. Measures acks=all on one busy topic before and after the
 * loads.
 *
 * @param idlePartitions the number of idle partitions during the second acks=all measurement,
 *     including the loads' partitions; 0 skips both acks=all measurements
 */
record SteadyClusterRow(String name, List<SteadyRow> loads, int idlePartitions) implements Row {
  private static final Traffic BUSY = Traffic.sparse(200, 6, 1);

  /**
   * Higher than the measured rates, at which the JIT compilers would go idle long before the
   * request path is compiled.
   */
  private static final int WARM_UP_RATE = 2_000;

  private static final int WARM_UPS = 5;
  private static final int TOPIC_PARTITIONS = 1_000;

  @Override
  public void measure(Session session) throws IOException {
    try (ThreeNodes cluster = ThreeNodes.start(session.contestant(), session.data())) {
      List<BrokerProcess> nodes = ThreeNodes.IDS.stream().map(cluster::node).toList();
      ReplicatedTopic.awaitInSync(cluster);
      try (SteadyClients clients = busy("warm-up", nodes)) {
        clients.prime();
        new SteadyMeter(session.warmingUpLonger(WARM_UPS), name, nodes)
            .warmUp(() -> clients.run(session.windows().warmUp(), WARM_UP_RATE));
      }
      if (idlePartitions > 0) {
        measureAcks(
            new SteadyMeter(session, "acks-alone", nodes),
            Metric.ACKS_P50,
            Metric.ACKS_P99,
            Metric.ACKS_CPU);
      }
      for (SteadyRow load : loads) {
        load.measure(session, nodes);
        noteShrunkIsr(session, load.name(), cluster);
      }
      if (idlePartitions > 0) {
        createIdle(cluster);
        measureAcks(
            new SteadyMeter(session.warmingUpLonger(2), "acks-beside-idle", nodes),
            Metric.ACKS_IDLE_P50,
            Metric.ACKS_IDLE_P99,
            Metric.ACKS_IDLE_CPU);
        noteShrunkIsr(session, "acks-beside-idle", cluster);
      }
    }
  }

  private void createIdle(ThreeNodes cluster) throws IOException {
    int existing = loads.stream().mapToInt(it -> it.traffic().partitions()).sum();
    for (int left = idlePartitions - existing; left > 0; left -= TOPIC_PARTITIONS) {
      Endpoint.of(cluster.node(0))
          .create(
              new NewTopic(
                  "idle-" + left, Math.min(left, TOPIC_PARTITIONS), (short) ThreeNodes.IDS.size()));
    }
    ReplicatedTopic.awaitInSync(cluster);
  }

  private static void measureAcks(SteadyMeter meter, Metric p50, Metric p99, Metric cpu)
      throws IOException {
    try (SteadyClients clients = busy(meter.row(), meter.nodes())) {
      clients.prime();
      SteadyMeter.Window window = meter.measure(clients, BUSY.perSecond());
      meter.session().record(p50, p99, window.outcome().ackNanos());
      meter.session().record(cpu, window.cpuPercent());
    }
  }

  private static SteadyClients busy(String topic, List<BrokerProcess> nodes) {
    return new SteadyClients(Endpoint.of(nodes.getFirst()), topic, nodes.size(), BUSY);
  }

  /** Adds a note to the results if an ISR has shrunk, because that makes acks=all cheaper. */
  private static void noteShrunkIsr(Session session, String row, ThreeNodes cluster)
      throws IOException {
    if (!ReplicatedTopic.isInSync(cluster)) {
      session.note(row, "replicas were out of sync");
    }
  }
}
