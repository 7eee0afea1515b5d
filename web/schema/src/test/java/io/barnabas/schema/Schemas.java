package io.barnabas.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.schema.limit.InvalidSchemaException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A registry for tests, in which a reference's name is its subject. JSON may use ' for ". */
final class Schemas implements ReferenceResolver {
  private final SchemaType type;
  private final Map<String, SchemaText> subjects = new HashMap<>();

  Schemas(SchemaType type) {
    this.type = type;
  }

  Schemas with(String subject, String schema, String... references) {
    subjects.put(subject, text(schema, references));
    return this;
  }

  SchemaText text(String schema, String... references) {
    return new SchemaText(
        type,
        schema.replace('\'', '"'),
        Arrays.stream(references).map(name -> new SchemaReference(name, name, 1)).toList());
  }

  ParsedSchema parse(String schema, String... references) throws InvalidSchemaException {
    return SchemaParser.parse(text(schema, references), this);
  }

  List<String> whyCannotRead(String reader, String writer) throws InvalidSchemaException {
    return parse(reader).whyCannotRead(parse(writer));
  }

  /**
   * Asserts that {@code reasons} contains {@code reason}, or is empty if {@code reason} is null.
   */
  static void assertReason(List<String> reasons, String reason) {
    if (reason == null) {
      assertThat(reasons).isEmpty();
    } else {
      assertThat(String.join("\n", reasons)).contains(reason);
    }
  }

  void assertInvalid(String message, String schema, String... references) {
    assertThatThrownBy(() -> parse(schema, references))
        .isInstanceOf(InvalidSchemaException.class)
        .hasMessageContaining(message);
  }

  /**
   * Asserts that the canonical and normalized texts do not change when they are registered again.
   */
  void assertStable(ParsedSchema schema) throws InvalidSchemaException {
    assertThat(SchemaParser.parse(schema.canonical(), this).canonical())
        .isEqualTo(schema.canonical());
    ParsedSchema normalized = SchemaParser.parse(schema.normalized(), this);
    assertThat(normalized.normalized()).isEqualTo(schema.normalized());
    assertThat(normalized.canonical()).isEqualTo(schema.normalized());
    assertThat(normalized.whyCannotRead(schema)).isEmpty();
    assertThat(schema.whyCannotRead(normalized)).isEmpty();
  }

  @Override
  public Optional<SchemaText> resolve(SchemaReference reference) {
    return Optional.ofNullable(subjects.get(reference.subject()));
  }
}
