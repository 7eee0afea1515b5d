package io.barnabas.schema;

import java.util.Optional;

/** Finds the schemas that references name. It is the only source that a parser may ask. */
@FunctionalInterface
public interface ReferenceResolver {
  ReferenceResolver NONE = _ -> Optional.empty();

  Optional<SchemaText> resolve(SchemaReference reference);
}
