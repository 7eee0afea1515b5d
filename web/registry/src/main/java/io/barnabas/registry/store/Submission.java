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
 */
public record Submission(
    @Nullable SchemaText text,
    @Nullable String metadata,
    @Nullable String ruleSet,
    int id,
    int version,
    boolean normalize) {

  public static Submission of(SchemaText text) {
    return new Submission(text, null, null, 0, 0, false);
  }

  /** For look-ups and tests, which are about the content alone. */
  public Submission withoutNumbers() {
    return new Submission(text, metadata, ruleSet, 0, 0, normalize);
  }
}
