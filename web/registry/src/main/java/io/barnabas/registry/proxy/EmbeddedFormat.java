package io.barnabas.registry.proxy;

import io.barnabas.registry.http.HttpError;
import io.barnabas.schema.SchemaType;
import java.util.Optional;

/** The encoding of a produce request's keys and values, which its content type selects. */
enum EmbeddedFormat {
  BINARY,
  JSON,
  AVRO,
  PROTOBUF,
  JSONSCHEMA;

  /**
   * Rejects generic JSON content types. Confluent treats them as binary, which garbles text that
   * happens to be valid base64.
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
