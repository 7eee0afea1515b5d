package io.barnabas.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Writes the JSON of all responses, and creates the readers for request bodies. */
public final class JsonCodec {
  private static final JsonMapper WRITER =
      JsonMapper.builder()
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
          .build();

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
