package io.barnabas.console.schema;

import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.registry.SubjectEncoder;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.environment.Internal;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Turns typed keys and values into the bytes that the consumers of a topic expect.
 *
 * @param schemaFile the name of the file that a user gave to the topic, or empty
 * @param recent asked only where there is no subject
 */
@Internal
public record Encoding(
    Optional<SubjectEncoder> encoder,
    String topic,
    String schemaFile,
    Decoding decoding,
    Sample recent) {
  public static final Encoding PLAIN =
      new Encoding(Optional.empty(), "", "", Decoding.by(null), _ -> false);

  /** Some of the topic's messages. */
  public interface Sample {
    boolean anyMatch(Predicate<ConsumerRecord<ByteBuffer, ByteBuffer>> test);
  }

  /** Empty if the key is to be sent as text. */
  public Optional<ByteBuffer> key(String text) {
    return encoder.flatMap(it -> it.encode(topic + "-key", text)).or(() -> asText(true));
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
    return encoded.or(() -> asText(false));
  }

  /** Subjects may be named after records, or lie in a registry that the console does not know. */
  private Optional<ByteBuffer> asText(boolean isKey) {
    if (recent.anyMatch(it -> decoding.hasSchemaId(it, isKey))) {
      String part = isKey ? "key" : "value";
      throw new BadRequestException(
          "nothing was sent: recent %ss of %s have a schema id, but the console knows no subject %s-%s to encode with. Choose plain text to send it anyway"
              .formatted(part, topic, topic, part));
    }
    return Optional.empty();
  }
}
