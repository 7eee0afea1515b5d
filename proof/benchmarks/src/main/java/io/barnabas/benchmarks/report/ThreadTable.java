package io.barnabas.benchmarks.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * A table of each thread's CPU time per GB, and the broker throughput at which that thread would
 * saturate a core.
 */
public final class ThreadTable {
  /** Threads that use less CPU are omitted, since they would allow over 100 GB/s. */
  private static final double MIN_SECONDS_PER_GB = 0.01;

  private final Map<String, Map<String, List<Double>>> works = new LinkedHashMap<>();

  public void add(String work, String thread, double secondsPerGb) {
    works
        .computeIfAbsent(work, _ -> new TreeMap<>())
        .computeIfAbsent(thread, _ -> new ArrayList<>())
        .add(secondsPerGb);
  }

  /** The medians as Markdown; empty if nothing was measured. */
  public String render() {
    StringBuilder rows = new StringBuilder();
    works.forEach(
        (work, threads) ->
            threads.forEach((thread, all) -> rows.append(row(work, thread, Results.median(all)))));
    return rows.isEmpty()
        ? ""
        : "| work | thread | CPU, s/GB | ceiling, GB/s |\n| --- | --- | ---: | ---: |\n"
            + rows
            + "\n";
  }

  private static String row(String work, String thread, double secondsPerGb) {
    return secondsPerGb < MIN_SECONDS_PER_GB
        ? ""
        : String.format(
            Locale.ROOT,
            "| %s | %s | %.3f | %.1f |\n",
            work,
            thread,
            secondsPerGb,
            1 / secondsPerGb);
  }
}
