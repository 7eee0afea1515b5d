package io.barnabas.mirror.feature;

import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.metrics.MetricType;
import io.barnabas.observability.metrics.MetricWriter;
import io.barnabas.observability.status.MirrorLinkMetrics;
import io.barnabas.protocol.mirror.LinkReport;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorProgress.Phase;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** A few series for each link, however many topics it has. */
record MirrorMetrics(List<MirrorLinkMetrics> links) implements MetricSource {
  private static final MetricType TYPE = new MetricType("barnabas", "Mirror");

  static MirrorLinkMetrics figures(
      String link, List<MirrorProgress> led, List<LinkReport> reports) {
    Optional<LinkReport> report = reports.stream().filter(it -> it.link().equals(link)).findAny();
    List<MirrorProgress> active = led.stream().filter(it -> it.phase() != Phase.PAUSED).toList();
    List<MirrorProgress> failed = led.stream().filter(it -> it.phase() == Phase.FAILED).toList();
    return new MirrorLinkMetrics(
        link,
        new MirrorLinkMetrics.Partitions(led.size(), led.size() - active.size(), failed.size()),
        active.stream().mapToLong(it -> Math.max(0, it.lag())).sum(),
        active.stream().mapToLong(MirrorProgress::lagMs).max().orElse(0),
        report.map(it -> it.notCopied().size()).orElse(0)
            + (int) led.stream().filter(it -> it.gaps().offsets() > 0).count(),
        firstProblem(failed.stream()),
        report
            .map(LinkReport::problem)
            .filter(it -> !it.isEmpty())
            .or(() -> report.flatMap(it -> it.alerts().stream().findFirst()))
            .orElseGet(
                () -> firstProblem(active.stream().filter(it -> it.phase() != Phase.FAILED))));
  }

  private static String firstProblem(Stream<MirrorProgress> partitions) {
    return partitions
        .filter(it -> !it.problem().isEmpty())
        .findFirst()
        .map(it -> it.topic() + "-" + it.partition() + ": " + it.problem())
        .orElse("");
  }

  @Override
  public void writeTo(MetricWriter out) {
    gauge(out, "PartitionCount", it -> it.partitions().all());
    gauge(out, "PausedPartitionCount", it -> it.partitions().paused());
    gauge(out, "FailedPartitionCount", it -> it.partitions().failed());
    gauge(out, "LagOffsets", MirrorLinkMetrics::lagOffsets);
    gauge(out, "MaxLagMs", MirrorLinkMetrics::maxLagMs);
    gauge(out, "NotCopiedCount", MirrorLinkMetrics::notCopied);
    gauge(out, "LinkProblem", it -> it.problem().isEmpty() ? 0 : 1);
  }

  private void gauge(MetricWriter out, String name, ToLongFunction<MirrorLinkMetrics> value) {
    links.forEach(it -> out.gauge(TYPE, name, value.applyAsLong(it), "mirror", it.link()));
  }
}
