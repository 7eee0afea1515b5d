package io.barnabas.schema;

import java.util.Optional;

/** Resolves references to schemas. A parser must not load schemas from anywhere else. */
@FunctionalInterface
public interface ReferenceResolver {
  ReferenceResolver NONE = _ -> Optional.empty();

  Optional<SchemaText> resolve(SchemaReference reference);
}
