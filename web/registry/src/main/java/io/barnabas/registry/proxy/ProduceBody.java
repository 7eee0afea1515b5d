package io.barnabas.registry.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.http.JsonCodec;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.RecordHeader;
import io.barnabas.registry.http.HttpError;
import io.barnabas.registry.http.HttpJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A produce request, parsed as it arrives. Keys and values are kept as JSON text rather than trees,
 * and encoded later because the schema may follow the records. Unknown fields are rejected.
 */
final class ProduceBody {
  /**
   * The record limit for a request whose records average less than {@link #TINY_BYTES}. Each record
   * has a memory overhead beyond its text.
   */
  private static final int MAX_TINY_RECORDS = 250_000;

  private static final int MAX_SCHEDULED_RECORDS = 10_000;

  /** Smaller than even a log line with a timestamp. */
  private static final int TINY_BYTES = 24;

  private static final List<String> FIELDS =
      List.of("records", "key_schema", "key_schema_id", "value_schema", "value_schema_id");
  private static final List<String> RECORD_FIELDS =
      List.of(
          "key",
          "value",
          "partition",
          "schedule_delay",
          "schedule_at",
          "schedule_id",
          "schedule_cancel");

  private static final Pattern NUMBER = Pattern.compile("(\\d{1,10})(\\.0+)?");

  private final HttpJson json;
  private final JsonParser parser;
  private final ByteArrayOutputStream text = new ByteArrayOutputStream();
  private final JsonGenerator copier;

  private final ObjectNode schemas = JsonNodeFactory.instance.objectNode();
  private final List<byte @Nullable []> keys = new ArrayList<>();
  private final List<byte @Nullable []> values = new ArrayList<>();
  private final List<@Nullable Integer> partitions = new ArrayList<>();
  private final Map<Integer, List<RecordHeader>> headers = new HashMap<>();
  private long textBytes;

  private ProduceBody(HttpJson json, JsonParser parser) throws IOException {
    this.json = json;
    this.parser = parser;
    copier = JsonCodec.generator(text).setRootValueSeparator(null);
  }

  /**
   * @param ofPath the partition from the URL, used for records that specify none
   */
  static ProduceBody read(InputStream in, HttpJson json, @Nullable Integer ofPath)
      throws IOException {
    return json.scan(
        in,
        parser -> {
          ProduceBody body = new ProduceBody(json, parser);
          body.readFields(ofPath);
          body.copier.close();
          return body;
        });
  }

  private void readFields(@Nullable Integer ofPath) throws IOException {
    if (parser.nextToken() != JsonToken.START_OBJECT) {
      throw noObject("The body", FIELDS);
    }
    for (String field; (field = parser.nextFieldName()) != null; ) {
      parser.nextToken();
      switch (field) {
        case "records" -> readRecords(ofPath);
        case "key_schema", "value_schema" -> {
          if (!isBlank()) {
            schemas.set(field, json.read(copy()));
          }
        }
        case "key_schema_id", "value_schema_id" -> {
          if (!isBlank()) {
            schemas.put(field, number(field + " must be a number"));
          }
        }
        default -> throw unknown("The body", field, FIELDS);
      }
    }
    if (values.isEmpty()) {
      throw noRecords();
    }
  }

