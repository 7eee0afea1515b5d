package io.barnabas.registry.proxy;

import io.barnabas.registry.http.HttpError;
import io.barnabas.schema.SchemaType;
import java.util.Optional;

/** How the keys and values of a produce request are written, by its content type. */
enum EmbeddedFormat {
  BINARY,
  JSON,
  AVRO,
  PROTOBUF,
  JSONSCHEMA;

  /**
   * Confluent takes plain JSON types as binary; a text that happens to be base64 would be garbled.
   */
  static EmbeddedFormat of(String contentType) {
    return switch (contentType) {
      case "application/vnd.kafka.binary.v2+json", "application/vnd.kafka.v2+json" -> BINARY;
      case "application/vnd.kafka.json.v2+json" -> JSON;
      case "application/vnd.kafka.avro.v2+json" -> AVRO;
      case "application/vnd.kafka.protobuf.v2+json" -> PROTOBUF;
      case "application/vnd.kafka.jsonschema.v2+json" -> JSONSCHEMA;
      default ->
          throw new HttpError(
              415,
              "Content-Type must be application/vnd.kafka.FORMAT.v2+json, with json, binary, avro, protobuf or jsonschema as FORMAT");
    };
  }

  Optional<SchemaType> schemaType() {
    return switch (this) {
      case BINARY, JSON -> Optional.empty();
      case AVRO -> Optional.of(SchemaType.AVRO);
      case PROTOBUF -> Optional.of(SchemaType.PROTOBUF);
      case JSONSCHEMA -> Optional.of(SchemaType.JSON);
    };
  }
}
