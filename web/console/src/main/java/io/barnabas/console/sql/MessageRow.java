package io.barnabas.console.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.message.Payload;
import io.barnabas.console.schema.Decoded;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.web.Json;
import io.barnabas.console.web.JsonPath;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One message. Nothing of it is decoded before it is asked for, and then once. */
final class MessageRow implements Row {
  private final ConsumerRecord<ByteBuffer, ByteBuffer> message;
  private final Decoding decoding;
  private final QueryWarnings caveats;
  private final Map<Column, Optional<Object>> columns = new EnumMap<>(Column.class);
  private final Map<Column, Optional<JsonNode>> documents = new EnumMap<>(Column.class);
  private final Map<Column, Decoded> decodings = new EnumMap<>(Column.class);

  MessageRow(
      ConsumerRecord<ByteBuffer, ByteBuffer> message, Decoding decoding, QueryWarnings caveats) {
    this.caveats = caveats;
    this.message = message;
    this.decoding = decoding;
  }

  @Override
  public QueryWarnings caveats() {
    return caveats;
  }

  @Override
  public boolean knows(Expression expression) {
    return expression instanceof Column
        || expression instanceof Expression.Field
        || expression instanceof Expression.Header;
  }

  @Override
  public @Nullable Object valueOf(Expression expression) {
    return switch (expression) {
      case Column column ->
          columns.computeIfAbsent(column, _ -> Optional.ofNullable(read(column))).orElse(null);
      case Expression.Field field -> field(field);
      case Expression.Header(String name) -> text(header(name));
      default -> throw new IllegalArgumentException(expression.toString());
    };
  }

  private @Nullable Object read(Column column) {
    return switch (column) {
      case PARTITION -> (long) message.partition().partition();
      case OFFSET -> message.offset();
      case TIME -> message.timestampMs();
      case KEY, VALUE -> {
        byte[] json = decoded(column).bytesOrNull();
        JsonNode read = json == null ? null : Json.boundedDocument(json);
        yield json == null ? text(payload(column)) : read == null ? scalar(json) : read.toString();
      }
      case HEADERS ->
          message.headers().stream()
              .map(header -> header.key() + ": " + text(header.value()))
              .collect(Collectors.joining("\n"));
    };
  }

  @Override
  public @Nullable Long binaryNumber(Expression expression) {
    if (expression instanceof Column column && (column == Column.KEY || column == Column.VALUE)) {
      return decoded(column) instanceof Decoded.AsJson ? null : Payload.numberOf(payload(column));
    }
    return expression instanceof Expression.Header(String name)
        ? Payload.numberOf(header(name))
        : null;
  }

  private @Nullable ByteBuffer header(String name) {
    for (RecordHeader header : message.headers()) {
      if (header.key().equals(name)) {
        return header.value();
      }
    }
    return null;
  }

  private @Nullable String text(@Nullable ByteBuffer payload) {
    String text = payload == null ? null : Payload.textOf(payload);
    if (payload == null || text != null) {
      return text;
    }
    caveats.note(QueryWarnings.Kind.BINARY);
    return Payload.textOrHex(payload);
  }

  private @Nullable Object field(Expression.Field field) {
    JsonNode document =
        documents
            .computeIfAbsent(field.document(), it -> Optional.ofNullable(document(it)))
            .orElse(null);
    if (document == null) {
      return null;
    }
    return field.isOfEach() ? ofEach(document, field.path()) : plain(field.path().in(document));
  }

  /** As Kafka Eagle's JSONS: the array with only that field in each element, as a text. */
  private static @Nullable String ofEach(JsonNode array, JsonPath path) {
    if (!array.isArray()) {
      return null;
    }
    String name = String.join(".", path.steps());
    ResultSize size = new ResultSize();
    List<Map<String, String>> elements = new ArrayList<>();
    for (JsonNode element : array) {
      Object value = plain(path.in(element));
      size.add(value == null ? 0 : name.length());
      elements.add(value == null ? Map.of() : Map.of(name, value.toString()));
    }
    return new String(Json.bytes(elements), UTF_8);
  }

  /** Of a schema that is neither record, map nor array. */
  private static @Nullable Object scalar(byte[] json) {
    return plain(Json.read(json, JsonNode.class));
  }

  private static @Nullable Object plain(@Nullable JsonNode node) {
    if (node == null || node.isNull()) {
      return null;
    }
    if (node.isBoolean()) {
      return node.booleanValue();
    }
    return node.isNumber()
        ? Values.canonical(node.decimalValue())
        : node.isTextual() ? node.textValue() : node.toString();
  }

  private @Nullable JsonNode document(Column column) {
    return Payload.document(decoded(column), payload(column));
  }

  private @Nullable ByteBuffer payload(Column column) {
    return column == Column.KEY ? message.key() : message.value();
  }

  private Decoded decoded(Column column) {
    return decodings.computeIfAbsent(
        column,
        _ -> {
          Decoded decoded = column == Column.KEY ? decoding.key(message) : decoding.value(message);
          caveats.note(decoded);
          return decoded;
        });
  }

  /**
   * Why a key or value that was read so far could not be decoded by its id.
   *
   * @param isCompared false if it does no harm that a whole one is hexadecimal digits
   */
  Optional<String> whyUnresolved(boolean isCompared) {
    for (Map.Entry<Column, Decoded> read : decodings.entrySet()) {
      ByteBuffer payload = payload(read.getKey());
      boolean matters =
          documents.containsKey(read.getKey())
              || (isCompared && payload != null && !Payload.mayBeNumber(payload));
      if (matters && read.getValue() instanceof Decoded.Unresolved(String reason)) {
        return Optional.of(reason);
      }
    }
    return Optional.empty();
  }
}
