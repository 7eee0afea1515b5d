package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.Bursts;
import io.barnabas.benchmarks.client.Endpoint;
import io.barnabas.benchmarks.client.SteadyClients;
import io.barnabas.benchmarks.client.Traffic;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.ChildCgroup;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.ProcessFigures;
import io.barnabas.benchmarks.server.ThreeNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * Measures a node's resident memory under a load that lasts, and the CPU and latency that go with
 * it. The figures cover the last quarter of the window, which is meant to be an hour.
 */
record FootprintRow(
    String name, Setup setup, Traffic traffic, Metric memory, Metric cpu, Metric p99)
    implements Row {
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final Traffic GROUPS = Traffic.sparse(100, 48, 100);

  static final List<Row> ALL =
      List.of(
          new FootprintRow(
              "footprint",
              Setup.ONE_NODE,
              Traffic.busy("none"),
              Metric.FOOTPRINT_ONE_MEMORY,
              Metric.FOOTPRINT_ONE_CPU,
              Metric.FOOTPRINT_ONE_P99),
          new FootprintRow(
              "footprint-cluster",
              Setup.THREE_NODES,
              new Traffic(6_000, 48, 2, 1, Map.of()),
              Metric.FOOTPRINT_NODES_MEMORY,
              Metric.FOOTPRINT_NODES_CPU,
              Metric.FOOTPRINT_NODES_P99),
          new FootprintRow(
              "footprint-2g",
              Setup.CONTAINER,
              GROUPS,
              Metric.FOOTPRINT_2G_MEMORY,
              Metric.FOOTPRINT_2G_CPU,
              Metric.FOOTPRINT_2G_P99),
          new FootprintRow(
              "footprint-256m",
              Setup.SMALLEST_CONTAINER,
              GROUPS,
              Metric.FOOTPRINT_256M_MEMORY,
              Metric.FOOTPRINT_256M_CPU,
              Metric.FOOTPRINT_256M_P99));

  enum Setup {
    ONE_NODE,
    THREE_NODES,
    CONTAINER,
    SMALLEST_CONTAINER
  }

  @Override
  public void measure(Session session) throws IOException {
    // Without retention, an hour of these loads would need up to 65 GB.
    Contestant contestant =
        session
            .contestant()
            .with(
                "log.segment.bytes=16777216",
                "log.retention.bytes=16777216",
                "log.retention.check.interval.ms=30000");
    switch (setup) {
      case ONE_NODE -> {
        try (BrokerProcess broker = BrokerProcess.start(withConsole(contestant), session.data())) {
          measure(session, List.of(broker));
        }
      }
      case THREE_NODES -> {
        try (ThreeNodes cluster = ThreeNodes.start(contestant, session.data())) {
          ReplicatedTopic.awaitInSync(cluster);
          measure(session, ThreeNodes.IDS.stream().map(cluster::node).toList());
        }
      }
      case CONTAINER -> {
        try (ChildCgroup container = ChildCgroup.withMemory(2L << 30);
            BrokerProcess broker =
                BrokerProcess.start(
                    withConsole(contestant), session.data(), container.launcher())) {
          measure(session, List.of(broker));
        }
      }
      case SMALLEST_CONTAINER -> measureUnderBursts(session, contestant);
    }
  }

  /** The turn's own broker holds the console's default port. */
  private static Contestant withConsole(Contestant contestant) throws IOException {
    return contestant.with("console.port=" + BrokerProcess.freePort());
  }

  private void measureUnderBursts(Session session, Contestant contestant) throws IOException {
    if (!(contestant instanceof Barnabas)) {
      session.note(name, "not measured: its default heap exceeds the container");
      return;
    }
    int consolePort = BrokerProcess.freePort();
    Contestant encrypting = contestant.encrypting().with("console.port=" + consolePort);
    try (ChildCgroup container = ChildCgroup.withMemory(256L << 20);
        BrokerProcess broker =
            BrokerProcess.start(encrypting, session.data(), container.launcher());
        var _ = new Bursts(Endpoint.encrypted(broker), consolePort)) {
      measure(session, List.of(broker));
    }
  }

  private void measure(Session session, List<BrokerProcess> nodes) throws IOException {
    long steps = Math.max(1, session.windows().measured().dividedBy(STEP));
    SteadyMeter meter = new SteadyMeter(session, name, nodes);
    try (var clients =
        new SteadyClients(Endpoint.of(nodes.getFirst()), name, nodes.size(), traffic)) {
      clients.prime();
      run(clients, nodes, steps * 3 / 4, new Histogram(3));
      Histogram latencyNanos = new Histogram(3);
      double cpuBefore = meter.sum(ProcessFigures::workSeconds);
      long startNanos = System.nanoTime();
      session.record(memory, run(clients, nodes, steps - steps * 3 / 4, latencyNanos) / 1e6);
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      session.record(cpu, 100 * (meter.sum(ProcessFigures::workSeconds) - cpuBefore) / seconds);
      session.record(p99, latencyNanos.getValueAtPercentile(99) / 1e6);
    }
  }

  /** Returns the highest resident memory of any node after any step, in bytes. */
  private long run(
      SteadyClients clients, List<BrokerProcess> nodes, long steps, Histogram latencyNanos)
      throws IOException {
    long highestBytes = 0;
    for (long step = 0; step < steps; step++) {
      SteadyClients.Outcome outcome = clients.run(STEP, traffic.perSecond());
      latencyNanos.add(outcome.endToEndNanos());
      long bytes = 0;
      for (BrokerProcess node : nodes) {
        bytes = Math.max(bytes, node.figures().residentBytes());
      }
      System.err.printf(
          Locale.ROOT,
          "  %.0f MB at %.0f %% of the rate%n",
          bytes / 1e6,
          100 * outcome.rateShare());
      highestBytes = Math.max(highestBytes, bytes);
    }
    return highestBytes;
  }
}
