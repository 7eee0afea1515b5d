package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.OfficialClients;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.report.Results;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.ProcessFigures;
import io.barnabas.benchmarks.server.ThreeNodes;
import java.io.IOException;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * Measures three nodes end to end, from Kafka's producer to Kafka's consumer. Skips Kafka with an
 * fsync per append, because each warm-up takes minutes.
 */
record ClientsRow() implements Row {
  /**
   * @param warmUps the maximum number of warm-up windows
   */
  private record Metrics(
      String compression, int warmUps, Metric peak, Metric cpu, Metric p50, Metric p99) {}

  private static final List<Metrics> CODECS =
      List.of(
          new Metrics(
              "none",
              30,
              Metric.CLIENTS,
              Metric.CLIENTS_CPU,
              Metric.CLIENTS_P50,
              Metric.CLIENTS_P99),
          new Metrics("lz4", 6, Metric.LZ4, Metric.LZ4_CPU, Metric.LZ4_P50, Metric.LZ4_P99));

  @Override
  public String name() {
    return "cluster-clients";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (session.contestant().title().equals(Contestant.KAFKA_SYNCING)) {
      return;
    }
    try (ThreeNodes cluster = ThreeNodes.start(session.contestant(), session.data())) {
      for (Metrics codec : CODECS) {
        // If a producer's first batch finds no leader, its batches may be rejected as out of
        // sequence permanently.
        ReplicatedTopic.create(cluster, codec.compression()).writeToAll();
        String server = "localhost:" + cluster.node(0).address().getPort();
        try (OfficialClients clients =
            new OfficialClients(
                server, codec.compression(), ProduceRow.PARTITIONS, codec.compression())) {
          WarmUp.run(
              () -> clients.run(session.windows().warmUp(), Double.POSITIVE_INFINITY),
              () -> cluster.sum(ProcessFigures::compilerSeconds),
              session.windows().warmUp().multipliedBy(codec.warmUps()));
          measurePeak(session, cluster, clients, codec);
          measureLatency(session, clients, codec);
        }
      }
    }
  }

  private void measurePeak(
      Session session, ThreeNodes cluster, OfficialClients clients, Metrics codec)
      throws IOException {
    BrokerProcess.writeBackDirtyPages(session.data());
    session.profiler().begin(cluster.node(1).pid());
    double cpuBefore = cluster.sum(ProcessFigures::cpuSeconds);
    OfficialClients.Received peak =
        clients.run(session.windows().measured(), Double.POSITIVE_INFINITY);
    double cpu = cluster.sum(ProcessFigures::cpuSeconds) - cpuBefore;
    String title = session.contestant().title() + " clients " + codec.compression();
    session.profiler().end(cluster.node(1).pid(), title);
    double bytes = (double) peak.records() * OfficialClients.VALUE_BYTES;
    session.record(codec.peak(), bytes / peak.seconds() / 1e6);
    session.record(codec.cpu(), cpu / (bytes / 1e9));
  }

  /**
   * Measures at half of Kafka's peak rate so far, or at half of this broker's own peak if Kafka has
   * no result.
   */
  private static void measureLatency(Session session, OfficialClients clients, Metrics codec)
      throws IOException {
    Results results = session.results();
    double own = results.median(codec.peak(), session.contestant().title()).orElseThrow();
    double peak = results.median(codec.peak(), Contestant.APACHE_KAFKA).orElse(own);
    BrokerProcess.writeBackDirtyPages(session.data());
    Histogram nanos =
        clients
            .run(session.windows().measured(), peak / 2 * 1e6 / OfficialClients.VALUE_BYTES)
            .latencyNanos();
    session.record(codec.p50(), codec.p99(), nanos);
  }
}
