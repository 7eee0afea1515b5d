package io.barnabas.console.schema;

import io.barnabas.console.registry.SubjectEncoder;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.environment.Internal;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Turns typed keys and values into the bytes that the consumers of a topic expect.
 *
 * @param schemaFile the name of the file that a user gave to the topic, or empty
 */
@Internal
public record Encoding(Optional<SubjectEncoder> encoder, String topic, String schemaFile) {
  public static final Encoding PLAIN = new Encoding(Optional.empty(), "", "");

  /** Empty if the key is to be sent as text. */
  public Optional<ByteBuffer> key(String text) {
    return encoder.flatMap(it -> it.encode(topic + "-key", text));
  }

  /** Empty if the value is to be sent as text. */
  public Optional<ByteBuffer> value(String text) {
    Optional<ByteBuffer> encoded = encoder.flatMap(it -> it.encode(topic + "-value", text));
    // The file does not say whether consumers expect an id before the value, or which.
    if (encoded.isEmpty() && !schemaFile.isEmpty()) {
      throw new BadRequestException(
          "nothing was sent: %s has the schema %s, but no subject to encode with. Register %s-value, or choose plain text"
              .formatted(topic, schemaFile, topic));
    }
    return encoded;
  }
}
