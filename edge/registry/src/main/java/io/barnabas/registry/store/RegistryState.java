package io.barnabas.registry.store;

import io.barnabas.registry.store.SchemaRecord.HighestId;
import io.barnabas.registry.store.SchemaRecord.HighestVersion;
import io.barnabas.registry.store.SchemaRecord.Kind;
import io.barnabas.registry.store.SchemaRecord.Noop;
import io.barnabas.registry.store.SchemaRecord.Setting;
import io.barnabas.registry.store.SchemaRecord.SubjectDeletion;
import io.barnabas.registry.store.SchemaRecord.VersionTombstone;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the records of the topic add up to. Any thread may ask; a call sees a batch whole or not at
 * all, and returns a copy. Soft-deleted versions are included unless a method says otherwise.
 */
public final class RegistryState {
  private static final int ENTRY_BYTES = 200;

  private record SettingKey(Kind kind, @Nullable String subject) {}

  private record VersionKey(String subject, int version) {}

  private final NavigableMap<String, NavigableMap<Integer, StoredVersion>> subjects =
      new TreeMap<>();
  private final VersionIndex<Integer> byId = new VersionIndex<>();
  private final VersionIndex<UUID> byGuid = new VersionIndex<>();
  private final VersionIndex<VersionKey> referrers = new VersionIndex<>();
  private final Map<SettingKey, String> settings = new HashMap<>();
  private final Map<String, Integer> highestVersions = new HashMap<>();
  private int highestId;
  private int markedId;
  private long heapBytes;

  /**
   * @param highestId that this node has seen before, perhaps in records that are lost now
   */
  RegistryState(int highestId) {
    this.highestId = highestId;
  }

  synchronized void apply(List<SchemaRecord> batch) {
    for (SchemaRecord record : batch) {
      switch (record) {
        case StoredVersion it -> add(it);
        case VersionTombstone it -> remove(it.subject(), it.version());
        case SubjectDeletion it ->
            List.copyOf(of(it.subject()).headMap(it.version(), true).values()).stream()
                .filter(StoredVersion::isLive)
                .forEach(live -> add(live.deleted()));
        case Setting it -> set(new SettingKey(it.kind(), it.subject()), it.json());
        case HighestVersion it -> mark(it);
        case HighestId it -> {
          markedId = it.id();
          noteId(it.id());
        }
        case Noop _ -> {}
      }
    }
  }

  synchronized void noteId(int id) {
    highestId = Math.max(highestId, id);
  }

  private void add(StoredVersion added) {
    remove(added.subject(), added.version());
    subjects.computeIfAbsent(added.subject(), _ -> new TreeMap<>()).put(added.version(), added);
    byId.add(added.id(), added);
    added.guids().forEach(guid -> byGuid.add(guid, added));
    referenced(added).forEach(key -> referrers.add(key, added));
    heapBytes += added.heapBytes();
    noteId(added.id());
  }

  private void remove(String subject, int version) {
    Map<Integer, StoredVersion> versions = subjects.get(subject);
    StoredVersion removed = versions == null ? null : versions.remove(version);
    if (versions == null || removed == null) {
      return;
    }
    if (versions.isEmpty()) {
      subjects.remove(subject);
    }
    byId.remove(removed.id(), removed);
    removed.guids().forEach(guid -> byGuid.remove(guid, removed));
    referenced(removed).forEach(key -> referrers.remove(key, removed));
    heapBytes -= removed.heapBytes();
  }

  private static List<VersionKey> referenced(StoredVersion by) {
    var references = by.content().text().references();
    return references.isEmpty()
        ? List.of()
        : references.stream().map(it -> new VersionKey(it.subject(), it.version())).toList();
  }

  private void set(SettingKey key, @Nullable String json) {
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
      case VersionTombstone _, SubjectDeletion _, HighestId _, HighestVersion _, Noop _ -> 0;
    };
  }

  private NavigableMap<Integer, StoredVersion> of(String subject) {
    return subjects.getOrDefault(subject, Collections.emptyNavigableMap());
  }

  /** The subjects that begin so, sorted. They are found one by one, so a listing copies nothing. */
  public Stream<String> subjects(String prefix) {
    return Stream.iterate(
        subjectFrom(prefix, true),
        subject -> subject != null && subject.startsWith(prefix),
        subject -> subjectFrom(subject, false));
  }

  private synchronized @Nullable String subjectFrom(String name, boolean isIncluded) {
    return isIncluded ? subjects.ceilingKey(name) : subjects.higherKey(name);
  }

  public boolean isLive(String subject) {
    return latest(subject, false).isPresent();
  }

  /** Ascending. */
  public synchronized List<StoredVersion> versions(String subject) {
    return List.copyOf(of(subject).values());
  }

  public synchronized Optional<StoredVersion> version(String subject, int version) {
    return Optional.ofNullable(of(subject).get(version));
  }

  public synchronized Optional<StoredVersion> latest(String subject, boolean withDeleted) {
    return of(subject).reversed().values().stream()
        .filter(it -> withDeleted || it.isLive())
        .findFirst();
  }

  /**
   * A version as a request names it.
   *
   * @param version -1 for the latest
   * @throws RegistryException that says whether the subject or the version is missing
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

  public synchronized List<StoredVersion> withId(int id) {
    return byId.get(id);
  }

  public synchronized List<StoredVersion> withGuid(UUID guid) {
    return byGuid.get(guid);
  }

  public synchronized List<StoredVersion> referrers(StoredVersion referenced) {
    return referrers.get(new VersionKey(referenced.subject(), referenced.version()));
  }

  synchronized Optional<String> setting(Kind kind, @Nullable String subject) {
    return Optional.ofNullable(settings.get(new SettingKey(kind, subject)));
  }

  /** The highest that was ever given. */
  public synchronized int highestId() {
    return highestId;
  }

  /** Whether a node that loads the topic after its compaction learns the highest id. */
  synchronized boolean isHighestIdStored() {
    return highestId <= markedId || byId.contains(highestId);
  }

  /** The highest that was given since the subject last had none. */
  synchronized int highestVersion(String subject) {
    return Math.max(
        highestVersions.getOrDefault(subject, 0),
        of(subject).isEmpty() ? 0 : of(subject).lastKey());
  }

  /** An upper estimate. It does not depend on the order of the records, or on compaction. */
  synchronized long heapBytes() {
    return heapBytes;
  }
}
