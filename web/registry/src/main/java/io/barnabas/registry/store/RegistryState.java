package io.barnabas.registry.store;

import static io.barnabas.schema.QualifiedSubject.DEFAULT_CONTEXT;

import io.barnabas.registry.store.SchemaRecord.Context;
import io.barnabas.registry.store.SchemaRecord.HighestId;
import io.barnabas.registry.store.SchemaRecord.HighestVersion;
import io.barnabas.registry.store.SchemaRecord.Kind;
import io.barnabas.registry.store.SchemaRecord.Noop;
import io.barnabas.registry.store.SchemaRecord.Setting;
import io.barnabas.registry.store.SchemaRecord.SkippedGaps;
import io.barnabas.registry.store.SchemaRecord.SubjectDeletion;
import io.barnabas.registry.store.SchemaRecord.VersionTombstone;
import io.barnabas.schema.QualifiedSubject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The registry's in-memory state, built from the records of {@code _schemas}. Thread-safe: batches
 * are applied atomically, and methods return copies. Soft-deleted versions are included unless a
 * method says otherwise.
 */
public final class RegistryState {
  private static final int ENTRY_BYTES = 200;
  private static final int CONTEXT_BYTES = 400;
  private static final int MARKS_PER_BATCH = 20;

  /**
   * How many ids to skip after a failover or restore. This is more than a registry assigns while
   * its mirror or backup lags.
   */
  private static final int FAILOVER_GAP = 100_000;

  /**
   * How many ids to skip for each deletion of the topic. This is more than the topic had used,
   * including the gaps of a few restores.
   */
  private static final long DELETION_GAP = 1_000_000;

  /** Caps the skipped range, so that half of all ids remain however often the topic was deleted. */
  private static final int MAX_DELETIONS = 1_000;

  private record SettingKey(Kind kind, @Nullable String subject) {}

  /** A record with its timestamp, which is -1 if it has none. */
  record Dated(SchemaRecord record, long timestampMs) {}

  private record VersionKey(String subject, int version) {}

  private final NavigableMap<String, SubjectVersions> subjects = new TreeMap<>();
  private final Map<String, ContextIds> ids = new TreeMap<>();
  private final NavigableSet<String> contexts = new TreeSet<>(List.of(DEFAULT_CONTEXT));
  private final VersionIndex<VersionKey> referrers = new VersionIndex<>();
  private final Map<SettingKey, String> settings = new HashMap<>();
  private final Map<String, Integer> highestVersions = new HashMap<>();
  private long heapBytes;
  private volatile Object generation = new Object();

  /**
   * For each context, the highest id that a failover's source may have assigned. {@link
   * #skippedElsewhere} applies to all other contexts.
   */
  private final Map<String, Long> skippedIds = new HashMap<>();

  private long skippedElsewhere;

  /** The sum of the id gaps in the cluster's metadata. */
  private int requiredGaps;

  /**
   * @param highestIds the highest ids that this node has seen, possibly in records that are now
   *     lost
   */
  RegistryState(List<HighestId> highestIds) {
    highestIds.forEach(it -> noteId(it.context(), it.id()));
  }

  synchronized void apply(List<Dated> batch) {
    for (Dated dated : batch) {
      switch (dated.record()) {
        case StoredVersion it -> add(it, dated.timestampMs());
        case VersionTombstone it -> {
          generation = new Object();
          remove(it.subject(), it.version());
        }
        case SubjectDeletion it ->
            downFrom(it.subject(), it.version(), false)
                .toList()
                .reversed()
                .forEach(live -> add(live.deleted(), timestampMs(live)));
        case Setting it -> set(new SettingKey(it.kind(), it.subject()), it.json());
        case HighestVersion it -> mark(it);
        case HighestId it -> idsOf(it.context()).mark(it.id());
        case SkippedGaps it -> idsOf(it.context()).noteSkipped(it.sum());
        case Context it -> list(it);
        case Noop _ -> {}
      }
    }
  }

  /**
   * A token for cache invalidation. It is replaced by any change that may remove an id from a
   * subject, such as a permanent deletion or an alias.
   */
  public Object generation() {
    return generation;
  }

  /** The timestamp of a version's record; -1 if it has none or the version is gone. */
  public synchronized long timestampMs(StoredVersion of) {
    return of(of.subject()).timestampMs(of.version());
  }

