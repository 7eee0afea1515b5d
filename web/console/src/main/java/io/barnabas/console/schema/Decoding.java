package io.barnabas.console.schema;

import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.registry.SchemaLookups;
import io.barnabas.console.registry.TypedValue;
import io.barnabas.record.RecordHeader;
import io.barnabas.schema.decode.Framed;
import io.barnabas.schema.decode.SchemaId;
import io.barnabas.schema.limit.ValueTooLargeException;
import io.barnabas.schema.value.Framing;
import io.barnabas.schema.value.ValueDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the keys and values of one request. A schema that a user assigned to the topic takes
 * precedence, because the ids in the values may belong to another registry. Not thread-safe.
 */
public final class Decoding {
  private final @Nullable ValueDecoder ofTopic;

  /**
   * Keys have separate lookups, so that binary keys do not use up the lookup limit for values. Null
   * without a registry.
   */
  private final @Nullable SchemaLookups ofKeys;

  private final @Nullable SchemaLookups ofValues;
  private final Formats formats;

  Decoding(
      @Nullable ValueDecoder ofTopic,
      @Nullable SchemaLookups ofKeys,
      @Nullable SchemaLookups ofValues,
      Formats formats) {
    this.formats = formats;
    this.ofTopic = ofTopic;
    this.ofKeys = ofKeys;
    this.ofValues = ofValues;
  }

  /**
   * Creates a decoding that uses no registry.
   *
   * @param decoder the decoder for the topic's values, or null if they need none
   */
  public static Decoding by(@Nullable ValueDecoder decoder) {
    return new Decoding(decoder, null, null, Formats.AUTO);
  }

  Decoding in(Formats chosen) {
    return new Decoding(ofTopic, ofKeys, ofValues, chosen);
  }

  public Formats formats() {
    return formats;
  }

  public Decoded key(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    return inFormat(
        formats.key(),
        record.key(),
        () ->
            byId(
                ofKeys,
                record.topic() + "-key",
                record.key(),
                record.headers(),
                Framed.KEY_HEADER));
  }

  public Decoded value(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    return inFormat(formats.value(), record.value(), () -> valueBySchema(record));
  }

  private static Decoded inFormat(
      PayloadFormat format, @Nullable ByteBuffer payload, Supplier<Decoded> bySchema) {
    if (payload == null) {
      return new Decoded.Plain();
    }
    Decoded decoded = format.usesSchemas() ? bySchema.get() : format.decode(payload);
    return format == PayloadFormat.SCHEMA && decoded instanceof Decoded.Plain
        ? new Decoded.Unresolved("it has no schema id, or the console has no schema registry")
        : decoded;
  }

  private Decoded valueBySchema(ConsumerRecord<ByteBuffer, ByteBuffer> record) {
    ByteBuffer value = record.value();
    String subject = record.topic() + "-value";
    if (value == null || ofTopic == null) {
      return byId(ofValues, subject, value, record.headers(), Framed.VALUE_HEADER);
    }
    try {
      return new Decoded.AsJson(ByteBuffer.wrap(ofTopic.jsonOf(value)), Decoded.AsJson.OF_TOPIC);
    } catch (IOException e) {
      Decoded registered = byId(ofValues, subject, value, record.headers(), Framed.VALUE_HEADER);
      String reason = String.valueOf(e.getMessage());
      if (!(registered instanceof Decoded.Plain)) {
        return registered;
      }
      return e instanceof ValueTooLargeException
          ? new Decoded.TooLarge(reason)
          : new Decoded.Misfit(reason);
    }
  }

  /** What encodes a key or value as the record's own was; empty unless a schema decodes that. */
  Optional<TypedValue.Encoder> encoderLike(
      ConsumerRecord<ByteBuffer, ByteBuffer> record, boolean ofKey) {
    ByteBuffer payload = ofKey ? record.key() : record.value();
    if (payload == null
        || !(ofKey ? formats.key() : formats.value()).usesSchemas()
        || !((ofKey ? key(record) : value(record)) instanceof Decoded.AsJson decoded)) {
      return Optional.empty();
    }
    if (!decoded.isById()) {
      return Optional.of(
          (value, budget) -> Objects.requireNonNull(ofTopic).replace(payload, value, budget));
    }
    ByteBuffer header = last(record.headers(), ofKey ? Framed.KEY_HEADER : Framed.VALUE_HEADER);
    Framed framed = Framed.of(payload, header).orElseThrow();
    SchemaId id = framed.id().under(record.topic() + (ofKey ? "-key" : "-value"));
    return Objects.requireNonNull(ofKey ? ofKeys : ofValues).find(id)
            instanceof SchemaLookups.Found found
        ? Optional.of(
            (value, budget) ->
                Framing.replace(
                    payload, framed.body(), found.decoder().replace(framed, value, budget)))
        : Optional.empty();
  }

  /** Whether the key or value seems to have a schema id, even if that schema is unknown. */
  boolean hasSchemaId(ConsumerRecord<ByteBuffer, ByteBuffer> record, boolean ofKey) {
    ByteBuffer payload = ofKey ? record.key() : record.value();
    ByteBuffer header = last(record.headers(), ofKey ? Framed.KEY_HEADER : Framed.VALUE_HEADER);
    // An eight-byte payload may be a plain number, so it counts only if it decodes.
    return payload != null
        && Framed.of(payload, header).isPresent()
        && (payload.remaining() != Long.BYTES
            || (ofKey ? key(record) : value(record)) instanceof Decoded.AsJson);
  }

  /** Lets a long-running request retry missing schemas, which may have been registered since. */
  public void renew() {
    if (ofKeys != null && ofValues != null) {
      ofKeys.renew();
      ofValues.renew();
    }
  }

  private static Decoded byId(
      @Nullable SchemaLookups lookups,
      String subject,
      @Nullable ByteBuffer payload,
      List<RecordHeader> headers,
      String header) {
    if (lookups == null || payload == null) {
      return new Decoded.Plain();
    }
    return Framed.of(payload, last(headers, header))
        .map(framed -> decode(framed, lookups.find(framed.id().under(subject))))
        .orElse(new Decoded.Plain());
  }

  private static Decoded decode(Framed framed, SchemaLookups.Outcome outcome) {
    try {
      return switch (outcome) {
        case SchemaLookups.Missing missing -> new Decoded.Unresolved(missing.reason());
        case SchemaLookups.Found found ->
            new Decoded.AsJson(
                ByteBuffer.wrap(found.decoder().jsonOf(framed)), "schema " + framed.id());
      };
    } catch (IOException e) {
      // Oversized payloads count as unresolved too: they may be binary data that only seems to have
      // a schema id.
      return new Decoded.Unresolved(
          "schema %s does not fit: %s".formatted(framed.id(), e.getMessage()));
    }
  }

  private static @Nullable ByteBuffer last(List<RecordHeader> headers, String name) {
    for (RecordHeader header : headers.reversed()) {
      if (header.key().equals(name)) {
        return header.value();
      }
    }
    return null;
  }
}
