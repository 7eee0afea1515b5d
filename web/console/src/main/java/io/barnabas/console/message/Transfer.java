package io.barnabas.console.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.client.Cluster;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.schema.Decoded;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.schema.PayloadFormat;
import io.barnabas.console.web.Json;
import io.barnabas.console.web.Request;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes a message as a line of an export, or copies it to a topic. */
public final class Transfer {
  private Transfer() {}

  /** Takes the records of an export. */
  interface Sink {
    void write(ConsumerRecord<ByteBuffer, ByteBuffer> record) throws IOException;
  }

  /** The bytes, which an import sends, and beside them what a chosen format makes of them. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record ExportedLine(
      @JsonUnwrapped MessageLine line,
      @Nullable JsonNode decodedKey,
      @Nullable JsonNode decodedValue) {}

  private static @Nullable JsonNode decoded(PayloadFormat format, Supplier<Decoded> decode) {
    return format != PayloadFormat.AUTO && decode.get() instanceof Decoded.AsJson it
        ? Json.exact(it.json().array())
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

  /** Sends a message to a topic once more, with every byte of it. */
  public static void copy(Cluster cluster, Request request, String topic) {
    MessageLine message = MessageLine.of(OneMessage.find(cluster, request));
    boolean keeps =
        Partitioning.of(request).keeps(cluster, topic, Objects.requireNonNull(message.partition()));
    Sending.send(
        cluster,
        (keeps ? message : message.withoutPartition()).to(topic, System.currentTimeMillis()));
  }
}
