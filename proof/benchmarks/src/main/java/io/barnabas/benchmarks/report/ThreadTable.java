package io.barnabas.benchmarks.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The CPU that each thread takes for a GB, and the broker's rate at which it would fill a core. */
public final class ThreadTable {
  /** A thread that takes less would allow 100 GB/s. */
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
