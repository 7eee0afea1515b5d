package io.barnabas.console.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.RecordMetadata;
import io.barnabas.client.produce.Sent;
import io.barnabas.console.cluster.ScheduleTargets;
import io.barnabas.console.schema.Decoded;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.schema.PayloadFormat;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import io.barnabas.console.web.Request;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import io.barnabas.observability.status.ConsoleMemory;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.LineNumberReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes messages into a file and sends those of a file: a JSON document in each line. */
public final class Transfer {
  private static final int MAX_UNACKNOWLEDGED = 10_000;

  private Transfer() {}

  /** What is to be exported; throws {@link ClientException} if a part of it is unavailable. */
  static TopicOffsets plan(Cluster cluster, Request request) {
    TopicOffsets offsets =
        new TopicOffsets(
            cluster,
            request.name("topic"),
            TopicOffsets.chosen(cluster, request),
            Isolation.READ_COMMITTED);
    offsets.requireAll();
    return offsets;
  }

  /** Takes the records of an export. */
  interface Sink {
    void write(ConsumerRecord<ByteBuffer, ByteBuffer> record) throws IOException;
  }

  static void export(Cluster cluster, TopicOffsets offsets, Sink sink) throws IOException {
    PartitionReader reader = new PartitionReader(cluster, Isolation.READ_COMMITTED);
    PartitionReader.Visitor visitor =
        (record, _) -> {
          try {
            sink.write(record);
            return true;
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    try {
      offsets
          .available()
          .forEach(it -> reader.read(it, offsets.start(it), offsets.end(it), visitor));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** The bytes, which an import sends, and beside them what a chosen format makes of them. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ExportedLine(
      @JsonUnwrapped MessageLine line,
      @Nullable JsonNode decodedKey,
      @Nullable JsonNode decodedValue) {}

  private static @Nullable JsonNode decoded(PayloadFormat format, Supplier<Decoded> decode) {
    return format != PayloadFormat.AUTO && decode.get() instanceof Decoded.AsJson it
        ? Json.read(it.json().array(), JsonNode.class)
        : null;
  }

  static void writeLine(
      ConsumerRecord<ByteBuffer, ByteBuffer> record, Decoding decoding, OutputStream out)
      throws IOException {
    out.write(
        Json.bytes(
            new ExportedLine(
                MessageLine.of(record),
                decoded(decoding.formats().key(), () -> decoding.key(record)),
                decoded(decoding.formats().value(), () -> decoding.value(record)))));
    out.write('\n');
  }

  static int importFrom(
      Cluster cluster, String topic, byte[] file, ImportTimes times, Partitioning partitioning)
      throws IOException {
    // Both passes judge by one moment, or the second could refuse what the first has let through.
    long nowMs = System.currentTimeMillis();
    IntSummaryStatistics partitions = new IntSummaryStatistics();
    forEachLine(
        file,
        line ->
            partitions.accept(
                Objects.requireNonNullElse(
                    line.timed(times, nowMs).to(topic, nowMs).partition(), 0)));
    boolean keeps = partitioning.keeps(cluster, topic, partitions.getMax());
    if (!ScheduleTargets.consumedFrom(cluster, topic).equals(topic)) {
      forEachLine(file, Transfer::requireNoReceipt);
    }
    List<Sent> unacknowledged = new ArrayList<>();
    AtomicInteger count = new AtomicInteger();
    try (Producer<ByteBuffer, ByteBuffer> producer = Sending.open(cluster)) {
      forEachLine(
          file,
          line -> {
            MessageLine placed = keeps ? line : line.withoutPartition();
            unacknowledged.add(producer.send(placed.timed(times, nowMs).to(topic, nowMs)));
            if (count.incrementAndGet() % MAX_UNACKNOWLEDGED == 0) {
              await(producer, unacknowledged);
              unacknowledged.clear();
            }
          });
      await(producer, unacknowledged);
    } catch (ClientException e) {
      throw new ClientException(
          "the import is incomplete, up to %d of %d messages were written: %s"
              .formatted(count.get(), partitions.getCount(), e.getMessage()),
          e);
    }
    return count.get();
  }

  private static void requireNoReceipt(MessageLine line) {
    if (line.headers() != null
        && line.headers().stream().anyMatch(it -> ScheduleHeaders.DONE.equals(it.name()))) {
      throw new BadRequestException(
          "nothing was sent. This is a receipt (schedule-done), so the file also has delivered messages, which would be delivered again. Export only the pending messages, on the topic's Scheduled tab");
    }
  }

  static void forEachLine(byte[] file, Consumer<MessageLine> sink) throws IOException {
    requireShortLines(file);
    int number = 0;
    try {
      LineNumberReader lines = UserText.lines(new ByteArrayInputStream(file), "the file");
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        number = lines.getLineNumber();
        String json = UserText.strip(line);
        if (!json.isEmpty()) {
          sink.accept(MessageLineParser.parse(json));
        }
      }
    } catch (UserTextException e) {
      throw new BadRequestException(String.valueOf(e.getMessage()));
    } catch (BadRequestException | IllegalArgumentException e) {
      throw new BadRequestException("line " + number + ": " + e.getMessage());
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
    boolean keeps =
        Partitioning.of(request).keeps(cluster, topic, Objects.requireNonNull(message.partition()));
    Sending.send(
        cluster,
        (keeps ? message : message.withoutPartition()).to(topic, System.currentTimeMillis()));
  }

  /** Returns when all are written. */
  private static void await(Producer<ByteBuffer, ByteBuffer> producer, List<Sent> sent) {
    producer.flush();
    for (Sent one : sent) {
      RecordMetadata _ = one.await();
    }
  }
}
