package io.barnabas.benchmarks.report;

import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The medians of brokers side by side, the ratio of ours to the one compared with, and the notes.
 */
public final class MarkdownTable {
  private static final String MISSING = "–";

  private final Results results;
  private final List<String> brokers;
  private final String theirs;
  private final String ours;

  /**
   * A table of {@code results}.
   *
   * @param brokers the columns
   * @param theirs the broker to compare with
   * @param ours the broker whose figure is divided by theirs
   */
  public MarkdownTable(Results results, List<String> brokers, String theirs, String ours) {
    this.results = results;
    this.brokers = List.copyOf(brokers);
    this.theirs = theirs;
    this.ours = ours;
  }

  /** A row for each metric that was measured, in the order of {@link Metric}. */
  public String render() {
    StringBuilder out = new StringBuilder();
    out.append("| work | unit | %s | ratio |\n".formatted(String.join(" | ", brokers)));
    out.append("| --- | --- | %s---: |\n".formatted("---: | ".repeat(brokers.size())));
    for (Metric metric : Metric.values()) {
      if (brokers.stream().anyMatch(broker -> results.median(metric, broker).isPresent())) {
        out.append(row(metric));
      }
    }
    if (!results.notes().isEmpty()) {
      out.append("\n").append(joined("", results.notes(), note -> "- " + note + "\n"));
    }
    return out.toString();
  }

  private String row(Metric metric) {
    OptionalDouble a = results.median(metric, theirs);
    OptionalDouble b = results.median(metric, ours);
    // A figure that is shown as zero gives no ratio.
    boolean both = b.isPresent() && a.orElse(0) >= 0.5 / Math.pow(10, metric.decimals());
    return "| %s | %s | %s | %s |\n"
        .formatted(
            metric.title(),
            metric.unit(),
            joined(" | ", brokers, broker -> cell(metric, broker)),
            both ? String.format(Locale.ROOT, "%.2f", b.getAsDouble() / a.getAsDouble()) : MISSING);
  }

  private static <T> String joined(String between, List<T> parts, Function<T, String> words) {
    return parts.stream().map(words).collect(Collectors.joining(between));
  }

  /** The median, followed by the range if there were several rounds. */
  private String cell(Metric metric, String broker) {
    List<Double> rounds = results.sortedFigures(metric, broker);
    if (rounds.isEmpty()) {
      return MISSING;
    }
    String median = metric.format(Results.median(rounds));
    return rounds.size() == 1
        ? median
        : "%s (%s to %s)"
            .formatted(median, metric.format(rounds.getFirst()), metric.format(rounds.getLast()));
  }
}
