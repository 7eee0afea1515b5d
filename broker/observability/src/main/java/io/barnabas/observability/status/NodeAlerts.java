package io.barnabas.observability.status;

import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.primitive.TaggedFields;
import java.util.List;
import java.util.Optional;

/**
 * Hands the alerts of a node's console to the consoles of other nodes, as a tagged field beside the
 * {@link TaskStatus}. They may name any topic or group, so only nodes may ask. Thread-safe.
 */
public final class NodeAlerts {
  private static final int TAG = 10_002;

  private volatile String json = "[]";

  public void publish(String alerts) {
    json = alerts;
  }

  public static DescribeClusterRequest request(int node) {
    DescribeClusterRequest request = TaskStatus.request(node);
    return request.unknownTaggedFields(
        List.of(request.unknownTaggedFields().getFirst(), TaggedFields.empty(TAG)));
  }

  public static boolean areAskedIn(DescribeClusterRequest request) {
    return TaggedFields.has(request.unknownTaggedFields(), TAG);
  }

  public DescribeClusterResponse response() {
    return new DescribeClusterResponse()
        .unknownTaggedFields(List.of(TaggedFields.ofText(TAG, json)));
  }

  /** Empty for Kafka, and for releases before 0.8.0. */
  public static Optional<String> in(DescribeClusterResponse response) {
    return TaggedFields.findText(response.unknownTaggedFields(), TAG);
  }
}
