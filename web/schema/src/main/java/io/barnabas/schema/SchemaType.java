package io.barnabas.schema;

/** The formats, named as in the registry's {@code schemaType}. */
public enum SchemaType {
  AVRO,
  PROTOBUF,
  JSON
}
