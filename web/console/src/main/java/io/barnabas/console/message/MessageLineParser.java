package io.barnabas.console.message;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.console.message.MessageLine.Bytes;
import io.barnabas.console.message.MessageLine.Header;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses a line of an import. Besides the export format, it accepts hand-written forms: a key or
 * value as plain text or JSON, headers as an object, and a time in ISO 8601.
 */
record MessageLineParser(String line, JsonParser parser) {
  private static final ObjectMapper MAPPER =
      new ObjectMapper(Json.boundedFactory()).enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
  private static final Pattern PARTITION = Pattern.compile("\\d{1,9}");

  /**
   * @throws BadRequestException if the line is malformed
   */
  static MessageLine parse(String line) throws IOException {
    try (JsonParser parser = MAPPER.createParser(line.toCharArray())) {
      require(
          parser.nextToken() == JsonToken.START_OBJECT, "expected one JSON object in each line");
      MessageLine message = new MessageLineParser(line, parser).message();
      require(parser.nextToken() == null, "a second document begins; give it a line of its own");
      return message;
    } catch (JsonProcessingException e) {
      throw new BadRequestException("not one JSON object: " + e.getOriginalMessage());
    }
  }

  private MessageLine message() throws IOException {
    Integer partition = null;
    Long time = null;
    Bytes key = null;
    Bytes value = null;
    List<Header> headers = null;
    for (String field = nextField(); field != null; field = nextField()) {
      switch (field) {
        case "topic", "offset", "decodedKey", "decodedValue" -> parser.skipChildren();
        case "partition" -> partition = partition();
        case "time", "timestamp" -> time = time();
        case "key" -> key = bytes();
        case "value" -> value = bytes();
        case "headers" -> headers = headers();
        default ->
            throw new BadRequestException(
                "unknown field '"
                    + field
                    + "'; a message has key, value, headers, time and partition");
      }
    }
    return new MessageLine(partition, null, time, key, value, headers);
  }

  /**
   * Advances to the next field's value and returns the field's name, or null at the end of the
   * object.
   */
  private @Nullable String nextField() throws IOException {
    String name = parser.nextFieldName();
    if (name != null) {
      parser.nextToken();
    }
    return name;
  }

  private @Nullable Integer partition() throws IOException {
    String text = parser.getText().strip();
    if (parser.hasToken(JsonToken.VALUE_NULL) || text.equals("-1")) {
      return null;
    }
    require(PARTITION.matcher(text).matches(), "the partition must be a non-negative integer");
    return Integer.valueOf(text);
  }

  private @Nullable Long time() throws IOException {
    if (parser.hasToken(JsonToken.VALUE_NULL)) {
      return null;
    }
    if (parser.currentToken().isNumeric()) {
      return parser.getLongValue();
    }
    String text = parser.getText().strip();
    try {
      return text.matches("-?\\d{1,18}")
          ? Long.parseLong(text)
          : OffsetDateTime.parse(text).toInstant().toEpochMilli();
    } catch (DateTimeParseException | ArithmeticException e) {
      throw new BadRequestException(
          "the time '" + text + "' is neither milliseconds nor like 2026-01-31T13:00:00Z");
    }
  }

  /** JSON is sent as it is written, so that no number is rounded. */
  private @Nullable Bytes bytes() throws IOException {
    if (parser.currentToken().isScalarValue()) {
      return parser.hasToken(JsonToken.VALUE_NULL) ? null : new Bytes(parser.getText(), null);
    }
    int start = (int) parser.currentTokenLocation().getCharOffset();
    JsonNode node = parser.readValueAsTree();
    JsonNode text = node.path("text");
    JsonNode base64 = node.path("base64");
    int exportedFields = (text.isValueNode() ? 1 : 0) + (base64.isValueNode() ? 1 : 0);
    return exportedFields > 0 && exportedFields == node.size()
        ? new Bytes(text.asText(null), base64.asText(null))
        : new Bytes(line.substring(start, (int) parser.currentLocation().getCharOffset()), null);
  }

  private List<Header> headers() throws IOException {
    List<Header> headers = new ArrayList<>();
    if (parser.hasToken(JsonToken.START_OBJECT)) {
      for (String name = nextField(); name != null; name = nextField()) {
        headers.add(new Header(name, bytes()));
      }
    } else if (parser.hasToken(JsonToken.START_ARRAY)) {
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        headers.add(header());
      }
    } else {
      require(parser.hasToken(JsonToken.VALUE_NULL), "headers must be an object or an array");
    }
    return headers;
  }

  private Header header() throws IOException {
    String form = "a header must be an object with a name and a value";
    require(parser.hasToken(JsonToken.START_OBJECT), form);
    String name = null;
    Bytes value = null;
    for (String field = nextField(); field != null; field = nextField()) {
      switch (field) {
        case "name", "key" -> name = parser.readValueAs(String.class);
        case "value" -> value = bytes();
        default -> throw new BadRequestException(form);
      }
    }
    if (name == null) {
      throw new BadRequestException(form);
    }
    return new Header(name, value);
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new BadRequestException(otherwise);
    }
  }
}
