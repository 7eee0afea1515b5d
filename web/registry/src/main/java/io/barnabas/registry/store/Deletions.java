package io.barnabas.registry.store;

import static io.barnabas.schema.QualifiedSubject.DEFAULT_CONTEXT;

import io.barnabas.registry.store.SchemaRecord.Context;
import io.barnabas.registry.store.SchemaRecord.HighestId;
import io.barnabas.registry.store.SchemaRecord.HighestVersion;
import io.barnabas.registry.store.SchemaRecord.Kind;
import io.barnabas.registry.store.SchemaRecord.Setting;
import io.barnabas.registry.store.SchemaRecord.SubjectDeletion;
import io.barnabas.registry.store.SchemaRecord.VersionTombstone;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Deletes versions and subjects. A permanent deletion must follow a soft deletion. */
public final class Deletions {
  /** This many tombstones fit into a 1 MB batch, even with the longest subject name. */
  private static final int VERSIONS_PER_BATCH = 150;

  private final SchemaLog log;

  /** The versions that one batch has deleted, and whether the subject is gone. */
  private record Step(List<Integer> versions, boolean isLast) {}

  public Deletions(SchemaLog log) {
    this.log = log;
  }

  /**
   * Deletes a version, and returns its number.
   *
   * @param version -1 for the latest
   */
  public int deleteVersion(String subject, int version, boolean isPermanent) {
    return log.write(
        state -> {
          StoredVersion found = state.require(subject, version, isPermanent || version != -1);
          Settings.requireWritable(state, subject);
          requireStage(found, isPermanent);
          requireUnreferenced(state, List.of(found), it -> isPermanent || it.isLive());
          return new Change<>(
              isPermanent ? tombstones(state, List.of(found)) : List.of(found.deleted()),
              found.version());
        });
  }

  private static void requireStage(StoredVersion found, boolean isPermanent) {
    String name = "Subject '%s' Version %d".formatted(found.subject(), found.version());
    if (isPermanent && found.isLive()) {
      throw RegistryError.VERSION_NOT_SOFT_DELETED.because(
          name + " must be soft-deleted before it is deleted permanently");
    }
    if (!isPermanent && found.isDeleted()) {
      throw RegistryError.VERSION_SOFT_DELETED.because(
          name + " was soft deleted. Use permanent=true to delete it permanently");
    }
  }

  /**
   * Deletes a context that has no subjects, but keeps its settings. Returns false if the context
   * did not exist.
   */
  public boolean deleteContext(String context) {
    return log.write(
        state -> {
          if (state.subjects(context, "").findAny().isPresent()) {
            throw RegistryError.CONTEXT_NOT_EMPTY.because(
                "Context '" + context + "' has subjects; delete them permanently first");
          }
          return state.hasContext(context) && !context.equals(DEFAULT_CONTEXT)
              ? new Change<>(List.of(new Context(context, false)), true)
              : Change.none(false);
        });
  }

  /** Also removes the subject's config and mode. Returns the versions that were live. */
  public List<Integer> softDeleteSubject(String subject) {
    return log.write(
        state -> {
          int newest = requireDeletable(state, subject).version();
          List<StoredVersion> live = state.newestFirst(subject, false).toList().reversed();
          if (live.isEmpty()) {
            throw RegistryError.SUBJECT_SOFT_DELETED.because(
                "Subject '%s' was soft deleted. Use permanent=true to delete it permanently"
                    .formatted(subject));
          }
          requireUnreferenced(state, live, it -> it.isLive() && !it.subject().equals(subject));
          List<SchemaRecord> records = settingTombstones(state, subject);
          records.addFirst(new SubjectDeletion(subject, newest));
          return new Change<>(records, numbers(live));
        });
  }

  /** Deletes the versions in batches, newest first. If a batch fails, the older versions remain. */
  public List<Integer> hardDeleteSubject(String subject) {
    List<Integer> deleted = new ArrayList<>();
    Step step;
    do {
      try {
        step = log.write(state -> nextStep(state, subject, deleted.isEmpty()));
      } catch (RegistryException e) {
        throw deleted.isEmpty()
            ? e
            : RegistryError.OUTCOME_UNKNOWN.because(
                "%d versions were deleted, but not all: %s"
                    .formatted(deleted.size(), e.getMessage()));
      }
      deleted.addAll(step.versions().reversed());
    } while (!step.isLast());
    return deleted.reversed();
  }

  private static Change<Step> nextStep(RegistryState state, String subject, boolean isFirst) {
    requireDeletable(state, subject);
    if (state.isLive(subject)) {
      throw RegistryError.SUBJECT_NOT_SOFT_DELETED.because(
          "Subject '" + subject + "' must be soft-deleted before it is deleted permanently");
    }
    List<StoredVersion> some =
        state.newestFirst(subject, true).limit(VERSIONS_PER_BATCH).toList().reversed();
    // The first step checks all versions, so that a refusal deletes none.
    requireUnreferenced(
        state, isFirst ? state.versions(subject) : some, it -> !it.subject().equals(subject));
    return new Change<>(
        tombstones(state, some),
        new Step(numbers(some), some.size() == state.versionCount(subject)));
  }

  /** Returns the subject's newest version, soft-deleted or not. */
  private static StoredVersion requireDeletable(RegistryState state, String subject) {
    StoredVersion newest = state.require(subject, -1, true);
    Settings.requireWritable(state, subject);
    return newest;
  }

  /**
   * Also records the highest id and version in the same batch, because compaction would otherwise
   * lose them.
   */
  private static List<SchemaRecord> tombstones(RegistryState state, List<StoredVersion> versions) {
    String subject = versions.getFirst().subject();
    List<SchemaRecord> records = new ArrayList<>();
    String context = versions.getFirst().context();
    records.add(new HighestId(context, state.highestId(context)));
    versions.forEach(it -> records.add(new VersionTombstone(subject, it.version())));
    if (versions.size() < state.versionCount(subject)) {
      records.add(new HighestVersion(subject, state.highestVersion(subject)));
    } else {
      records.add(new HighestVersion(subject, 0));
      records.add(new SubjectDeletion(subject, 0));
      records.addAll(settingTombstones(state, subject));
    }
    return records;
  }

  private static List<SchemaRecord> settingTombstones(RegistryState state, String subject) {
    List<SchemaRecord> records = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      if (state.setting(kind, subject).isPresent()) {
        records.add(new Setting(kind, subject, null));
      }
    }
    return records;
  }

  /**
   * The error does not name the referencing schema, which the user may not be authorized to see.
   */
  private static void requireUnreferenced(
      RegistryState state, List<StoredVersion> versions, Predicate<StoredVersion> counts) {
    for (StoredVersion version : versions) {
      if (state.referrers(version).stream().anyMatch(counts)) {
        throw RegistryError.REFERENCE_EXISTS.because(
            "Other schemas refer to version %d of '%s'; delete them in the same way first"
                .formatted(version.version(), version.subject()));
      }
    }
  }

  private static List<Integer> numbers(List<StoredVersion> versions) {
    return versions.stream().map(StoredVersion::version).toList();
  }
}
