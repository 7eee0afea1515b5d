package io.barnabas.observability.status;

import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.primitive.TaggedFields;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node knows of its own process. A second tagged field in the response with its {@link
 * TaskStatus}.
 *
 * @param openFiles the limit of the process
 * @param readBytes the largest response that its console and HTTP proxy can read
 */
public record NodeFacts(String version, long openFiles, long readBytes) {
  private static final int TAG = 10_001;

  public DescribeClusterResponse addTo(DescribeClusterResponse response) {
    var field = TaggedFields.ofText(TAG, version + "\n" + openFiles + "\n" + readBytes);
    return response.unknownTaggedFields(
        Stream.concat(response.unknownTaggedFields().stream(), Stream.of(field)).toList());
  }

  /** Empty for Kafka and for releases before 0.7.0. Later releases may add lines. */
  public static Optional<NodeFacts> in(DescribeClusterResponse response) {
    return TaggedFields.findText(response.unknownTaggedFields(), TAG)
        .map(it -> it.lines().toList())
        .filter(it -> it.size() >= 3)
        .filter(it -> it.subList(1, 3).stream().allMatch(line -> line.matches("\\d{1,18}")))
        .map(it -> new NodeFacts(it.get(0), Long.parseLong(it.get(1)), Long.parseLong(it.get(2))));
  }
}
