package io.barnabas.benchmarks.report;

import java.util.List;
import java.util.Locale;

/** Draws an SVG bar chart of the factor by which Barnabas beats another broker on each metric. */
public record RatioChart(Results results, List<Metric> metrics, String theirs, String ours) {
  private static final int WIDTH = 860;
  private static final int LABEL_WIDTH = 420;
  private static final int BARS_WIDTH = 380;
  private static final int ROW_HEIGHT = 26;
  private static final int TOP = 34;

  /** Drops the metrics for which either broker has no result. */
  public RatioChart {
    metrics =
        metrics.stream()
            .filter(
                it ->
                    results.median(it, ours).orElse(0) > 0
                        && results.median(it, theirs).orElse(0) > 0)
            .toList();
  }

  public String render() {
    double most = Math.max(1, metrics.stream().mapToDouble(this::ratio).max().orElse(1));
    int bottom = TOP + ROW_HEIGHT * metrics.size();
    StringBuilder svg = new StringBuilder();
    svg.append(
        line(
            "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' font-family='sans-serif'"
                + " font-size='13'><rect width='100%%' height='100%%' fill='white'/>",
            WIDTH, bottom + 8));
    int y = TOP;
    for (Metric metric : metrics) {
      double width = BARS_WIDTH * ratio(metric) / most;
      svg.append(
          line(
              "<text x='%d' y='%d' text-anchor='end'>%s</text>"
                  + "<rect x='%d' y='%d' width='%.0f' height='18' fill='%s'/>"
                  + "<text x='%.0f' y='%d'>%.2f</text>",
              LABEL_WIDTH - 8,
              y + 14,
              metric.title(),
              LABEL_WIDTH,
              y,
              width,
              ratio(metric) < 1 ? "#c9772b" : "#2f6fad",
              LABEL_WIDTH + Math.max(width, BARS_WIDTH / most) + 6,
              y + 14,
              ratio(metric)));
      y += ROW_HEIGHT;
    }
    double even = LABEL_WIDTH + BARS_WIDTH / most;
    svg.append(line("<path d='M%.0f %dV%d' stroke='black'/>", even, TOP - 8, bottom));
    return svg.append(
            line(
                "<text x='%.0f' y='%d' text-anchor='middle'>How many times better %s does than %s. A bar below 1 is a loss.</text></svg>",
                WIDTH / 2.0, TOP - 14, ours, theirs))
        .toString();
  }

  private double ratio(Metric metric) {
    double ratio =
        results.median(metric, ours).orElseThrow() / results.median(metric, theirs).orElseThrow();
    return metric.isRate() ? ratio : 1 / ratio;
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private static String line(String format, Object... values) {
    return String.format(Locale.ROOT, format, values) + "\n";
  }
}
