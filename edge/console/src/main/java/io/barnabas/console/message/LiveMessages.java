package io.barnabas.console.message;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.StartPosition;
import io.barnabas.console.schema.ValueDecoder;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.EventStream;
import io.barnabas.console.web.Request;
import io.barnabas.metadata.acl.Operation;
import io.barnabas.metadata.acl.ResourceType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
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

  private static final ClientProperties NEWEST =
      new ClientProperties(
          Map.of(
              "max.poll.records", "10000",
              "allow.auto.create.topics", "false",
              "auto.offset.reset", "latest"));

  private static final Duration PATIENCE = Duration.ofSeconds(1);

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
    try (Consumer<ByteBuffer, ByteBuffer> consumer =
        Consumer.open(cluster, NEWEST, Deserializer.buffers(), Deserializer.buffers())) {
      consumer.assign(
          consumer.partitionsOf(request.name("topic")).stream()
              .filter(partition -> only < 0 || partition.partition() == only)
              .collect(Collectors.toMap(partition -> partition, _ -> new StartPosition.Latest())));
      tellAll(request, consumer, decoder, events);
    }
  }

  private static void tellAll(
      Request request,
      Consumer<ByteBuffer, ByteBuffer> consumer,
      @Nullable ValueDecoder decoder,
      EventStream events)
      throws IOException {
    while (true) {
      List<ConsumerRecord<ByteBuffer, ByteBuffer>> records = consumer.poll(PATIENCE);
      if (!request.permit().allows(Operation.READ, ResourceType.TOPIC, request.name("topic"))) {
        throw new BadRequestException(request.user() + " may not read this topic any more");
      }
      if (records.isEmpty()) {
        events.signOfLife();
      } else {
        int left = Math.max(0, records.size() - MAX_AT_ONCE);
        List<Message> newest =
            records.subList(left, records.size()).reversed().stream()
                .map(record -> Message.of(record, Message.PREVIEW_BYTES, decoder))
                .toList();
        events.tell("messages", new Batch(newest, left));
        LockSupport.parkNanos(PAUSE_NS);
      }
    }
  }
}
