package io.barnabas.schema.decode;

import io.barnabas.schema.AvroSchema;
import io.barnabas.schema.JsonSchema;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ProtobufSchema;
import io.barnabas.schema.value.AvroDecoder;
import io.barnabas.schema.value.ValueTooLargeException;
import java.io.IOException;

/** Decodes the payloads of one schema to JSON. Thread-safe. */
@FunctionalInterface
public interface PayloadDecoder {
  /**
   * Returns one JSON value in UTF-8.
   *
   * @throws ValueTooLargeException if decoding would exceed the memory limit (10 to 320 MB,
   *     depending on the heap), or the value is nested more than 200 deep
   * @throws IOException if the payload does not match the schema
   */
  byte[] jsonOf(Framed payload) throws IOException;

  static PayloadDecoder of(ParsedSchema schema) {
    return switch (schema) {
      case AvroSchema avro -> {
        AvroDecoder decoder = new AvroDecoder(avro.avro());
        yield payload -> decoder.read(payload.body());
      }
      case ProtobufSchema protobuf -> new ProtobufPayloads(protobuf.file());
      case JsonSchema _ -> new JsonPayloads();
    };
  }
}