  synchronized void noteId(String context, int id) {
    idsOf(context).note(id);
  }

  private ContextIds idsOf(String context) {
    heapBytes += contextBytes(context);
    return ids.computeIfAbsent(context, _ -> new ContextIds());
  }

  /** The additional heap that a context needs; 0 if it is already known. */
  private long contextBytes(String context) {
    return context.equals(DEFAULT_CONTEXT) || ids.containsKey(context)
        ? 0
        : CONTEXT_BYTES + 4L * context.length();
  }

  private void list(Context context) {
    if (context.exists()) {
      idsOf(context.name());
      contexts.add(context.name());
    } else if (!context.name().equals(DEFAULT_CONTEXT)) {
      contexts.remove(context.name());
    }
  }

  private void add(StoredVersion added, long timestampMs) {
    remove(added.subject(), added.version());
    subjects.computeIfAbsent(added.subject(), _ -> new SubjectVersions()).add(added, timestampMs);
    idsOf(added.context()).add(added);
    contexts.add(added.context());
    referenced(added).forEach(key -> referrers.add(key, added));
    heapBytes += added.heapBytes();
  }

  private void remove(String subject, int version) {
    StoredVersion removed = of(subject).remove(version).orElse(null);
    if (removed == null) {
      return;
    }
    if (versionCount(subject) == 0) {
      subjects.remove(subject);
    }
    idsOf(removed.context()).remove(removed);
    referenced(removed).forEach(key -> referrers.remove(key, removed));
    heapBytes -= removed.heapBytes();
  }

  private static List<VersionKey> referenced(StoredVersion by) {
    var references = by.qualifiedText().references();
    return references.isEmpty()
        ? List.of()
        : references.stream()
            .map(it -> new VersionKey(it.subject(), it.version()))
            .distinct()
            .toList();
  }

  private void set(SettingKey key, @Nullable String json) {
    generation = new Object();
    String before = json == null ? settings.remove(key) : settings.put(key, json);
    heapBytes += entryBytes(key.subject(), json) - entryBytes(key.subject(), before);
  }

  private void mark(HighestVersion mark) {
    int before = highestVersions.size();
    if (mark.version() > 0) {
      highestVersions.merge(mark.subject(), mark.version(), Math::max);
    } else {
      highestVersions.remove(mark.subject());
    }
    heapBytes += (highestVersions.size() - before) * entryBytes(mark.subject(), "");
  }

  private static long entryBytes(@Nullable String subject, @Nullable String json) {
    return json == null
        ? 0
        : ENTRY_BYTES + 2L * (json.length() + (subject == null ? 0 : subject.length()));
  }

  /** By how much a record makes the state grow; 0 or less for deletions. */
  synchronized long growthBytes(SchemaRecord record) {
    return switch (record) {
      case StoredVersion it -> it.isDeleted() ? 0 : it.heapBytes();
      case Setting it ->
          setting(it.kind(), it.subject()).isPresent() ? 0 : entryBytes(it.subject(), it.json());
      case Context it -> contextBytes(it.name());
      case VersionTombstone _,
          SubjectDeletion _,
          HighestId _,
          SkippedGaps _,
          HighestVersion _,
          Noop _ ->
          0;
    };
  }

  private SubjectVersions of(String subject) {
    return Objects.requireNonNullElseGet(subjects.get(subject), SubjectVersions::new);
  }

  /** The subjects with the given prefix, sorted. The stream is lazy, so listing copies nothing. */
  public Stream<String> subjects(String prefix) {
    return Stream.iterate(
        subjectFrom(prefix, true),
        subject -> subject != null && subject.startsWith(prefix),
        subject -> subjectFrom(subject, false));
  }

  /** The subjects of one context with the given prefix, sorted. */
  public Stream<String> subjects(String context, String prefix) {
    return subjects(new QualifiedSubject(context, prefix).toString())
        .filter(it -> QualifiedSubject.contextOf(it).equals(context));
  }

  /** The sorted context names. The default context sorts first. */
  public synchronized List<String> contexts() {
    return List.copyOf(contexts);
  }

  synchronized boolean hasContext(String context) {
    return contexts.contains(context);
  }

