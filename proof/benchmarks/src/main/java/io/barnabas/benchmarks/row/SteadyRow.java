package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.Endpoint;
import io.barnabas.benchmarks.client.SteadyClients;
import io.barnabas.benchmarks.client.Traffic;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.ProcessFigures;
import java.io.IOException;
import java.util.List;

/**
 * Measures a broker's CPU, memory and latency under a fixed rate from Kafka's clients.
 *
 * @param warmUps a multiplier for the warm-up time limit, for loads that run much cold code
 */
record SteadyRow(String name, Traffic traffic, int warmUps, Metrics metrics) implements Row {
  record Metrics(Metric cpu, Metric p50, Metric p99, Metric memory, Metric wakeUps) {}

  @Override
  public void measure(Session session) throws IOException {
    measure(session, List.of(session.broker()));
  }

  /** Each node gets a replica of each partition. */
  void measure(Session session, List<BrokerProcess> nodes) throws IOException {
    Endpoint endpoint =
        session.isEncrypted()
            ? Endpoint.encrypted(nodes.getFirst())
            : Endpoint.of(nodes.getFirst());
    SteadyMeter meter = new SteadyMeter(session.warmingUpLonger(warmUps), name, nodes);
    try (SteadyClients clients = new SteadyClients(endpoint, name, nodes.size(), traffic)) {
      clients.prime();
      SteadyMeter.Window window = meter.measure(clients, traffic.perSecond());
      session.record(metrics.cpu(), window.cpuPercent());
      session.record(metrics.p50(), metrics.p99(), window.outcome().endToEndNanos());
      session.record(metrics.memory(), meter.sum(ProcessFigures::residentBytes) / 1e6);
      session.record(metrics.wakeUps(), window.wakeUpsPerSecond());
    }
  }
}
