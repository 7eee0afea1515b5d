package io.barnabas.observability.export;

import io.barnabas.client.Cluster;
import io.barnabas.observability.status.BrokerFigures;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.primitive.TaggedFields;
import java.util.List;
import java.util.Optional;

/** A broker's metrics in Prometheus's format, as a tagged field of DescribeLogDirs. */
public final class MetricsText {
  private static final int TAG = 10_003;

  private MetricsText() {}

  /** Empty for Kafka, and without CLUSTER_ACTION on the cluster. */
  public static Optional<String> ask(Cluster cluster, int broker) {
    var request =
        new DescribeLogDirsRequest()
            .topics(List.of())
            .unknownTaggedFields(List.of(TaggedFields.empty(TAG)));
    var response = cluster.ask(broker, request, DescribeLogDirsResponse.class);
    return TaggedFields.findText(response.unknownTaggedFields(), TAG);
  }

  public static boolean isAskedIn(DescribeLogDirsRequest request) {
    return TaggedFields.has(request.unknownTaggedFields(), TAG);
  }

  public static DescribeLogDirsResponse response(BrokerFigures figures) {
    return new DescribeLogDirsResponse()
        .unknownTaggedFields(
            List.of(TaggedFields.ofText(TAG, PrometheusText.of(figures, List.of()))));
  }
}