  /**
   * The subjects that a read by this name searches. For an unqualified name, this includes subjects
   * of the same name in other contexts.
   */
  public synchronized List<String> namesakes(String subject) {
    return contexts.size() == 1 || QualifiedSubject.isQualified(subject)
        ? List.of(subject)
        : contexts.stream()
            .map(context -> QualifiedSubject.resolve(context, subject))
            .filter(it -> it.equals(subject) || subjects.containsKey(it))
            .toList();
  }

  private synchronized @Nullable String subjectFrom(String name, boolean isIncluded) {
    return isIncluded ? subjects.ceilingKey(name) : subjects.higherKey(name);
  }

  public boolean isLive(String subject) {
    return latest(subject, false).isPresent();
  }

  /** The subject's versions in ascending order. */
  public synchronized List<StoredVersion> versions(String subject) {
    return of(subject).all();
  }

  synchronized int versionCount(String subject) {
    return of(subject).size();
  }

  /** The stream is lazy, so a search costs only the versions that it passes. */
  public Stream<StoredVersion> newestFirst(String subject, boolean withDeleted) {
    return downFrom(subject, Integer.MAX_VALUE, withDeleted);
  }

  private Stream<StoredVersion> downFrom(String subject, int version, boolean withDeleted) {
    return Stream.iterate(
            floor(subject, version, withDeleted),
            Optional::isPresent,
            last ->
                last.map(StoredVersion::version)
                    .filter(it -> it > Integer.MIN_VALUE)
                    .flatMap(it -> floor(subject, it - 1, withDeleted)))
        .map(Optional::orElseThrow);
  }

  private synchronized Optional<StoredVersion> floor(
      String subject, int version, boolean withDeleted) {
    return of(subject).floor(version, withDeleted);
  }

  public synchronized Optional<StoredVersion> version(String subject, int version) {
    return of(subject).get(version);
  }

  public Optional<StoredVersion> latest(String subject, boolean withDeleted) {
    return floor(subject, Integer.MAX_VALUE, withDeleted);
  }

  /** Searches a subject's index. The search must not block or parse. */
  synchronized List<StoredVersion> search(
      String subject, Function<SubjectVersions, List<StoredVersion>> search) {
    return search.apply(of(subject));
  }

  /** Fills a cache: no result depends on whether or when this is called. */
  synchronized void noteMatchHashes(StoredVersion version, int[] hashes) {
    of(version.subject()).noteMatchHashes(version, hashes);
  }

  /**
   * Returns a version that must exist.
   *
   * @param version -1 for the latest
   * @throws RegistryException if the subject or the version is missing, with a different code for
   *     each
   */
  public synchronized StoredVersion require(String subject, int version, boolean withDeleted) {
    StoredVersion latest = latest(subject, withDeleted).orElseThrow(() -> noSubject(subject));
    return version == -1
        ? latest
        : version(subject, version)
            .filter(it -> withDeleted || it.isLive())
            .orElseThrow(
                () ->
                    RegistryError.VERSION_NOT_FOUND.because("Version " + version + " not found."));
  }

  public static RegistryException noSubject(String subject) {
    return RegistryError.SUBJECT_NOT_FOUND.because("Subject '" + subject + "' not found.");
  }

  /** The versions with this id in the default context. */
  public List<StoredVersion> withId(int id) {
    return withId(DEFAULT_CONTEXT, id);
  }

  synchronized List<StoredVersion> withId(String context, int id) {
    ContextIds known = ids.get(context);
    return known == null ? List.of() : known.withId(id);
  }

  /** The version that is served for an id. */
  synchronized Optional<StoredVersion> lastWithId(String context, int id) {
    return Optional.ofNullable(ids.get(context)).flatMap(it -> it.lastWithId(id));
  }

  /**
   * The versions with this id, from the first context in which a subject of this name uses the id.
   * Falls back to the subject's own context.
   */
  public synchronized List<StoredVersion> withIdUnder(String subject, int id) {
    for (String name : namesakes(subject)) {
      List<StoredVersion> found = withId(QualifiedSubject.contextOf(name), id);
      if (contexts.size() == 1 || found.stream().anyMatch(it -> it.subject().equals(name))) {
        return found;
      }
    }
    return withId(QualifiedSubject.contextOf(subject), id);
  }

  /** The versions with this GUID in all contexts, ordered by context and id. */
  public synchronized List<StoredVersion> withGuid(UUID guid) {
    return ids.values().stream().flatMap(it -> it.withGuid(guid)).toList();
  }

