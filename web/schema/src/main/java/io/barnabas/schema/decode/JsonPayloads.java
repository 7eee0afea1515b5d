package io.barnabas.schema.decode;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.encode.EncodingBudget;
import io.barnabas.schema.encode.EncodingException;
import io.barnabas.schema.encode.PayloadEncoder;
import io.barnabas.schema.limit.ValueTooLargeException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Decodes JSON Schema payloads, which are already JSON. They are checked for well-formedness, but
 * not validated against the schema.
 */
record JsonPayloads(PayloadEncoder encoder) implements PayloadDecoder {
  private static final int MAX_DEPTH = 200;

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
          .build();

  @Override
  public byte[] jsonOf(Framed payload) throws IOException {
    byte[] json = new byte[payload.body().remaining()];
    payload.body().duplicate().get(json);
    // Decode as strict UTF-8. Given raw bytes, Jackson would also accept UTF-16 and a byte order
    // mark.
    try (JsonParser in =
        JSON.createParser(
            new InputStreamReader(
                new ByteArrayInputStream(json), StandardCharsets.UTF_8.newDecoder()))) {
      if (in.nextToken() == null || in.skipChildren().nextToken() != null) {
        throw new IOException("it is not one JSON value");
      }
    } catch (StreamConstraintsException _) {
      throw new ValueTooLargeException();
    } catch (JsonProcessingException | CharacterCodingException e) {
      throw new IOException("it is not JSON", e);
    }
    return json;
  }

  @Override
  public byte[] replace(Framed original, JsonNode value, EncodingBudget budget)
      throws EncodingException {
    return encoder.encode(value, budget);
  }
}
