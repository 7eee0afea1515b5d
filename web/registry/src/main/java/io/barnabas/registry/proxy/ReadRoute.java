package io.barnabas.registry.proxy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.quota.QuotaKey;
import io.barnabas.registry.http.HttpError;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.http.Response;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/** Reads one page of a partition by offset. The server keeps nothing between requests. */
record ReadRoute(
    ProxyTopics topics,
    PartitionLeaders leaders,
    PageReader pages,
    ProxySchemas schemas,
    ProxyQuotas quotas) {
  private static final int MAX_COUNT = 10_000;
  private static final int MAX_BYTES = 1 << 20;
  private static final int DEFAULT_COUNT = 100;
  private static final int DEFAULT_BYTES = 256 << 10;

  Response read(Request request) {
    ProxyTopics.authorize(request.caller(), Operation.READ, request.path("topic"));
    ReadOptions options = ReadOptions.of(request, schemas, "offset", "count", "max_bytes");
    quotas.admit(request.caller(), QuotaKey.FETCHED_BYTES);
    return RetrySleeper.retry(() -> attempt(request, options));
  }

  private Response attempt(Request request, ReadOptions options) {
    int count = bounded(request, "count", DEFAULT_COUNT, MAX_COUNT);
    int maxBytes = bounded(request, "max_bytes", DEFAULT_BYTES, MAX_BYTES);
    TopicView topic = topics.existing(request.path("topic"));
    int partition =
        ProxyTopics.requirePartition(topic, ProxyTopics.index(request.path("partition")));
    long start = offset(topic, partition, OffsetSpec.EARLIEST, options);
    long end = offset(topic, partition, OffsetSpec.LATEST, options);
    long offset =
        switch (request.parameter("offset").orElse("earliest")) {
          case "earliest" -> start;
          case "latest" -> end;
          default -> request.number("offset", start);
        };
    if (offset < start) {
      throw new HttpError(
          41601, "Offset %d is out of range: the partition starts at %d".formatted(offset, start));
    }
    PageReader.Held held =
        pages.read(
            request.caller(),
            options,
            new PageReader.Range(topic, partition, offset, count, maxBytes));
    try {
      quotas.charge(request.caller(), QuotaKey.FETCHED_BYTES, held.page().fetchedBytes());
      return new Response.Leased(body(held.page(), start, end), held.lease());
    } catch (RuntimeException | Error e) {
      held.lease().close();
      throw e;
    }
  }

  private long offset(TopicView topic, int partition, OffsetSpec spec, ReadOptions options) {
    return Objects.requireNonNull(
        leaders
            .allOffsets(topic, List.of(partition), spec, options.readCommitted())
            .get(partition));
  }

  private static int bounded(Request request, String name, int otherwise, int most) {
    long value = request.number(name, otherwise);
    if (value < 1 || value > most) {
      throw new HttpError(400, "The parameter %s must be from 1 to %d".formatted(name, most));
    }
    return (int) value;
  }

  private static ByteBuffer body(Page page, long start, long end) {
    byte[] head = "{\"records\":[".getBytes(US_ASCII);
    byte[] tail =
        ("],\"next_offset\":"
                + page.nextOffset()
                + ",\"start_offset\":"
                + start
                + ",\"end_offset\":"
                + Math.max(end, page.lines().isEmpty() ? end : page.nextOffset())
                + "}")
            .getBytes(US_ASCII);
    ByteBuffer body =
        ByteBuffer.allocate(
                Math.toIntExact(head.length + page.bytes() + page.lines().size() + tail.length))
            .put(head);
    for (Page.Line line : page.lines()) {
      if (body.position() > head.length) {
        body.put((byte) ',');
      }
      body.put(line.json());
    }
    return body.put(tail).flip();
  }
}
