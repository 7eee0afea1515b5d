package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ListedOffset;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.console.schema.ValueDecoder;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.EventStream;
import io.barnabas.console.web.Request;
import io.barnabas.metadata.acl.Operation;
import io.barnabas.metadata.acl.ResourceType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells the messages of a topic as they come. */
public final class LiveMessages {
  /** More at a time nobody can read. */
  private static final int MAX_AT_ONCE = 100;

  /** Faster nobody can read, and a browser has to draw it. */
  private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(400);

  private LiveMessages() {}

  /**
   * What came at once.
   *
   * @param left how many more there were, which are not shown
   */
  public record Batch(List<Message> messages, int left) {}

  /**
   * Goes on until the visitor is gone.
   *
   * @throws IOException then
   */
  public static void run(
      Cluster cluster, Request request, @Nullable ValueDecoder decoder, EventStream events)
      throws IOException {
    long only = request.number("partition", -1);
    String topic = request.name("topic");
    Map<TopicPartition, OffsetSpec> latest =
        cluster.topic(topic).partitions().stream()
            .filter(it -> only < 0 || it.index() == only)
            .collect(
                Collectors.toMap(
                    it -> new TopicPartition(topic, it.index()), _ -> OffsetSpec.LATEST));
    OffsetLookup lookup = new OffsetLookup(cluster);
    PartitionReader reader = new PartitionReader(cluster);
    Map<TopicPartition, ListedOffset> seen = lookup.find(latest, false);
    while (true) {
      events.signOfLife();
      LockSupport.parkNanos(PAUSE_NS);
      Map<TopicPartition, ListedOffset> ends = lookup.find(latest, false);
      if (!request.permit().allows(Operation.READ, ResourceType.TOPIC, topic)) {
        throw new BadRequestException(request.user() + " may not read this topic any more");
      }
      Batch batch = between(seen, ends, reader, decoder);
      if (!batch.messages().isEmpty()) {
        events.tell("messages", batch);
      }
      seen = ends;
    }
  }

  /** Reads only what is shown, however busy the topic is. */
  private static Batch between(
      Map<TopicPartition, ListedOffset> seen,
      Map<TopicPartition, ListedOffset> ends,
      PartitionReader reader,
      @Nullable ValueDecoder decoder) {
    List<Message> messages = new ArrayList<>();
    long left = 0;
    for (Map.Entry<TopicPartition, ListedOffset> end : ends.entrySet()) {
      long to = end.getValue().offset();
      long unseen = seen.getOrDefault(end.getKey(), end.getValue()).offset();
      long from = Math.max(unseen, to - (MAX_AT_ONCE - messages.size()));
      left += from - unseen;
      reader.preview(end.getKey(), from, to, decoder, messages::add);
    }
    return new Batch(messages.reversed(), Math.clamp(left, 0, Integer.MAX_VALUE));
  }
}
