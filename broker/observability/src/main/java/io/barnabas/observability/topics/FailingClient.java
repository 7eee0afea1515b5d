package io.barnabas.observability.topics;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeProducersResponse;
import io.barnabas.protocol.primitive.TaggedFields;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A client whose records have failed a topic's schema validation. A broker lists such clients when
 * a DescribeProducers request has a tagged field.
 *
 * @param fault the validation error of the client's latest invalid batch
 */
public record FailingClient(
    String principal, String clientId, String host, long records, long lastMs, String fault) {
  private static final int TAG = 10_000;

  public List<String> identity() {
    return List.of(principal, clientId, host);
  }

  public FailingClient plus(FailingClient other) {
    return new FailingClient(
        principal,
        clientId,
        host,
        records + other.records,
        Math.max(lastMs, other.lastMs),
        lastMs > other.lastMs ? fault : other.fault);
  }

  public static DescribeProducersRequest request(String topic) {
    return new DescribeProducersRequest()
        .topics(List.of(new DescribeProducersRequest.TopicRequest().name(topic)))
        .unknownTaggedFields(List.of(TaggedFields.empty(TAG)));
  }

  public static boolean areAskedIn(DescribeProducersRequest request) {
    return request.topics().size() == 1 && TaggedFields.has(request.unknownTaggedFields(), TAG);
  }

  public static DescribeProducersResponse response(List<FailingClient> clients) {
    String lines =
        clients.stream()
            .map(
                it ->
                    Stream.of(
                            it.principal,
                            it.clientId,
                            it.host,
                            "" + it.records,
                            "" + it.lastMs,
                            it.fault)
                        .map(field -> URLEncoder.encode(field, UTF_8))
                        .collect(Collectors.joining(" ")))
            .collect(Collectors.joining("\n"));
    return new DescribeProducersResponse()
        .unknownTaggedFields(List.of(TaggedFields.ofText(TAG, lines)));
  }

  public static List<FailingClient> in(DescribeProducersResponse response) {
    return TaggedFields.lines(response.unknownTaggedFields(), TAG)
        .map(
            line -> Stream.of(line.split(" ", -1)).map(it -> URLDecoder.decode(it, UTF_8)).toList())
        .map(
            it ->
                new FailingClient(
                    it.get(0),
                    it.get(1),
                    it.get(2),
                    Long.parseLong(it.get(3)),
                    Long.parseLong(it.get(4)),
                    it.get(5)))
        .toList();
  }
}
