package io.barnabas.registry.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.barnabas.client.TopicPartition;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.RecordScanner;
import io.barnabas.registry.http.Caller;
import io.barnabas.registry.http.HttpError;
import io.barnabas.registry.http.HttpJson;
import io.barnabas.schema.decode.Framed;
import io.barnabas.schema.decode.PayloadDecoder;
import io.barnabas.schema.decode.SchemaId;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Renders the records of one page as lines of JSON. Data that can't be rendered in the requested
 * format gets an error field.
 */
final class RecordRenderer {
  private static final int MAX_HEADERS = 1000;
  private static final int MAX_MISSES = 32;

  private final Caller caller;
  private final ReadOptions options;
  private final ProxySchemas schemas;
  private final HttpJson json;
  private final int maxRecordBytes;

  /**
   * Caches the schemas of the previous key and value, so that permissions are not checked for every
   * record.
   */
  private final Map<String, Map.Entry<SchemaId, Optional<PayloadDecoder>>> last = new HashMap<>();

  private int misses;

  RecordRenderer(
      Caller caller, ReadOptions options, ProxySchemas schemas, HttpJson json, int maxRecordBytes) {
    this.caller = caller;
    this.options = options;
    this.schemas = schemas;
    this.json = json;
    this.maxRecordBytes = maxRecordBytes;
  }

  /**
   * Whether the page should end because of too many unknown schema ids. Each costs a request to the
   * leader of {@code _schemas}.
   */
  boolean hasMissedEnough() {
    return misses >= MAX_MISSES;
  }

  byte[] render(TopicPartition partition, RecordScanner record) {
    ObjectNode out =
        JsonNodeFactory.instance
            .objectNode()
            .put("topic", partition.topic())
            .put("partition", partition.partition())
            .put("offset", record.offset())
            .put("timestamp", record.timestampMs());
    long room =
        (long) maxRecordBytes - Math.max(0, record.keyBytes()) - Math.max(0, record.valueBytes());
    Optional<List<RecordHeader>> headers =
        room < 0 ? Optional.empty() : record.headers(MAX_HEADERS, (int) room);
    if (headers.isEmpty()) {
      return HttpJson.bytes(
          out.put(
              "error",
              "The record exceeds the limit of %d bytes or %d headers"
                  .formatted(maxRecordBytes, MAX_HEADERS)));
    }
    put(out, "key", record.keyCopy(), options.keys(), headers.get());
    put(out, "value", record.valueCopy(), options.values(), headers.get());
    if (!headers.get().isEmpty()) {
      ArrayNode list = out.putArray("headers");
      headers
          .get()
          .forEach(it -> list.addObject().put("key", it.key()).put("value", bytesOf(it.value())));
    }
    return HttpJson.bytes(out);
  }

  @SuppressWarnings("ByteBufferBackingArray") // the copy spans its whole backing array
  private void put(
      ObjectNode out,
      String part,
      @Nullable ByteBuffer copy,
      ReadOptions.Format format,
      List<RecordHeader> headers) {
    if (copy == null) {
      out.putNull(part);
      return;
    }
    byte[] bytes = copy.array();
    try {
      switch (format) {
        case BINARY -> out.put(part, bytes);
        case TEXT -> out.put(part, text(bytes));
        case JSON -> out.set(part, tree(bytes));
        case SCHEMA -> putDecoded(out, part, bytes, headers);
      }
    } catch (IOException | InvalidSchemaException e) {
      // Omit the key or value field, because null would look like a tombstone.
      out.put(part + "_error", e.getMessage()).put(part + "_base64", bytes);
    }
  }

  private static String text(byte[] bytes) throws IOException {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new IOException("not UTF-8", e);
    }
  }

  private JsonNode tree(byte[] bytes) throws IOException {
    try {
      JsonNode tree = json.read(bytes);
      if (tree.isMissingNode()) {
        throw new IOException("not JSON: it is empty");
      }
      return tree;
    } catch (HttpError e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void putDecoded(ObjectNode out, String part, byte[] bytes, List<RecordHeader> headers)
      throws IOException, InvalidSchemaException {
    ByteBuffer header =
        header(headers, part.equals("key") ? Framed.KEY_HEADER : Framed.VALUE_HEADER);
    Framed framed =
        Framed.of(ByteBuffer.wrap(bytes), header)
            .orElseThrow(() -> new IOException("it names no schema"));
    String subject = out.path("topic").asText() + "-" + part;
    var known = last.get(part);
    if (known == null || !known.getKey().equals(framed.id())) {
      known = Map.entry(framed.id(), schemas.decoder(caller, framed.id().under(subject)));
      last.put(part, known);
      misses += known.getValue().isEmpty() ? 1 : 0;
    }
    PayloadDecoder decoder =
        known.getValue().orElseThrow(() -> new IOException(ProxySchemas.notFound(framed.id())));
    // A line break is only white space in JSON, but would end a server-sent event.
    String line = text(decoder.jsonOf(framed)).replace('\n', ' ').replace('\r', ' ');
    out.putRawValue(part, new RawValue(line));
    if (framed.id() instanceof SchemaId.Numeric(int id)) {
      out.put(part + "_schema_id", id);
    }
  }

  private static @Nullable ByteBuffer header(List<RecordHeader> headers, String name) {
    return headers.reversed().stream()
        .filter(it -> it.key().equals(name))
        .findFirst()
        .map(RecordHeader::value)
        .orElse(null);
  }

  private static byte @Nullable [] bytesOf(@Nullable ByteBuffer buffer) {
    return buffer == null
        ? null
        : ByteBuffer.allocate(buffer.remaining()).put(buffer.duplicate()).array();
  }
}
