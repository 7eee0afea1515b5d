package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.Serializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ListedOffset;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.RecordMetadata;
import io.barnabas.client.produce.Sent;
import io.barnabas.console.figures.ConsoleMemory;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import io.barnabas.console.web.Request;
import io.barnabas.environment.text.UserLines;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Writes messages into a file and sends those of a file: a JSON document in each line. */
public final class Transfer {
  private static final int MAX_UNACKNOWLEDGED = 10_000;

  private Transfer() {}

  /**
   * Writes what a read_committed consumer sees now, partition by partition.
   *
   * @throws IOException if nobody takes them any more
   */
  public static void exportTo(Cluster cluster, Request request, OutputStream out)
      throws IOException {
    PartitionReader reader = PartitionReader.ofCommitted(cluster);
    String topic = request.name("topic");
    long only = request.number("partition", -1);
    Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
    cluster.topic(topic).partitions().stream()
        .filter(partition -> only < 0 || partition.index() == only)
        .forEach(
            partition ->
                wanted.put(new TopicPartition(topic, partition.index()), OffsetSpec.LATEST));
    Map<TopicPartition, ListedOffset> ends = new OffsetLookup(cluster).find(wanted, true);
    try {
      ends.entrySet().stream()
          .sorted(Comparator.comparing(end -> end.getKey().partition()))
          .forEach(end -> write(reader, end.getKey(), end.getValue().offset(), out));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static void write(
      PartitionReader reader, TopicPartition partition, long end, OutputStream out) {
    reader.read(
        partition,
        0,
        end,
        message -> {
          try {
            out.write(Json.bytes(MessageLine.of(message)));
            out.write('\n');
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          return true;
        });
  }

  /**
   * Sends the messages of a file. Nothing is sent if one of its lines can't be read: they are read
   * twice, which takes less memory than to keep them.
   *
   * @return how many there were
   * @throws BadRequestException with the line that is broken
   */
  public static int importFrom(Cluster cluster, String topic, byte[] file) throws IOException {
    return importFrom(cluster, topic, file, ImportTimes.KEEP);
  }

  static int importFrom(Cluster cluster, String topic, byte[] file, ImportTimes times)
      throws IOException {
    // Both passes judge by one moment, or the second could refuse what the first has let through.
    long nowMs = System.currentTimeMillis();
    forEachMessage(file, topic, times, nowMs, _ -> {});
    List<Sent> unacknowledged = new ArrayList<>();
    AtomicInteger count = new AtomicInteger();
    try (Producer<ByteBuffer, ByteBuffer> producer = open(cluster)) {
      forEachMessage(
          file,
          topic,
          times,
          nowMs,
          message -> {
            unacknowledged.add(producer.send(message));
            if (count.incrementAndGet() % MAX_UNACKNOWLEDGED == 0) {
              await(producer, unacknowledged);
              unacknowledged.clear();
            }
          });
      await(producer, unacknowledged);
    }
    return count.get();
  }

  static void forEachMessage(
      byte[] file, String topic, Consumer<ProducerRecord<ByteBuffer, ByteBuffer>> sink)
      throws IOException {
    forEachMessage(file, topic, ImportTimes.KEEP, System.currentTimeMillis(), sink);
  }

  private static void forEachMessage(
      byte[] file,
      String topic,
      ImportTimes times,
      long nowMs,
      Consumer<ProducerRecord<ByteBuffer, ByteBuffer>> sink)
      throws IOException {
    requireShortLines(file);
    UserLines lines = new UserLines(new ByteArrayInputStream(file), "the file");
    try {
      for (String line = lines.next(); line != null; line = lines.next()) {
        String json = UserText.strip(line);
        if (!json.isEmpty()) {
          sink.accept(MessageLineParser.parse(json).timed(times, nowMs).to(topic, nowMs));
        }
      }
    } catch (UserTextException e) {
      throw new BadRequestException(String.valueOf(e.getMessage()));
    } catch (BadRequestException | IllegalArgumentException e) {
      throw new BadRequestException("line " + lines.number() + ": " + e.getMessage());
    }
  }

  /** A line is in memory several times over while it is parsed. */
  private static void requireShortLines(byte[] file) {
    int start = 0;
    for (int at = 0; at < file.length; at++) {
      if (file[at] == '\n' || file[at] == '\r') {
        start = at + 1;
      } else if (at - start > ConsoleMemory.MESSAGE_BYTES) {
        throw new BadRequestException(
            "the line at byte %d is longer than %d bytes; each message needs a line of its own"
                .formatted(start, ConsoleMemory.MESSAGE_BYTES));
      }
    }
  }

  /** Sends a message to a topic once more, with every byte of it. */
  public static void copy(Cluster cluster, Request request, String topic) {
    MessageLine message = MessageLine.of(OneMessage.find(cluster, request));
    try (Producer<ByteBuffer, ByteBuffer> producer = open(cluster)) {
      await(producer, List.of(producer.send(message.to(topic, System.currentTimeMillis()))));
    }
  }

  private static Producer<ByteBuffer, ByteBuffer> open(Cluster cluster) {
    return Producer.open(cluster, Sending.SOON, Serializer.buffers(), Serializer.buffers());
  }

  /** Returns when all are written. */
  private static void await(Producer<ByteBuffer, ByteBuffer> producer, List<Sent> sent) {
    producer.flush();
    for (Sent one : sent) {
      RecordMetadata _ = one.await();
    }
  }
}
