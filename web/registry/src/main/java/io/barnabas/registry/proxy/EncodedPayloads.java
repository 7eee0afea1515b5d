package io.barnabas.registry.proxy;

import io.barnabas.registry.http.HttpError;
import io.barnabas.registry.http.HttpJson;
import io.barnabas.schema.encode.EncodingBudget;
import io.barnabas.schema.encode.EncodingException;
import io.barnabas.schema.encode.PayloadEncoder;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The encoded keys or values of a produce request, before the schema id is prepended.
 *
 * @param payloads one entry per record; null if the record has no key or value
 */
record EncodedPayloads(List<byte @Nullable []> payloads, Optional<ProxySchemas.Chosen> schema) {
  /**
   * Encodes the key or value of each record.
   *
   * @param texts the JSON texts, which are replaced in place by their payloads to save memory
   * @param part "key" or "value"
   * @throws HttpError if encoding fails; the message names the record and the field
   */
  static EncodedPayloads of(
      List<byte @Nullable []> texts,
      String part,
      EmbeddedFormat format,
      Optional<ProxySchemas.Chosen> schema,
      HttpJson json,
      EncodingBudget budget) {
    for (int i = 0; format != EmbeddedFormat.JSON && i < texts.size(); i++) {
      byte[] text = texts.get(i);
      try {
        if (text != null) {
          texts.set(
              i,
              format == EmbeddedFormat.BINARY
                  ? base64(text)
                  : encoderOf(part, schema).encode(json.read(text), budget));
        }
      } catch (EncodingException e) {
        throw new HttpError(
            format == EmbeddedFormat.BINARY ? 422 : 42203,
            "records[%d].%s%s: %s".formatted(i, part, e.path(), e.getMessage()));
      }
    }
    return new EncodedPayloads(texts, schema);
  }

  private static PayloadEncoder encoderOf(String part, Optional<ProxySchemas.Chosen> schema) {
    return schema
        .orElseThrow(
            () ->
                new HttpError(
                    part.equals("key") ? 42201 : 42202,
                    "Records with a %1$s need %1$s_schema or %1$s_schema_id".formatted(part)))
        .encoder();
  }

  /** {@link ProduceBody} has rewritten the JSON text, and escapes no character of base64. */
  private static byte[] base64(byte[] text) throws EncodingException {
    if (text[0] != '"') {
      throw new EncodingException("expected a string in base64");
    }
    try {
      return Base64.getDecoder().decode(Arrays.copyOfRange(text, 1, text.length - 1));
    } catch (IllegalArgumentException _) {
      throw new EncodingException(
          "expected base64: letters, digits, + and /, with = only at the end and no line breaks");
    }
  }

  /** One record's payload as it is stored, with the schema id if there is one. */
  byte @Nullable [] framed(int index, @Nullable Integer id) {
    byte[] payload = payloads.get(index);
    return payload == null || id == null ? payload : PayloadEncoder.framed(id, payload);
  }

  long bytes() {
    return payloads.stream().mapToLong(it -> it == null ? 0 : it.length).sum();
  }
}
