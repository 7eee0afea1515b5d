package io.barnabas.console.schema;

import io.barnabas.console.web.BadRequestException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The result of decoding a key or value. */
public sealed interface Decoded {
  /** No schema applies to the payload. */
  record Plain() implements Decoded {}

  /**
   * The payload was decoded.
   *
   * @param schema the schema's display name
   */
  record AsJson(ByteBuffer json, String schema) implements Decoded {
    static final String OF_TOPIC = "the topic's schema";

    /**
     * Whether the schema was found by an id in the payload. Such a match may be a coincidence,
     * since any binary data can look like an id.
     */
    public boolean isById() {
      return !schema.equals(OF_TOPIC);
    }
  }

  /** The payload does not match the schema that a user assigned to the topic. */
  record Misfit(String reason) implements Decoded {}

  /** The payload seems to have a schema id, but the schema is unavailable or does not match. */
  record Unresolved(String reason) implements Decoded {}

  record TooLarge(String reason) implements Decoded {}

  /**
   * Returns the JSON, or null if the payload was not decoded.
   *
   * @throws BadRequestException if the payload is too large to decode
   */
  default byte @Nullable [] bytesOrNull() {
    return switch (this) {
      case AsJson decoded -> decoded.json().array();
      case TooLarge(String reason) -> throw new BadRequestException(reason);
      case Plain _, Misfit _, Unresolved _ -> null;
    };
  }
}
