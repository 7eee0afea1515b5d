package io.barnabas.schema.decode;

import io.barnabas.console.schema.AvroDecoder;
import io.barnabas.console.schema.ValueTooLargeException;
import io.barnabas.schema.AvroSchema;
import io.barnabas.schema.JsonSchema;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ProtobufSchema;
import java.io.IOException;

/** Turns what was written with one schema into JSON. Any thread. */
@FunctionalInterface
public interface PayloadDecoder {
  /**
   * One JSON value in UTF-8.
   *
   * @throws ValueTooLargeException if decoding would take more than 10 MB on a small heap, or 320
   *     MB on the largest, or the value is nested deeper than 200
   * @throws IOException if the schema does not fit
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