  private void readRecords(@Nullable Integer ofPath) throws IOException {
    if (parser.currentToken() != JsonToken.START_ARRAY) {
      throw noRecords();
    }
    if (!values.isEmpty()) {
      throw new HttpError(422, "records is given twice");
    }
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      if (values.size() >= MAX_TINY_RECORDS && textBytes < (long) TINY_BYTES * values.size()) {
        throw new HttpError(
            413,
            "records exceeds the limit of %d records of under %d bytes on average"
                .formatted(MAX_TINY_RECORDS, TINY_BYTES));
      }
      readRecord(ofPath);
    }
  }

  private void readRecord(@Nullable Integer ofPath) throws IOException {
    if (parser.currentToken() != JsonToken.START_OBJECT) {
      throw noObject(record(), RECORD_FIELDS);
    }
    byte[] key = null;
    byte[] value = null;
    Integer partition = ofPath;
    for (String field; (field = parser.nextFieldName()) != null; ) {
      boolean isNull = parser.nextToken() == JsonToken.VALUE_NULL;
      switch (field) {
        case "key" -> key = isNull ? null : copy();
        case "value" -> value = isNull ? null : copy();
        case "partition" -> {
          if (!isBlank()) {
            partition = number(record() + ".partition must be a number from 0");
          }
        }
        case "schedule_delay", "schedule_at", "schedule_id", "schedule_cancel" -> {
          if (!isNull) {
            addHeader(field);
          }
        }
        default -> throw unknown(record(), field, RECORD_FIELDS);
      }
    }
    keys.add(key);
    values.add(value);
    partitions.add(partition);
  }

  private void addHeader(String field) throws IOException {
    String name = field.replace('_', '-');
    String value = parser.getText();
    if (!parser.currentToken().isScalarValue()
        || value.isEmpty()
        || headersOf(values.size()).size() > 1) {
      throw new HttpError(
          422,
          record()
              + " must have a string in one of schedule_delay, schedule_at and schedule_cancel, and may have a schedule_id");
    }
    if (headers.size() > MAX_SCHEDULED_RECORDS) {
      throw new HttpError(
          413, "A request can schedule at most %d records".formatted(MAX_SCHEDULED_RECORDS));
    }
    try {
      if (name.equals(ScheduleHeaders.DELAY)) {
        var _ = ScheduleHeaders.delayMs(value);
      } else if (name.equals(ScheduleHeaders.AT)) {
        ScheduleHeaders.requireWithinLimit(
            ScheduleHeaders.timeMs(value), System.currentTimeMillis());
      }
    } catch (IllegalArgumentException e) {
      throw new HttpError(422, record() + ": " + e.getMessage());
    }
    textBytes += name.length() + value.length();
    headers
        .computeIfAbsent(values.size(), _ -> new ArrayList<>(2))
        .add(new RecordHeader(name, UTF_8.encode(value)));
  }

  /** The headers that schedule or cancel a record. */
  List<RecordHeader> headersOf(int index) {
    return headers.isEmpty() ? List.of() : headers.getOrDefault(index, List.of());
  }

  /**
   * Checks that records have scheduling fields if and only if the topic is a schedule topic. An
   * ordinary topic would deliver a scheduled record immediately.
   */
  void requireSuitedTo(String topic, boolean isScheduleTopic) {
    if (!isScheduleTopic && !headers.isEmpty()) {
      throw new HttpError(
          422,
          topic
              + " is not a schedule topic. Create one with the config schedule.target, and post to that");
    }
    for (int i = 0; isScheduleTopic && i < values.size(); i++) {
      if (headersOf(i).stream().filter(it -> !it.key().equals(ScheduleHeaders.ID)).count() != 1) {
        throw new HttpError(
            422,
            "records[%d] needs one of schedule_delay, schedule_at and schedule_cancel: %s is a schedule topic"
                .formatted(i, topic));
      }
    }
  }

  private String record() {
    return "records[" + values.size() + "]";
  }

  private byte[] copy() throws IOException {
    text.reset();
    boolean repeatsAKey = json.copyFindingRepeats(parser, copier);
    copier.flush();
    textBytes += text.size();
    return repeatsAKey ? HttpJson.bytes(json.read(text.toByteArray())) : text.toByteArray();
  }

  /** Treats a blank string like null, because template-based clients send it for missing values. */
  private boolean isBlank() throws IOException {
    return parser.currentToken() == JsonToken.VALUE_NULL
        || (parser.currentToken() == JsonToken.VALUE_STRING && parser.getText().isBlank());
  }

  /** Accepts 1, "1" and 1.0, as Confluent's proxy does. */
  private int number(String otherwise) throws IOException {
    Matcher number = NUMBER.matcher(parser.getText().strip());
    if (!number.matches() || Long.parseLong(number.group(1)) > Integer.MAX_VALUE) {
      throw new HttpError(422, otherwise);
    }
    return Integer.parseInt(number.group(1));
  }

  private static HttpError noRecords() {
    return new HttpError(422, "records must be an array of at least one record");
  }

  private static HttpError noObject(String name, List<String> known) {
    return new HttpError(422, name + " must be an object with " + String.join(", ", known));
  }

  private static HttpError unknown(String name, String field, List<String> known) {
    return new HttpError(
        422,
        "%s has the unknown field '%.100s'; known are %s"
            .formatted(name, field, String.join(", ", known)));
  }

  /** The request's schema and schema id fields. */
  JsonNode schemas() {
    return schemas;
  }

  /** Each record's key, or null if it has none. The caller may modify the list. */
  List<byte @Nullable []> keys() {
    return keys;
  }

  /** Each record's value, or null for a tombstone. The caller may modify the list. */
  List<byte @Nullable []> values() {
    return values;
  }

  /** Each record's partition, or null to let the producer choose. */
  List<@Nullable Integer> partitions() {
    return partitions;
  }

  /** The total size of all keys, values and schemas. */
  long textBytes() {
    return textBytes;
  }
}
