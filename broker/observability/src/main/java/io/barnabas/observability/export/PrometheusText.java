package io.barnabas.observability.export;

import static java.util.Locale.ROOT;

import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.metrics.MetricType;
import io.barnabas.observability.metrics.Samples;
import io.barnabas.observability.status.BrokerFigures;
import io.barnabas.observability.status.PartitionFigures;
import io.barnabas.observability.status.RequestFigures;
import io.barnabas.observability.status.ShareFigures;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Writes metrics in Prometheus's text format, with the names that the usual rules of jmx_exporter
 * make of Kafka's MBeans, which is what dashboards ask for.
 */
public final class PrometheusText implements MetricSink {

  private final StringBuilder text;
  private String name = "";
  private boolean typed;

  /** Where the lines of the current name begin. */
  private int nameStart;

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
    PrometheusText page = new PrometheusText(65_536 + 1_000 * figures.partitions().size());
    KafkaMetrics.tell(figures, page);
    GroupTexts.tell(figures, groups, page);
    JvmMetrics.tell(page);
    return page.end();
  }

  /** The part of that page about share groups. */
  public static String of(ShareFigures shares) {
    PrometheusText page = new PrometheusText(1_024);
    new ShareMetrics(shares, page).tell();
    return page.end();
  }

  @Override
  public void begin(String domain, String type, String metric) {
    String perSecond = "PerSec";
    String last =
        metric.endsWith(perSecond)
            ? metric.substring(0, metric.length() - perSecond.length()) + "_total"
            : metric;
    begin(nameOf(domain, type, last));
  }

  /** Begins a metric that has no MBean. */
  void begin(String prometheusName) {
    if (!name.equals(prometheusName)) {
      repeatUnderOtherNames();
      name = prometheusName;
      nameStart = text.length();
      typed = false;
    }
  }

  private String end() {
    begin("");
    return text.toString();
  }

  /** Confluent's rules leave a meter's type open; Prometheus wants a counter to end in _total. */
  private void repeatUnderOtherNames() {
    int end = text.length();
    for (String other : DashboardNames.othersOf(name)) {
      for (String line : text.substring(nameStart, end).lines().toList()) {
        if (line.startsWith("#")) {
          text.append("# TYPE ").append(other).append(" untyped\n");
        } else {
          text.append(other).append(line, name.length(), line.length()).append('\n');
        }
      }
    }
  }

  private static String nameOf(String domain, String type, String metric) {
    // The usual rules make one word of raft-metrics.
    String family = type.equals("raft-metrics") ? "raftmetrics" : type;
    return (domain + '_' + family + '_' + metric)
        .replace('.', '_')
        .replace('-', '_')
        .toLowerCase(ROOT);
  }

  @Override
  public void gauge(MetricType type, String metric, Number value, String... labels) {
    begin(type.domain(), type.type(), metric);
    type(name, "gauge");
    boolean isInfinite = Double.isInfinite(value.doubleValue());
    sample(name, labels).append(isInfinite ? Double.NaN : value).append('\n');
  }

  /** The text is a label, and the value is 1. */
  @Override
  public void text(MetricType type, String metric, String value) {
    gauge(type, metric, 1, metric.replace('-', '_').toLowerCase(ROOT), value);
  }

  @Override
  public void attribute(MetricType type, String attribute, Object value, String... labels) {
    if (value instanceof Number number) {
      gauge(type, attribute, number, labels);
    } else {
      text(type, attribute, value.toString());
    }
  }

  @Override
  public void countAndRate(MetricType type, String stem, long count) {
    meter(type, stem + "-count", count, "");
  }

  @Override
  public void histogram(MetricType type, String metric, Samples samples, String... labels) {
    begin(type.domain(), type.type(), metric);
    summary(samples, labels);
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
    summary(requests.times(), labels);
  }

  private void summary(Samples samples, String... labels) {
    type(name, "summary");
    String[] withQuantile = new String[labels.length + 2];
    System.arraycopy(labels, 0, withQuantile, 0, labels.length);
    withQuantile[labels.length] = "quantile";
    for (Percentile percentile : Percentile.values()) {
      withQuantile[labels.length + 1] = percentile.quantile();
      sample(name, withQuantile)
          .append(percentile.of(samples.recent()) / samples.perUnit())
          .append('\n');
    }
    sample(name + "_count", labels).append(samples.count()).append('\n');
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
