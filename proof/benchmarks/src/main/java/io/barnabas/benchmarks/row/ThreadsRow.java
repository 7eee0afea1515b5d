package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.report.Results;
import io.barnabas.benchmarks.report.ThreadTable;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.ProcessFigures;
import io.barnabas.benchmarks.server.Profiler;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Breaks down Barnabas's CPU time per GB by thread, at the configured number of shards. */
record ThreadsRow(ProduceRow.Shape medium, ProduceRow.Shape large) implements Row {
  /**
   * The metric under which each load records the whole process's CPU time per GB, in a separate
   * {@code Results}.
   */
  private static final Metric CPU = Metric.BATCHES_CPU;

  @Override
  public String name() {
    return "threads";
  }

  @Override
  public void measure(Session session) throws IOException {
    if (!(session.contestant() instanceof Barnabas)) {
      return;
    }
    List<Row> loads =
        List.of(
            new ProduceRow("wide-16kb", Metric.MEDIUM, Optional.of(CPU), medium),
            new FetchRow("fetch", Metric.FETCH, CPU),
            new ProduceRow("batches-1mb", Metric.LARGE, Optional.of(CPU), large));
    try (BrokerProcess broker = BrokerProcess.start(session.contestant(), session.data())) {
      for (Row load : loads) {
        split(session.of(broker), load, load.name() + ", " + session.contestant().title());
      }
    }
  }

  private static void split(Session session, Row load, String work) throws IOException {
    Shares shares = new Shares();
    Results own = new Results();
    load.measure(
        new Session(
            session.contestant(),
            session.broker(),
            session.data(),
            session.windows(),
            shares,
            own,
            false));
    double whole = own.median(CPU, session.contestant().title()).orElseThrow();
    ThreadTable table = session.results().threads();
    table.add(work, "(all, on one core)", whole);
    shares.byThread.forEach((thread, share) -> table.add(work, thread, share * whole));
  }

  /** Each thread's share of the process's CPU time in the measured window. */
  private static final class Shares implements Profiler {
    private final Map<String, Double> byThread = new HashMap<>();
    private Map<String, Double> before = Map.of();
    private double wholeBefore;

    @Override
    public void begin(long pid) throws IOException {
      ProcessFigures process = new ProcessFigures(pid);
      before = process.threadSeconds();
      wholeBefore = process.cpuSeconds();
    }

    @Override
    public void end(long pid, String title) throws IOException {
      ProcessFigures process = new ProcessFigures(pid);
      double whole = process.cpuSeconds() - wholeBefore;
      process
          .threadSeconds()
          .forEach(
              (thread, seconds) ->
                  byThread.put(thread, (seconds - before.getOrDefault(thread, 0.0)) / whole));
    }
  }
}
