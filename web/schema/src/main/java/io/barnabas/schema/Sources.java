package io.barnabas.schema;

import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.Limits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A schema's text, and the texts of its transitive references. Each name is resolved once, depth
 * first, as in Confluent's Java client, so shared references cost nothing extra.
 */
final class Sources {
  private final SchemaText root;
  private final ReferenceResolver resolver;
  private final Map<String, SchemaReference> seen = new HashMap<>();
  private final Map<String, String> texts = new LinkedHashMap<>();
  private final List<SchemaReference> path = new ArrayList<>();
  private long characters;
  private boolean orderMatters;

  Sources(SchemaText root, ReferenceResolver resolver) throws InvalidSchemaException {
    this.root = root;
    this.resolver = resolver;
    collect(root);
  }

  String text() {
    return root.schema();
  }

  /** The referenced texts by name, each after its own dependencies. */
  Map<String, String> referenced() {
    return texts;
  }

  long characters() {
    return characters;
  }

  /** Wraps the canonical text, and checks that it is small enough to be parsed again. */
  SchemaText canonical(String text) throws InvalidSchemaException {
    Limits.check(text.length(), Limits.MAX_CHARACTERS, "characters in its canonical form");
    return new SchemaText(root.type(), text, root.references());
  }

  SchemaText normalized(String text) {
    List<SchemaReference> sorted =
        root.references().stream()
            .distinct()
            .sorted(Comparator.comparing(SchemaReference::name))
            .toList();
    return new SchemaText(root.type(), text, orderMatters ? root.references() : sorted);
  }

  private void collect(SchemaText text) throws InvalidSchemaException {
    characters += text.schema().length();
    Limits.check(text.schema().length(), Limits.MAX_CHARACTERS, "characters");
    Limits.check(
        characters, Limits.MAX_CHARACTERS_WITH_REFERENCES, "characters with its references");
    Limits.check(text.references().size(), Limits.MAX_REFERENCES, "references");
    Limits.check(path.size(), Limits.MAX_REFERENCE_DEPTH, "nested references");
    for (SchemaReference reference : text.references()) {
      follow(reference);
    }
  }

  private void follow(SchemaReference reference) throws InvalidSchemaException {
    Limits.check(
        reference.name().length(), Limits.MAX_NAME_CHARACTERS, "characters in a reference's name");
    if (path.contains(reference)) {
      throw invalid(reference, "is cyclic");
    }
    SchemaReference first = seen.putIfAbsent(reference.name(), reference);
    if (first != null) {
      orderMatters |= !first.equals(reference);
      if (path.isEmpty()) {
        resolve(reference);
      }
      return;
    }
    Limits.check(seen.size(), Limits.MAX_REFERENCES, "references");
    SchemaText text = resolve(reference);
    path.add(reference);
    collect(text);
    path.removeLast();
    texts.put(reference.name(), text.schema());
  }

  private SchemaText resolve(SchemaReference reference) throws InvalidSchemaException {
    SchemaText text =
        resolver.resolve(reference).orElseThrow(() -> invalid(reference, "was not found"));
    if (text.type() != root.type()) {
      throw invalid(reference, "is " + text.type() + ", not " + root.type());
    }
    return text;
  }

  private static InvalidSchemaException invalid(SchemaReference reference, String problem) {
    return new InvalidSchemaException(
        "The reference \"%s\" to version %s of subject \"%s\" %s"
            .formatted(reference.name(), reference.version(), reference.subject(), problem));
  }
}
