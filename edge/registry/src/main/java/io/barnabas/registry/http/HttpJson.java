package io.barnabas.registry.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.barnabas.http.JsonCodec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;

/** Reads JSON within limits and without rounding numbers, and writes it. */
public final class HttpJson {
  private static final int MAX_DEPTH = 100;
  private static final byte[] MARK = "\ufeff".getBytes(UTF_8);

  private final JsonMapper reader;

  public HttpJson(int maxTokens) {
    JsonFactory factory =
        JsonFactory.builder()
            .streamReadConstraints(
                StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxTokenCount(maxTokens)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            // The table of names would outlive the request.
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();
    reader =
        JsonCodec.reader(factory).disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES).build();
  }

  /**
   * A missing node for no bytes.
   *
   * @throws HttpError 400 for what is no JSON, 413 for too much of it
   */
  public JsonNode read(byte[] bytes) {
    try {
      return reader.readTree(strictly(bytes));
    } catch (CharacterCodingException e) {
      throw new HttpError(400, "Invalid JSON: not UTF-8");
    } catch (StreamConstraintsException e) {
      throw new HttpError(
          413, "JSON too large: " + e.getOriginalMessage().replaceAll(", from `[^`]*`", ""));
    } catch (JsonProcessingException e) {
      throw new HttpError(400, "Invalid JSON: " + e.getOriginalMessage());
    } catch (IOException | NumberFormatException e) {
      throw new HttpError(400, "Invalid JSON: " + e.getMessage());
    }
  }

  /** Given bytes, Jackson would guess their encoding, and replace what is malformed. */
  private static Reader strictly(byte[] bytes) {
    int start =
        Arrays.equals(bytes, 0, Math.min(MARK.length, bytes.length), MARK, 0, MARK.length)
            ? MARK.length
            : 0;
    return new InputStreamReader(
        new ByteArrayInputStream(bytes, start, bytes.length - start), UTF_8.newDecoder());
  }

  /** A tree, map, list, record or scalar as JSON on one line. */
  public static byte[] bytes(Object value) {
    return JsonCodec.bytes(value);
  }
}
