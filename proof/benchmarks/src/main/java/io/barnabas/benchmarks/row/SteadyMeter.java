package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.SteadyClients;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.ProcessFigures;
import io.barnabas.benchmarks.server.ThreeNodes;
import java.io.IOException;
import java.util.List;

/** Warms up and measures the nodes of one broker or cluster under Kafka's clients. */
record SteadyMeter(Session session, String row, List<BrokerProcess> nodes) {
  private static final ProcessFigures CLIENTS = new ProcessFigures(ProcessHandle.current().pid());

  /**
   * @param cpuPercent the CPU use of all nodes without their JIT compilers, in percent of one core
   */
  record Window(SteadyClients.Outcome outcome, double cpuPercent, double wakeUpsPerSecond) {}

  /**
   * Also waits for the clients' JIT compilers. Otherwise the first broker measured would have
   * slower clients.
   */
  void warmUp(WarmUp.Load load) throws IOException {
    session.warmUp(
        row, load, () -> sum(ProcessFigures::compilerSeconds) + CLIENTS.compilerSeconds());
    BrokerProcess.writeBackDirtyPages(session.data());
  }

  Window measure(SteadyClients clients, int perSecond) throws IOException {
    warmUp(() -> clients.run(session.windows().warmUp(), perSecond));
    session.profiler().begin(nodes.getFirst().pid());
    double wakeUpsBefore = sum(ProcessFigures::wakeUps);
    double before = sum(ProcessFigures::workSeconds);
    double clientsBefore = CLIENTS.cpuSeconds();
    long startNanos = System.nanoTime();
    SteadyClients.Outcome outcome = clients.run(session.windows().measured(), perSecond);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    double cpu = sum(ProcessFigures::workSeconds) - before;
    double wakeUps = sum(ProcessFigures::wakeUps) - wakeUpsBefore;
    session
        .results()
        .addGeneratorShare(
            row, session.contestant().title(), (CLIENTS.cpuSeconds() - clientsBefore) / seconds);
    session.profiler().end(nodes.getFirst().pid(), session.contestant().title() + " " + row);
    if (!outcome.heldRate()) {
      session.note(
          row, "the rate was not held: %d %% of it".formatted((int) (100 * outcome.rateShare())));
    }
    return new Window(outcome, 100 * cpu / seconds, wakeUps / seconds);
  }

  double sum(ThreeNodes.Figure figure) throws IOException {
    double sum = 0;
    for (BrokerProcess node : nodes) {
      sum += figure.of(node.figures());
    }
    return sum;
  }
}
