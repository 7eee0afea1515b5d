package io.barnabas.console.figures;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Internal;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node knows of its own process. A second tagged field in the response with its {@link
 * TaskStatus}.
 *
 * @param openFiles the limit of the process
 */
@Internal
public record NodeFacts(String version, long openFiles) {
  private static final int TAG = 10_001;

  public DescribeClusterResponse addTo(DescribeClusterResponse response) {
    var field = new RawTaggedField(TAG, UTF_8.encode(version + "\n" + openFiles));
    return response.unknownTaggedFields(
        Stream.concat(response.unknownTaggedFields().stream(), Stream.of(field)).toList());
  }

  /** Empty for Kafka and for releases before 0.7.0. Later releases may add lines. */
  public static Optional<NodeFacts> in(DescribeClusterResponse response) {
    return response.unknownTaggedFields().stream()
        .filter(it -> it.tag() == TAG)
        .map(it -> UTF_8.decode(it.bytes().slice()).toString().lines().toList())
        .filter(it -> it.size() >= 2 && it.get(1).matches("\\d{1,18}"))
        .map(it -> new NodeFacts(it.get(0), Long.parseLong(it.get(1))))
        .findFirst();
  }
}