  /**
   * The versions with this GUID in the first context that has it. Within one context, their
   * references resolve to the same schemas.
   */
  public List<StoredVersion> firstWithGuid(UUID guid) {
    List<StoredVersion> all = withGuid(guid);
    return all.stream().takeWhile(it -> it.context().equals(all.getFirst().context())).toList();
  }

  /** The version that is served for each of a context's ids with this GUID. */
  synchronized List<StoredVersion> servedWithGuid(String context, UUID guid) {
    ContextIds known = ids.get(context);
    return known == null
        ? List.of()
        : known.idsOf(guid).flatMap(id -> known.lastWithId(id).stream()).toList();
  }

  public synchronized List<StoredVersion> referrers(StoredVersion referenced) {
    return List.copyOf(referrers.get(new VersionKey(referenced.subject(), referenced.version())));
  }

  synchronized Optional<String> setting(Kind kind, @Nullable String subject) {
    return Optional.ofNullable(settings.get(new SettingKey(kind, subject)));
  }

  /** The subjects and contexts that have a setting of their own, sorted. */
  synchronized List<String> scopesWith(Kind kind) {
    return settings.keySet().stream()
        .filter(it -> it.kind() == kind)
        .map(SettingKey::subject)
        .filter(Objects::nonNull)
        .sorted()
        .toList();
  }

  /** The highest id ever assigned in the default context. */
  public int highestId() {
    return highestId(DEFAULT_CONTEXT);
  }

  public synchronized int highestId(String context) {
    ContextIds known = ids.get(context);
    return known == null ? 0 : known.highest();
  }

  /**
   * Skips a range of ids, because a failover or restore may have lost schemas whose ids are still
   * used in records.
   */
  synchronized void skipIds() {
    ids.keySet().forEach(it -> skippedIds.put(it, lastIdInLog(it) + FAILOVER_GAP));
    skippedElsewhere += FAILOVER_GAP;
  }

  /**
   * Skips a range of ids for each earlier deletion of the topic, whose assigned ids are unknown.
   * Must be called before the first record is applied.
   */
  synchronized void skipDeletedIds(int deletions) {
    skippedElsewhere = Math.min(deletions, MAX_DELETIONS) * DELETION_GAP;
  }

  /** The highest assigned or skipped id. A new schema gets the id after it. */
  public synchronized int lastUnusableId(String context) {
    return Math.clamp(lastIdInLog(context) + pendingGaps(context), 0, Integer.MAX_VALUE);
  }

  private long lastIdInLog(String context) {
    return Math.max(skippedIds.getOrDefault(context, skippedElsewhere), highestId(context));
  }

  synchronized void requireGaps(int sum) {
    requiredGaps = sum;
  }

  private int pendingGaps(String context) {
    ContextIds known = ids.get(context);
    return known == null ? requiredGaps : known.pendingOf(requiredGaps);
  }

  /** The record to write with a version whose id lies beyond the pending gaps. */
  synchronized Optional<SkippedGaps> gapsSkippedBy(StoredVersion added) {
    String context = added.context();
    return pendingGaps(context) > 0 && added.id() > lastUnusableId(context)
        ? Optional.of(new SkippedGaps(context, requiredGaps))
        : Optional.empty();
  }

  synchronized List<HighestId> highestIds() {
    return ids.keySet().stream().map(it -> new HighestId(it, highestId(it))).toList();
  }

  /**
   * The contexts' highest ids that compaction would lose, up to {@link #MARKS_PER_BATCH} of them.
   */
  synchronized List<HighestId> unstoredIds() {
    return ids.entrySet().stream()
        .filter(it -> !it.getValue().isHighestStored())
        .map(it -> new HighestId(it.getKey(), it.getValue().highest()))
        .limit(MARKS_PER_BATCH)
        .toList();
  }

  /** The highest version assigned since the subject was last empty. */
  synchronized int highestVersion(String subject) {
    return Math.max(
        highestVersions.getOrDefault(subject, 0),
        latest(subject, true).map(StoredVersion::version).orElse(0));
  }

  /**
   * An upper estimate of the state's heap use. It does not depend on record order or compaction.
   */
  synchronized long heapBytes() {
    return heapBytes;
  }
}
