package io.barnabas.console.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.Cluster;
import io.barnabas.console.figures.BrokerFigures;
import io.barnabas.environment.Internal;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** A broker's metrics in Prometheus's format, as a tagged field of DescribeLogDirs. */
@Internal
public final class MetricsText {
  private static final int TAG = 10_003;

  private MetricsText() {}

  /** Empty for Kafka, for releases before 0.7.0, and without CLUSTER_ACTION on the cluster. */
  public static Optional<String> ask(Cluster cluster, int broker) {
    var request =
        new DescribeLogDirsRequest()
            .topics(List.of())
            .unknownTaggedFields(List.of(new RawTaggedField(TAG, ByteBuffer.allocate(0))));
    return cluster
        .ask(broker, request, DescribeLogDirsResponse.class)
        .unknownTaggedFields()
        .stream()
        .filter(it -> it.tag() == TAG)
        .map(it -> UTF_8.decode(it.bytes().slice()).toString())
        .findFirst();
  }

  public static boolean isAskedIn(DescribeLogDirsRequest request) {
    return request.unknownTaggedFields().stream().anyMatch(it -> it.tag() == TAG);
  }

  public static DescribeLogDirsResponse response(BrokerFigures figures) {
    return new DescribeLogDirsResponse()
        .unknownTaggedFields(
            List.of(new RawTaggedField(TAG, UTF_8.encode(PrometheusText.of(figures, List.of())))));
  }
}
