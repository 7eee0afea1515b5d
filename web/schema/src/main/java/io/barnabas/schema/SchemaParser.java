package io.barnabas.schema;

import io.barnabas.schema.limit.InvalidSchemaException;
import java.util.List;

/** Parses schemas of all formats. Parsing is CPU-intensive, so it must not run on a shard. */
public final class SchemaParser {
  private SchemaParser() {}

  /** Parses a schema that a user proposes. */
  public static ParsedSchema parse(SchemaText text, ReferenceResolver resolver)
      throws InvalidSchemaException {
    return parse(new Sources(text, resolver), text.type(), true);
  }

  /**
   * Parses a schema that is registered already, perhaps by a more lenient registry. It may have
   * flaws that do not keep its data from being read, such as an Avro name with a hyphen.
   */
  public static ParsedSchema parseRegistered(SchemaText text, ReferenceResolver resolver)
      throws InvalidSchemaException {
    return parse(new Sources(text, resolver), text.type(), false);
  }

  private static ParsedSchema parse(Sources sources, SchemaType type, boolean strict)
      throws InvalidSchemaException {
    return switch (type) {
      case AVRO -> new AvroSchema(sources, strict);
      case PROTOBUF -> new ProtobufSchema(sources, strict);
      case JSON -> new JsonSchema(sources, strict);
    };
  }

  static List<String> differentTypes(ParsedSchema reader, ParsedSchema writer) {
    return List.of(
        "The reader's schema type is %s, the writer's %s"
            .formatted(reader.canonical().type(), writer.canonical().type()));
  }
}
