package io.barnabas.registry.store;

import io.barnabas.schema.SchemaText;
import org.jspecify.annotations.Nullable;

/**
 * A schema as a client sends it, to be registered, looked up or tested. What is null is taken from
 * the subject's latest version.
 *
 * @param metadata as in {@link SchemaContent}
 * @param id 0 to leave it to the registry
 * @param version likewise
 * @param isFromJava whether the client is one that Java's serializers use
 */
public record Submission(
    @Nullable SchemaText text,
    @Nullable String metadata,
    @Nullable String ruleSet,
    int id,
    int version,
    boolean normalize,
    boolean isFromJava) {
  public Submission(
      @Nullable SchemaText text,
      @Nullable String metadata,
      @Nullable String ruleSet,
      int id,
      int version,
      boolean normalize) {
    this(text, metadata, ruleSet, id, version, normalize, false);
  }

  public static Submission of(SchemaText text) {
    return new Submission(text, null, null, 0, 0, false);
  }

  /** For look-ups and tests, which are about the content alone. */
  public Submission withoutNumbers() {
    return new Submission(text, metadata, ruleSet, 0, 0, normalize, isFromJava);
  }
}
