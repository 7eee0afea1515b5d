package io.barnabas.schema;

/**
 * Says where a schema is registered that another one uses.
 *
 * @param name as the user has it: Avro's full name, Protobuf's import, JSON Schema's {@code $ref}
 */
public record SchemaReference(String name, String subject, int version) {}
