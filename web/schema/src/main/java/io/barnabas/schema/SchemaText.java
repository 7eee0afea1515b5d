package io.barnabas.schema;

import java.util.List;

/**
 * A schema as it is sent and stored.
 *
 * @param schema for Protobuf, the text of a file or its descriptor in Base64
 */
public record SchemaText(SchemaType type, String schema, List<SchemaReference> references) {
  public SchemaText {
    references = List.copyOf(references);
  }
}
