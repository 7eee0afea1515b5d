package io.barnabas.console.metrics;

import static java.util.Locale.ROOT;

import io.barnabas.console.figures.BrokerFigures;
import io.barnabas.console.figures.PartitionFigures;
import io.barnabas.console.figures.RequestFigures;
import io.barnabas.console.group.GroupLag;
import java.util.List;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;

/**
 * Writes metrics in Prometheus's text format, with the names that the usual rules of jmx_exporter
 * make of Kafka's MBeans, which is what dashboards ask for.
 */
public final class PrometheusText implements MetricSink {
  private static final double US_IN_MS = 1000;

  private final StringBuilder text;
  private String name = "";
  private boolean typed;

  /** How the partitions are written behind each name; they are the greatest part of the page. */
  private List<String> partitionLabels = List.of();

  private PrometheusText(int expectedChars) {
    text = new StringBuilder(expectedChars);
  }

  /**
   * The page that Prometheus reads.
   *
   * @param groups how far they are behind; told of the partitions that this broker leads, so that
   *     the brokers of a cluster tell it once together
   */
  public static String of(BrokerFigures figures, List<GroupLag> groups) {
    PrometheusText page = new PrometheusText(16_384 + 600 * figures.partitions().size());
    KafkaMetrics.tell(figures, page);
    GroupTexts.tell(figures, groups, page);
    JvmMetrics.tell(page);
    return page.text.toString();
  }

  @Override
  public void begin(String domain, String type, String metric) {
    String perSecond = "PerSec";
    String last =
        metric.endsWith(perSecond)
            ? metric.substring(0, metric.length() - perSecond.length()) + "_total"
            : metric;
    begin((domain.replace('.', '_') + '_' + type + '_' + last).toLowerCase(ROOT));
  }

  /** Begins a metric that has no MBean. */
  void begin(String prometheusName) {
    name = prometheusName;
    typed = false;
  }

  @Override
  public void gauge(long value, String... labels) {
    type(name, "gauge");
    sample(name, labels).append(value).append('\n');
  }

  /** As {@link #gauge(long, String...)}, with a fraction. */
  void gauge(double value, String... labels) {
    type(name, "gauge");
    sample(name, labels).append(value).append('\n');
  }

  @Override
  public void gauges(List<PartitionFigures> partitions, ToLongFunction<PartitionFigures> value) {
    if (partitions.isEmpty()) {
      return;
    }
    if (partitionLabels.size() != partitions.size()) {
      partitionLabels = partitions.stream().map(PrometheusText::labelsOf).toList();
    }
    type(name, "gauge");
    for (int i = 0; i < partitions.size(); i++) {
      text.append(name).append(partitionLabels.get(i));
      text.append(value.applyAsLong(partitions.get(i))).append('\n');
    }
  }

  private static String labelsOf(PartitionFigures partition) {
    PrometheusText labels = new PrometheusText(64);
    labels.sample(
        "", "topic", partition.topic(), "partition", Integer.toString(partition.partition()));
    return labels.text.toString();
  }

  @Override
  public void counter(long count, String unit, String... labels) {
    type(name, "counter");
    sample(name, labels).append(count).append('\n');
  }

  @Override
  public void times(RequestFigures requests, String... labels) {
    type(name, "summary");
    Histogram recent = requests.recentUs();
    String[] withQuantile = new String[labels.length + 2];
    System.arraycopy(labels, 0, withQuantile, 0, labels.length);
    withQuantile[labels.length] = "quantile";
    for (Percentile percentile : Percentile.values()) {
      withQuantile[labels.length + 1] = percentile.quantile();
      sample(name, withQuantile).append(percentile.of(recent) / US_IN_MS).append('\n');
    }
    sample(name + "_count", labels).append(requests.count()).append('\n');
  }

  private void type(String metric, String type) {
    if (!typed) {
      typed = true;
      text.append("# TYPE ").append(metric).append(' ').append(type).append('\n');
    }
  }

  private StringBuilder sample(String metric, String... labels) {
    text.append(metric);
    for (int i = 0; i < labels.length; i += 2) {
      text.append(i == 0 ? '{' : ',').append(labels[i]).append("=\"");
      escape(labels[i + 1]);
      text.append('"');
    }
    return text.append(labels.length == 0 ? " " : "} ");
  }

  private void escape(String value) {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '\\' -> text.append("\\\\");
        case '"' -> text.append("\\\"");
        case '\n' -> text.append("\\n");
        default -> text.append(c);
      }
    }
  }
}
