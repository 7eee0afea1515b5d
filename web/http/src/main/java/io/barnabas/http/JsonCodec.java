package io.barnabas.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;

/** Writes the JSON of all responses, and creates the readers for request bodies. */
public final class JsonCodec {
  private static final JsonMapper WRITER =
      JsonMapper.builder()
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
          .build();

  private static final Pattern NEGATIVE_ZERO = Pattern.compile("-0\\.0+");

  private JsonCodec() {}

  /**
   * Builds a reader that accepts exactly one document, does not round numbers, and applies the
   * factory's limits.
   */
  public static JsonMapper.Builder reader(JsonFactory bounded) {
    return JsonMapper.builder(bounded)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
  }

  /** Reads a document with every number as it was written: 1.50 keeps its scale, -0.0 its sign. */
  public static JsonNode exactTree(ObjectMapper reader, JsonParser source) throws IOException {
    try (JsonParser parser =
        new JsonParserDelegate(source) {
          // Jackson makes a double, not a decimal, of a number that says so.
          @Override
          public boolean isNaN() throws IOException {
            return isNegativeZero(source);
          }
        }) {
      JsonNode tree =
          reader
              .reader()
              .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
              .readTree(parser);
      return tree == null ? MissingNode.getInstance() : tree;
    }
  }

  /** Whether the parser is at the one number that a decimal can't hold. */
  public static boolean isNegativeZero(JsonParser parser) throws IOException {
    return parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
        && parser.getTextCharacters()[parser.getTextOffset()] == '-'
        && NEGATIVE_ZERO.matcher(parser.getText()).matches();
  }

  /** A tree, map, list, record or scalar as JSON on one line. */
  public static byte[] bytes(Object value) {
    try {
      return WRITER.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Closing the generator neither closes the stream nor completes the document. */
  public static JsonGenerator generator(OutputStream out) throws IOException {
    return WRITER.createGenerator(out);
  }
}
