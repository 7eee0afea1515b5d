package io.barnabas.console.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.registry.SubjectEncoder;
import io.barnabas.console.registry.TypedValue;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.schema.encode.EncodingException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Encodes the keys and values that a user typed as the bytes that the topic's consumers expect.
 *
 * @param schemaFile the name of the schema file that a user assigned to the topic, or empty
 * @param recent the topic's recent messages, which are read only if there is no subject
 */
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
    if (!decoding.formats().key().usesSchemas()) {
      return Optional.of(inFormat(decoding.formats().key(), text, true));
    }
    return encoder.flatMap(it -> it.encode(topic + "-key", text)).or(() -> asText(true));
  }

  /** Empty if the value is to be sent as text. */
  public Optional<ByteBuffer> value(String text) {
    if (!decoding.formats().value().usesSchemas()) {
      return Optional.of(inFormat(decoding.formats().value(), text, false));
    }
    Optional<ByteBuffer> encoded = encoder.flatMap(it -> it.encode(topic + "-value", text));
    // A schema file does not say whether consumers expect a schema id before the value, or which
    // id.
    if (encoded.isEmpty() && !schemaFile.isEmpty()) {
      throw new BadRequestException(
          "nothing was sent: %s has the schema %s, but no subject to encode with. Register %s-value, or choose plain text"
              .formatted(topic, schemaFile, topic));
    }
    return encoded.or(() -> asText(false));
  }

  /**
   * Encodes an edit with the schema that the original was shown by, and keeps the original's schema
   * id. Empty if the edit is to be encoded like a new key or value.
   */
  public Optional<ByteBuffer> like(
      ConsumerRecord<ByteBuffer, ByteBuffer> original, boolean isKey, String text) {
    Optional<TypedValue.Encoder> own = decoding.encoderLike(original, isKey);
    try {
      return own.isEmpty()
          ? Optional.empty()
          : Optional.of(ByteBuffer.wrap(TypedValue.encode(text, own.get())));
    } catch (EncodingException e) {
      if (fitsLatest(isKey, text, e)) {
        return Optional.empty();
      }
      throw TypedValue.misfit("the original's schema", e);
    } catch (IOException e) {
      throw new BadRequestException("nothing was sent: " + e.getMessage());
    }
  }

  /** An edit with a field that the original's schema lacks is meant for the latest one. */
  private boolean fitsLatest(boolean isKey, String text, EncodingException misfit) {
    try {
      return encoder
          .flatMap(it -> it.encode(topic + (isKey ? "-key" : "-value"), text))
          .isPresent();
    } catch (BadRequestException _) {
      return String.valueOf(misfit.getMessage()).startsWith("not a field");
    }
  }

  private ByteBuffer inFormat(PayloadFormat format, String text, boolean isKey) {
    ByteBuffer bytes =
        format
            .encode(text)
            .orElseThrow(
                () ->
                    new BadRequestException(
                        "nothing was sent: the %s must be %s, because its format is %s"
                            .formatted(isKey ? "key" : "value", format.expected(), format)));
    if (format != PayloadFormat.HEX) {
      refuseAmongSchemas(format, isKey);
    }
    // A UUID is text, as Kafka's serializer writes it, unless the topic's messages have it in
    // binary.
    boolean isText =
        format == PayloadFormat.UUID
            && !recent.anyMatch(
                it -> {
                  ByteBuffer other = isKey ? it.key() : it.value();
                  return other != null && other.remaining() == bytes.remaining();
                });
    return isText ? ByteBuffer.wrap(text.strip().toLowerCase(Locale.ROOT).getBytes(UTF_8)) : bytes;
  }

  /** A format that was chosen for reading must not let a record bypass the topic's schema. */
  private void refuseAmongSchemas(PayloadFormat format, boolean isKey) {
    String part = isKey ? "key" : "value";
    Decoding bySchema = decoding.in(Formats.AUTO);
    if ((!isKey && !schemaFile.isEmpty())
        || encoder.filter(it -> it.exists(topic + "-" + part)).isPresent()
        || (format != PayloadFormat.LONG
            && recent.anyMatch(it -> bySchema.hasSchemaId(it, isKey)))) {
      throw new BadRequestException(
          "nothing was sent: the %ss of %s have a schema, which the format %s would ignore. Choose the format Automatic, or choose plain text to send it anyway"
              .formatted(part, topic, format));
    }
  }

  /**
   * Allows plain text only if recent messages have no schema id. Their subject may be named after
   * the record type, or be in a registry that the console does not know.
   */
  private Optional<ByteBuffer> asText(boolean isKey) {
    String part = isKey ? "key" : "value";
    if ((isKey ? decoding.formats().key() : decoding.formats().value()) == PayloadFormat.SCHEMA) {
      throw new BadRequestException(
          "nothing was sent: there is no subject %s-%s to encode with. Register it, or choose another format"
              .formatted(topic, part));
    }
    if (recent.anyMatch(it -> decoding.hasSchemaId(it, isKey))) {
      throw new BadRequestException(
          "nothing was sent: recent %ss of %s have a schema id, but the console knows no subject %s-%s to encode with. Choose plain text to send it anyway"
              .formatted(part, topic, topic, part));
    }
    return Optional.empty();
  }
}
