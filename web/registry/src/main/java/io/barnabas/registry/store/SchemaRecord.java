package io.barnabas.registry.store;

import org.jspecify.annotations.Nullable;

/** A record of {@code _schemas}. A null subject stands for the whole registry. */
sealed interface SchemaRecord
    permits StoredVersion,
        SchemaRecord.VersionTombstone,
        SchemaRecord.SubjectDeletion,
        SchemaRecord.Setting,
        SchemaRecord.Context,
        SchemaRecord.HighestId,
        SchemaRecord.SkippedGaps,
        SchemaRecord.HighestVersion,
        SchemaRecord.Noop {

  /** Deletes a version permanently. */
  record VersionTombstone(String subject, int version) implements SchemaRecord {}

  /**
   * Soft-deletes the subject's existing versions, up to and including {@code version}.
   *
   * @param version 0 for the tombstone
   */
  record SubjectDeletion(String subject, int version) implements SchemaRecord {}

  /** The two kinds of settings, named as their key types. */
  enum Kind {
    CONFIG,
    MODE
  }

  /**
   * A config or a mode.
   *
   * @param json the record's value; null for the tombstone
   */
  record Setting(Kind kind, @Nullable String subject, @Nullable String json)
      implements SchemaRecord {}

  /**
   * Declares a context other than the default.
   *
   * @param exists false for the tombstone
   */
  record Context(String name, boolean exists) implements SchemaRecord {}

  /** Preserves a context's highest id, whose schema records compaction may remove. */
  record HighestId(String context, int id) implements SchemaRecord {}

  /**
   * Preserves a subject's highest version across compaction, for as long as the subject has
   * versions.
   *
   * @param version 0 for the tombstone
   */
  record HighestVersion(String subject, int version) implements SchemaRecord {}

  /** The sum of the cluster's id gaps that a context's ids have skipped already. */
  record SkippedGaps(String context, int sum) implements SchemaRecord {}

  record Noop() implements SchemaRecord {}
}
