package io.barnabas.schema;

/**
 * Points to a registered schema that another schema uses.
 *
 * @param name the name in the referring schema: Avro's full name, Protobuf's import, or JSON
 *     Schema's {@code $ref}
 */
public record SchemaReference(String name, String subject, int version) {}
