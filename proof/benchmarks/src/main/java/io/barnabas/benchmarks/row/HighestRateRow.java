package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.client.Endpoint;
import io.barnabas.benchmarks.client.SteadyClients;
import io.barnabas.benchmarks.client.Traffic;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.BrokerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Searches for the highest rate of the plain load that keeps end-to-end p99 under 50 ms. */
record HighestRateRow() implements Row {
  private static final Duration LIMIT = Duration.ofMillis(50);
  private static final int BISECTIONS = 3;
  private static final int MIN_RATE = 1_000;

  /** Tries a rate for a while. */
  interface Trial {
    boolean holds(int perSecond) throws IOException;
  }

  @Override
  public String name() {
    return "highest-rate";
  }

  @Override
  public void measure(Session session) throws IOException {
    Traffic traffic = Traffic.busy("none");
    int first = 2 * traffic.perSecond();
    try (SteadyClients clients =
        new SteadyClients(Endpoint.of(session.broker()), name(), 1, traffic)) {
      clients.prime();
      new SteadyMeter(session, name(), List.of(session.broker()))
          .warmUp(() -> clients.run(session.windows().warmUp(), first));
      session.record(Metric.HIGHEST_RATE, search(first, rate -> holds(session, clients, rate)));
    }
  }

  /**
   * Doubles or halves the rate until the limit is bracketed, then bisects. Returns 0 if no rate is
   * sustained.
   */
  static int search(int first, Trial trial) throws IOException {
    int held = 0;
    int failed = 0;
    for (int rate = first; held == 0 || failed == 0; rate = failed == 0 ? rate * 2 : rate / 2) {
      if (rate < MIN_RATE) {
        return 0;
      }
      if (holdsOnceInTwo(trial, rate)) {
        held = rate;
      } else {
        failed = rate;
      }
    }
    for (int i = 0; i < BISECTIONS; i++) {
      int rate = (held + failed) / 2;
      if (holdsOnceInTwo(trial, rate)) {
        held = rate;
      } else {
        failed = rate;
      }
    }
    return held;
  }

  /**
   * Retries a failed trial once, so that a single stall of the machine does not halve the result.
   */
  private static boolean holdsOnceInTwo(Trial trial, int rate) throws IOException {
    if (trial.holds(rate)) {
      return true;
    }
    return trial.holds(rate);
  }

  private static boolean holds(Session session, SteadyClients clients, int rate)
      throws IOException {
    BrokerProcess.writeBackDirtyPages(session.data());
    SteadyClients.Outcome outcome = clients.run(session.windows().measured().dividedBy(2), rate);
    long p99 = outcome.endToEndNanos().getValueAtPercentile(99);
    System.err.printf(
        Locale.ROOT,
        "  %,d records/s: %.0f %% of it, p99 %.1f ms%n",
        rate,
        100 * outcome.rateShare(),
        p99 / 1e6);
    return outcome.heldRate() && p99 < LIMIT.toNanos();
  }
}
