package io.barnabas.schema.limit;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** Parses the JSON of a schema within the limits. Numbers keep their exact digits. */
public final class SchemaJson {
  /** Allows comments, because Avro's parser has always accepted them. */
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  private static final JsonFactory STANDARD =
      JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private SchemaJson() {}

  public static JsonNode read(String text) throws InvalidSchemaException {
    return read(text, MAPPER.reader());
  }

  /** Reads decimal numbers as doubles, so that they are printed the way Avro prints them. */
  public static JsonNode readWithDoubles(String text) throws InvalidSchemaException {
    return read(text, MAPPER.reader().without(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS));
  }

  private static JsonNode read(String text, ObjectReader reader) throws InvalidSchemaException {
    try {
      measure(text);
      return reader.readTree(text);
    } catch (JsonProcessingException e) {
      JsonLocation at = e.getLocation();
      String where =
          at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
      throw new InvalidSchemaException("Invalid JSON" + where + ": " + e.getOriginalMessage());
    } catch (IOException | NumberFormatException e) {
      throw new InvalidSchemaException("Invalid JSON: " + e.getMessage());
    }
  }

  private static void measure(String text) throws IOException, InvalidSchemaException {
    try (JsonParser parser = MAPPER.createParser(text)) {
      int values = 0;
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token.isScalarValue() || token.isStructStart()) {
          Limits.check(++values, Limits.MAX_JSON_VALUES, "JSON values");
          int depth = parser.getParsingContext().getNestingDepth();
          Limits.check(depth, Limits.MAX_JSON_DEPTH, "nested JSON levels");
        }
      }
      if (values == 0) {
        throw new InvalidSchemaException("The schema is empty");
      }
    }
  }

  /**
   * Whether the text has no comments or duplicate keys, so that all JSON parsers read it the same
   * way.
   */
  public static boolean isStandard(String text) {
    try (JsonParser parser = STANDARD.createParser(text)) {
      parser.nextToken();
      return parser.skipChildren().nextToken() == null;
    } catch (IOException _) {
      return false;
    }
  }

  /** The number of values in a tree, with its root. */
  public static int size(JsonNode node) {
    int size = 1;
    for (JsonNode child : node) {
      size += size(child);
    }
    return size;
  }

  /** A hash that ignores the order of keys, and any difference that a float does not show. */
  public static int looseHash(String text) {
    try {
      return looseHash(readWithDoubles(text));
    } catch (InvalidSchemaException _) {
      return text.hashCode();
    }
  }

  private static int looseHash(JsonNode node) {
    int hash = 0;
    if (node.isObject()) {
      for (Map.Entry<String, JsonNode> member : node.properties()) {
        hash += mix(mix(member.getKey().hashCode()) + looseHash(member.getValue()));
      }
    } else if (node.isArray()) {
      for (JsonNode element : node) {
        hash = mix(hash + 1) + looseHash(element);
      }
    } else {
      // Adding zero turns -0 into 0.
      hash = node.isNumber() ? Float.hashCode((float) node.doubleValue() + 0f) : node.hashCode();
    }
    return hash;
  }

  /** Without it, a sum would not tell which key has which value. */
  private static int mix(int hash) {
    return Long.hashCode(hash * 0x9E3779B97F4A7C15L);
  }

  /** A copy in which the keys of every object are sorted. */
  public static JsonNode sorted(JsonNode node) {
    if (node.isArray()) {
      ArrayNode copy = MAPPER.createArrayNode();
      node.forEach(element -> copy.add(sorted(element)));
      return copy;
    }
    if (node.isObject()) {
      Map<String, JsonNode> members = new TreeMap<>();
      node.properties().forEach(member -> members.put(member.getKey(), sorted(member.getValue())));
      return MAPPER.createObjectNode().setAll(members);
    }
    return node;
  }
}
