package io.barnabas.registry.store;

import io.barnabas.schema.SchemaText;
import org.jspecify.annotations.Nullable;

/**
 * A schema as a client sends it for registration, lookup or a compatibility check. Null fields are
 * inherited from the subject's latest version.
 *
 * @param metadata as in {@link SchemaContent}
 * @param id 0 to let the registry assign the id
 * @param version 0 to let the registry assign the version
 * @param isFromJava whether a Java client sent it
 */
public record Submission(
    @Nullable SchemaText text,
    @Nullable String metadata,
    @Nullable String ruleSet,
    int id,
    int version,
    boolean normalize,
    boolean isFromJava) {

  public static Submission of(SchemaText text) {
    return new Submission(text, null, null, 0, 0, false, false);
  }

  /** Drops the id and version, which lookups and compatibility checks ignore. */
  public Submission withoutNumbers() {
    return new Submission(text, metadata, ruleSet, 0, 0, normalize, isFromJava);
  }
}
