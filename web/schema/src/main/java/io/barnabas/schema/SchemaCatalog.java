package io.barnabas.schema;

import io.barnabas.environment.Internal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A schema registry: the one in this process, or another over HTTP. It checks no permission. Calls
 * block, and throw {@link IOException} while it can't answer. Subjects of other contexts than the
 * default are qualified, also in references.
 */
public interface SchemaCatalog {
  /** A version of a subject. */
  record Version(String subject, int version, int id, SchemaText text) {}

  /**
   * Whose ACLs a subject has, in any context: T for {@code T-key} and {@code T-value}, or else its
   * whole name.
   */
  static String topicOf(String name) {
    // No spelling of a context may get past a denial.
    String subject =
        name.startsWith(":") ? name.replaceFirst("^(?::(?:\\.[^:]*|\\*):)++", "") : name;
    for (String suffix : List.of("-key", "-value")) {
      if (subject.endsWith(suffix) && subject.length() > suffix.length()) {
        return subject.substring(0, subject.length() - suffix.length());
      }
    }
    return subject;
  }

  /** Parses a registered schema, with the references that it has here. */
  default ParsedSchema parse(SchemaText text) throws IOException, InvalidSchemaException {
    try {
      return SchemaParser.parseRegistered(text, this::resolve);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private Optional<SchemaText> resolve(SchemaReference reference) {
    try {
      return version(reference.subject(), reference.version()).map(Version::text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sorted, without deleted ones. */
  List<String> subjects() throws IOException;

  /** Ascending, without deleted ones; empty for an unknown subject. */
  List<Integer> versions(String subject) throws IOException;

  /** Also one that is soft-deleted, as references may name it. */
  Optional<Version> version(String subject, int version) throws IOException;

  Optional<SchemaText> byId(int id) throws IOException;

  /** In the first context where the subject has this id, or else in the default one. */
  default Optional<SchemaText> byId(int id, String subject) throws IOException {
    return byId(id);
  }

  /** By the GUID that newer serializers put into a record's header. */
  Optional<SchemaText> byGuid(String guid) throws IOException;

  /** The subjects that have a schema, soft-deleted ones too. They say who may read it. */
  List<String> subjectsOf(int id) throws IOException;

  /** The subjects that have the schema which {@link #byId(int, String)} finds. */
  default List<String> subjectsOf(int id, String subject) throws IOException {
    return subjectsOf(id);
  }

  /** As {@link #subjectsOf}, by the schema's GUID. */
  List<String> subjectsOfGuid(String guid) throws IOException;

  /** The subject that a name is an alias of, unless the other calls follow aliases themselves. */
  default String targetOf(String subject) throws IOException {
    return subject;
  }

  /**
   * The compatibility level in effect, such as {@code BACKWARD}. An empty name asks for the
   * default.
   */
  String compatibility(String subject) throws IOException;

  /** Why the subject would refuse a schema as its next version; empty if it would take it. */
  List<String> whyIncompatible(String subject, SchemaText candidate)
      throws IOException, InvalidSchemaException;

  /**
   * Makes a schema the subject's next version, unless the subject has it.
   *
   * @return its id
   * @throws IOException also if the registry refuses it, with the reason
   */
  default int addVersion(String subject, SchemaText text)
      throws IOException, InvalidSchemaException {
    throw new IOException("this schema registry is read-only");
  }

  /**
   * Soft-deletes one version, or without a version the whole subject.
   *
   * @param isPermanent whether to delete for good what is soft-deleted already
   */
  @Internal
  default void delete(String subject, OptionalInt version, boolean isPermanent) throws IOException {
    throw new IOException("this schema registry is read-only");
  }

  /**
   * Sets a compatibility level.
   *
   * @param subject empty for the default of all subjects
   * @param level empty to make a subject follow the default again
   */
  @Internal
  default void setCompatibility(String subject, Optional<CompatibilityLevel> level)
      throws IOException {
    throw new IOException("this schema registry is read-only");
  }
}
