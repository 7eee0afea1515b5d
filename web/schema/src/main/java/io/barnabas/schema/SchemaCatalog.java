package io.barnabas.schema;

import io.barnabas.schema.limit.InvalidSchemaException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A schema registry, either in this process or remote over HTTP. It does no authorization. Calls
 * block, and throw {@link IOException} while the registry is unavailable. Subjects outside the
 * default context have qualified names, in references too.
 */
public interface SchemaCatalog {
  /** A version of a subject. */
  record Version(String subject, int version, int id, SchemaText text) {}

  /**
   * The topic whose ACLs apply to a subject, ignoring its context: T for {@code T-key} and {@code
   * T-value}, and otherwise the whole name.
   */
  static String topicOf(String name) {
    // Strip every form of context prefix, so that none can bypass a DENY ACL.
    String subject =
        name.startsWith(":") ? name.replaceFirst("^(?::(?:\\.[^:]*|\\*):)++", "") : name;
    for (String suffix : List.of("-key", "-value")) {
      if (subject.endsWith(suffix) && subject.length() > suffix.length()) {
        return subject.substring(0, subject.length() - suffix.length());
      }
    }
    return subject;
  }

  /** Parses a registered schema, resolving its references in this registry. */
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

  /** The sorted subjects, excluding deleted ones. */
  List<String> subjects() throws IOException;

  /**
   * The subject's versions in ascending order, excluding deleted ones; empty for an unknown
   * subject.
   */
  List<Integer> versions(String subject) throws IOException;

  /** Also finds a soft-deleted version, because references may point to it. */
  Optional<Version> version(String subject, int version) throws IOException;

  Optional<SchemaText> byId(int id) throws IOException;

  /**
   * Finds a schema in the first context where the subject has this id, or else in the default
   * context.
   */
  default Optional<SchemaText> byId(int id, String subject) throws IOException {
    return byId(id);
  }

  /** Finds a schema by the GUID that newer serializers put into a record header. */
  Optional<SchemaText> byGuid(String guid) throws IOException;

  /**
   * The subjects that use a schema, including soft-deleted ones. Their ACLs decide who may read the
   * schema.
   */
  List<String> subjectsOf(int id) throws IOException;

  /** The subjects that have the schema which {@link #byId(int, String)} finds. */
  default List<String> subjectsOf(int id, String subject) throws IOException {
    return subjectsOf(id);
  }

  /** As {@link #subjectsOf}, by the schema's GUID. */
  List<String> subjectsOfGuid(String guid) throws IOException;

  /**
   * Resolves an alias to its target subject. Implementations whose other methods follow aliases may
   * return the name unchanged.
   */
  default String targetOf(String subject) throws IOException {
    return subject;
  }

  /**
   * The compatibility level in effect, such as {@code BACKWARD}. An empty name asks for the
   * default.
   */
  String compatibility(String subject) throws IOException;

  /** Why a schema is incompatible with the subject; empty if it is compatible. */
  List<String> whyIncompatible(String subject, SchemaText candidate)
      throws IOException, InvalidSchemaException;

  /**
   * Registers a schema as the subject's next version, unless the subject already has it.
   *
   * @return the schema's id
   * @throws IOException if the registry is unavailable or rejects the schema; the message gives the
   *     reason
   */
  default int addVersion(String subject, SchemaText text)
      throws IOException, InvalidSchemaException {
    throw new IOException("this schema registry is read-only");
  }

  /**
   * Soft-deletes one version, or the whole subject if {@code version} is empty.
   *
   * @param isPermanent whether to permanently delete an already soft-deleted version or subject
   */
  default void delete(String subject, OptionalInt version, boolean isPermanent) throws IOException {
    throw new IOException("this schema registry is read-only");
  }

  /**
   * Sets a compatibility level.
   *
   * @param subject empty for the default of all subjects
   * @param level empty to make a subject follow the default again
   */
  default void setCompatibility(String subject, Optional<CompatibilityLevel> level)
      throws IOException {
    throw new IOException("this schema registry is read-only");
  }
}
