package io.barnabas.simulator.cost;

import static io.barnabas.simulator.cost.Device.FALLING;
import static io.barnabas.simulator.cost.Device.FEWEST_REQUESTS;
import static io.barnabas.simulator.cost.Device.FEW_REQUESTS;
import static io.barnabas.simulator.cost.Device.GP3;
import static io.barnabas.simulator.cost.Device.NVME;
import static io.barnabas.simulator.cost.Device.RISING;
import static io.barnabas.simulator.cost.Device.SLOWING;
import static io.barnabas.simulator.cost.Device.SLOW_SYNC;
import static io.barnabas.simulator.cost.Device.SMALL;
import static io.barnabas.simulator.cost.Device.STALLING;
import static io.barnabas.simulator.cost.Load.ABOVE;
import static io.barnabas.simulator.cost.Load.ABOVE_WITH_REPLAY;
import static io.barnabas.simulator.cost.Load.FIFTIETH;
import static io.barnabas.simulator.cost.Load.TENTH;
import static io.barnabas.simulator.cost.Load.THIRD;
import static io.barnabas.simulator.cost.Load.THIRD_WITH_REPLAY;
import static io.barnabas.simulator.cost.Load.THREE_QUARTERS_WITH_REPAIR;
import static io.barnabas.simulator.cost.Load.TWENTY_FIFTH;
import static io.barnabas.simulator.cost.Load.TWO_FIFTHS_WITH_REPLAY;
import static io.barnabas.simulator.cost.Load.TWO_THIRDS;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** The rows of the cost table, and its text. */
final class CostTable {
  /**
   * A row's run time follows the bytes that its replicas store, so fast devices get fewer seconds.
   * A replay needs a warm-up that writes more than it can read.
   */
  static final List<Row> ROWS =
      List.of(
          new Row(NVME, 1, 3, 48, THIRD, 1, 1),
          new Row(NVME, 1, 3, 48, ABOVE, 1, 1),
          new Row(GP3, 1, 3, 1, THIRD, 4, 6),
          new Row(GP3, 1, 3, 1, ABOVE, 4, 6),
          new Row(GP3, 1, 3, 16, ABOVE, 4, 3),
          new Row(GP3, 1, 3, 48, THIRD, 4, 8),
          new Row(GP3, 1, 3, 48, ABOVE, 6, 6),
          new Row(GP3, 1, 3, 48, THIRD_WITH_REPLAY, 10, 5),
          new Row(GP3, 1, 3, 48, TWO_FIFTHS_WITH_REPLAY, 10, 8),
          new Row(GP3, 1, 3, 1_000, THIRD, 4, 7),
          new Row(GP3, 1, 3, 2_000, THIRD, 10, 10),
          new Row(GP3, 3, 15, 48, THIRD, 4, 4),
          new Row(FEW_REQUESTS, 1, 3, 48, THIRD, 5, 10),
          new Row(FEW_REQUESTS, 1, 3, 1_000, ABOVE, 8, 60), // its flushes come in long waves
          new Row(FEWEST_REQUESTS, 1, 3, 1_000, TWENTY_FIFTH, 40, 60),
          new Row(SLOW_SYNC, 1, 3, 48, FIFTIETH, 5, 20),
          new Row(SLOW_SYNC, 1, 3, 48, THIRD, 2, 2),
          new Row(SLOW_SYNC, 3, 3, 1, ABOVE, 25, 10),
          new Row(SLOWING, 1, 3, 48, FIFTIETH, 5, 20),
          new Row(SLOWING, 1, 3, 48, TENTH, 2, 10),
          new Row(SMALL, 1, 3, 48, THIRD, 30, 20),
          new Row(SMALL, 1, 3, 48, TWO_THIRDS, 30, 80),
          new Row(SMALL, 1, 3, 48, ABOVE, 20, 20),
          new Row(SMALL, 1, 3, 48, ABOVE_WITH_REPLAY, 30, 20),
          new Row(SMALL, 3, 3, 48, ABOVE, 15, 15),
          new Row(SMALL, 3, 3, 48, THREE_QUARTERS_WITH_REPAIR, 10, 20),
          new Row(FALLING, 1, 3, 48, THIRD, 4, 15),
          new Row(RISING, 1, 3, 48, THIRD, 45, 180),
          new Row(STALLING, 3, 3, 48, THIRD, 4, 4));

  static final String HEADER =
      """
      # Written by proof/simulator/costs. The columns are described in docs/internals/cost-table.md.
                                                     |              MB/s               |       ms        |            for each batch
      device    nodes shards partitions load         | offered   acked consumed replay |     p50     p99 |    KB written requests fetches  tasks
      """;

  /** Limited by memory: a row holds its files on the heap. */
  private static final int THREADS = 2;

  private CostTable() {}

  /** Returns the table's lines. Rows share nothing, so they run in parallel. */
  static List<String> measure(long seed) {
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      List<CompletableFuture<String>> rows =
          ROWS.stream()
              .map(row -> CompletableFuture.supplyAsync(() -> line(row, seed), threads))
              .toList();
      return Stream.concat(HEADER.lines(), rows.stream().map(CompletableFuture::join)).toList();
    }
  }

  static String line(Row row, long seed) {
    Cost cost = new CostRun(row, seed).measure();
    Counts counts = cost.counts();
    return String.format(
        Locale.ROOT,
        "%-9s %5d %6d %10d %-12s | %7.1f %7.1f %8.1f %6.1f | %7.1f %7.1f | %5.1f %7.1f %8.3f %7.3f %6.2f",
        row.device().title(),
        row.nodes(),
        row.shards(),
        row.partitions(),
        row.load().title(),
        row.load().bytesPerSecondOn(row.device()) / 1e6,
        cost.megabytesPerSecond(cost.acknowledged()),
        cost.megabytesPerSecond(cost.consumed()),
        cost.megabytesPerSecond(cost.replayed()),
        cost.p50Ns() / 1e6,
        cost.p99Ns() / 1e6,
        cost.perBatch(counts.batchBytes()) / 1e3,
        cost.perBatch(counts.writtenBytes()) / 1e3,
        cost.perBatch(counts.deviceRequests()),
        cost.perBatch(counts.fetches()),
        cost.perBatch(counts.tasks()));
  }
}
