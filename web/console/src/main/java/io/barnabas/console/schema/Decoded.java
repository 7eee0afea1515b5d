package io.barnabas.console.schema;

import io.barnabas.console.web.BadRequestException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** What a schema has made of a key or a value. */
public sealed interface Decoded {
  /** No schema is meant for it. */
  record Plain() implements Decoded {}

  /**
   * It was decoded.
   *
   * @param schema names it for a person
   */
  record AsJson(ByteBuffer json, String schema) implements Decoded {
    static final String OF_TOPIC = "the topic's schema";

    /** Other binary data may look like an id, and fit its schema by chance. */
    public boolean isById() {
      return !schema.equals(OF_TOPIC);
    }
  }

  /** The schema that a user gave to the topic does not fit. */
  record Misfit(String reason) implements Decoded {}

  /** It seems to name a schema of the registry, which could not be had or does not fit. */
  record Unresolved(String reason) implements Decoded {}

  record TooLarge(String reason) implements Decoded {}

  /**
   * Null unless it was decoded.
   *
   * @throws BadRequestException if it is too large to tell
   */
  default byte @Nullable [] bytesOrNull() {
    return switch (this) {
      case AsJson decoded -> decoded.json().array();
      case TooLarge(String reason) -> throw new BadRequestException(reason);
      case Plain _, Misfit _, Unresolved _ -> null;
    };
  }
}
