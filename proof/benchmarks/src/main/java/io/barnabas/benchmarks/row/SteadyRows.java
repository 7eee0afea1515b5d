package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.Traffic;
import io.barnabas.benchmarks.report.Metric;
import java.util.List;
import java.util.Map;

/** The rows with Kafka's Java clients and keyed records. */
public final class SteadyRows {
  /**
   * The rows that share one broker. The search for the highest rate comes last, because it grows
   * the heap.
   */
  public static final List<Row> ONE_BROKER =
      List.of(
          new SteadyRow(
              "steady-plain",
              Traffic.busy("none"),
              7,
              new SteadyRow.Metrics(
                  Metric.PLAIN_CPU,
                  Metric.PLAIN_P50,
                  Metric.PLAIN_P99,
                  Metric.PLAIN_MEMORY,
                  Metric.PLAIN_WAKE_UPS)),
          new SteadyRow(
              "steady-lz4",
              Traffic.busy("lz4"),
              2,
              new SteadyRow.Metrics(
                  Metric.COMPRESSED_CPU,
                  Metric.COMPRESSED_P50,
                  Metric.COMPRESSED_P99,
                  Metric.COMPRESSED_MEMORY,
                  Metric.COMPRESSED_WAKE_UPS)),
          new EncryptedRow(
              new SteadyRow(
                  "steady-tls",
                  Traffic.busy("none"),
                  3,
                  new SteadyRow.Metrics(
                      Metric.ENCRYPTED_CPU,
                      Metric.ENCRYPTED_P50,
                      Metric.ENCRYPTED_P99,
                      Metric.ENCRYPTED_MEMORY,
                      Metric.ENCRYPTED_WAKE_UPS))),
          new SteadyRow(
              "steady-groups",
              new Traffic(500, 6, 2, 30, Map.of()),
              2,
              new SteadyRow.Metrics(
                  Metric.GROUPS_CPU,
                  Metric.GROUPS_P50,
                  Metric.GROUPS_P99,
                  Metric.GROUPS_MEMORY,
                  Metric.GROUPS_WAKE_UPS)),
          new ClientTransactionsRow(),
          new SteadyRow(
              "steady-30",
              Traffic.sparse(200, 30, 1),
              1,
              new SteadyRow.Metrics(
                  Metric.NARROW_CPU,
                  Metric.NARROW_P50,
                  Metric.NARROW_P99,
                  Metric.NARROW_MEMORY,
                  Metric.NARROW_WAKE_UPS)),
          new SteadyRow(
              "steady-3000",
              Traffic.sparse(200, 3_000, 1),
              2,
              new SteadyRow.Metrics(
                  Metric.WIDE_CPU,
                  Metric.WIDE_P50,
                  Metric.WIDE_P99,
                  Metric.WIDE_MEMORY,
                  Metric.WIDE_WAKE_UPS)),
          new HighestRateRow());

  private static final List<SteadyRow> REPLICATED =
      List.of(
          new SteadyRow(
              "steady-150",
              Traffic.sparse(100, 150, 1),
              1,
              new SteadyRow.Metrics(
                  Metric.NODES_NARROW_CPU,
                  Metric.NODES_NARROW_P50,
                  Metric.NODES_NARROW_P99,
                  Metric.NODES_NARROW_MEMORY,
                  Metric.NODES_NARROW_WAKE_UPS)),
          new SteadyRow(
              "steady-1500",
              Traffic.sparse(100, 1_500, 1),
              1,
              new SteadyRow.Metrics(
                  Metric.NODES_WIDE_CPU,
                  Metric.NODES_WIDE_P50,
                  Metric.NODES_WIDE_P99,
                  Metric.NODES_WIDE_MEMORY,
                  Metric.NODES_WIDE_WAKE_UPS)));

  /** The rows that start their own brokers. */
  static final List<Row> OWN_BROKERS =
      List.of(new CompactionRow(), new SteadyClusterRow("steady-cluster", REPLICATED, 10_000));

  /** The two parts of {@code steady-cluster}, as separate rows. */
  static final List<Row> HALVES =
      List.of(
          new SteadyClusterRow("steady-replicated", REPLICATED, 0),
          new SteadyClusterRow("steady-idle", List.of(), 10_000));

  private SteadyRows() {}

  public static boolean contains(Row row) {
    return ONE_BROKER.contains(row)
        || OWN_BROKERS.contains(row)
        || HALVES.contains(row)
        || Rows.isOnThreeVolumes(row);
  }
}
