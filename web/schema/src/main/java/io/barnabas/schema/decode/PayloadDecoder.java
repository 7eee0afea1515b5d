package io.barnabas.schema.decode;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.AvroSchema;
import io.barnabas.schema.JsonSchema;
import io.barnabas.schema.ParsedSchema;
import io.barnabas.schema.ProtobufSchema;
import io.barnabas.schema.encode.EncodingBudget;
import io.barnabas.schema.encode.EncodingException;
import io.barnabas.schema.encode.PayloadEncoder;
import io.barnabas.schema.limit.ValueTooLargeException;
import io.barnabas.schema.value.AvroDecoder;
import java.io.IOException;

/** Decodes the payloads of one schema to JSON. Thread-safe. */
public interface PayloadDecoder {
  /**
   * Returns one JSON value in UTF-8.
   *
   * @throws ValueTooLargeException if decoding would exceed the memory limit (10 to 320 MB,
   *     depending on the heap), or the value is nested more than 200 deep
   * @throws IOException if the payload does not match the schema
   */
  byte[] jsonOf(Framed payload) throws IOException;

  /** Returns a body with another value, and with the original's schema and message type. */
  byte[] replace(Framed original, JsonNode value, EncodingBudget budget)
      throws IOException, EncodingException;

  static PayloadDecoder of(ParsedSchema schema) {
    return switch (schema) {
      case AvroSchema avro -> {
        AvroDecoder decoder = new AvroDecoder(avro.avro());
        yield new PayloadDecoder() {
          @Override
          public byte[] jsonOf(Framed payload) throws IOException {
            return decoder.read(payload.body());
          }

          @Override
          public byte[] replace(Framed original, JsonNode value, EncodingBudget budget)
              throws EncodingException {
            return PayloadEncoder.encode(avro.avro(), value, budget);
          }
        };
      }
      case ProtobufSchema protobuf -> new ProtobufPayloads(protobuf.file());
      case JsonSchema json -> new JsonPayloads(new PayloadEncoder(json));
    };
  }
}
