package io.barnabas.registry.proxy;

import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.config.acl.Operation;
import io.barnabas.http.EventWriter;
import io.barnabas.registry.http.HttpError;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.http.Response;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Opens a stream of a topic's records. It validates the request first, while errors can still be
 * sent as an HTTP status.
 */
record StreamRoute(
    ProxyTopics topics,
    PartitionLeaders leaders,
    PageReader pages,
    ProxySchemas schemas,
    ProxyQuotas quotas) {
  /** Limited because every event id contains an offset for each partition. */
  private static final int MAX_PARTITIONS = 1000;

  Response open(Request request) {
    ProxyTopics.authorize(request.caller(), Operation.READ, request.path("topic"));
    ReadOptions options = ReadOptions.of(request, schemas, "offset", "partitions", "last_event_id");
    StreamPosition start = RetrySleeper.retry(() -> start(request, options));
    return new Response.Events(
        out -> new RecordStream(this, request, options, start, new EventWriter(out)).run());
  }

  private StreamPosition start(Request request, ReadOptions options) {
    OffsetSpec spec =
        switch (request.parameter("offset").orElse("latest")) {
          case "earliest" -> OffsetSpec.EARLIEST;
          case "latest" -> OffsetSpec.LATEST;
          default -> throw new HttpError(400, "The parameter offset must be earliest or latest");
        };
    TopicView topic = topics.existing(request.path("topic"));
    List<Integer> partitions = partitions(request, topic);
    Optional<String> lastId =
        request
            .header("Last-Event-ID")
            .filter(it -> !it.isBlank())
            .or(() -> request.parameter("last_event_id"));
    if (lastId.isEmpty()) {
      return new StreamPosition(
          topic.id().toString(),
          new TreeMap<>(leaders.allOffsets(topic, partitions, spec, options.readCommitted())));
    }
    StreamPosition resumed = StreamPosition.parse(lastId.get());
    if (!resumed.topicId().equals(topic.id().toString())) {
      throw new HttpError(
          41601, "Last-Event-ID belongs to another topic, or to a deleted topic with this name");
    }
    if (!partitions.containsAll(resumed.offsets().keySet())) {
      throw new HttpError(400, "Last-Event-ID has partitions that this stream does not read");
    }
    return resumed;
  }

  /** The partitions in the {@code partitions} parameter, or by default all current partitions. */
  static List<Integer> partitions(Request request, TopicView topic) {
    List<Integer> partitions =
        request
            .parameter("partitions")
            .map(
                list ->
                    Arrays.stream(list.split(",", -1))
                        .map(it -> ProxyTopics.requirePartition(topic, ProxyTopics.index(it)))
                        .distinct()
                        .toList())
            .orElseGet(() -> IntStream.range(0, topic.partitions().size()).boxed().toList());
    if (partitions.size() > MAX_PARTITIONS) {
      throw new HttpError(
          400,
          "A stream has a limit of "
              + MAX_PARTITIONS
              + " partitions; choose some with partitions=");
    }
    return partitions;
  }
}
