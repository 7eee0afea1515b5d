package io.barnabas.registry.store;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The schema ids of one context. Kept after the context is deleted, so that no id is assigned
 * twice.
 */
final class ContextIds {
  private final VersionIndex<Integer> versions = new VersionIndex<>();

  /** One version for each id with the GUID, however many subjects share that id. */
  private final VersionIndex<UUID> byGuid = new VersionIndex<>();

  private int highest;

  /** The id in the latest {@code HighestId} record. */
  private int marked;

  private int skippedGaps;

  void add(StoredVersion version) {
    versions.add(version.id(), version);
    for (UUID guid : version.guids()) {
      if (idsOf(guid).noneMatch(id -> id == version.id())) {
        byGuid.add(guid, version);
      }
    }
    note(version.id());
  }

  void remove(StoredVersion version) {
    versions.remove(version.id(), version);
    for (UUID guid : version.guids()) {
      if (byGuid.remove(guid, version)) {
        withGuid(guid, version.id()).findFirst().ifPresent(other -> byGuid.add(guid, other));
      }
    }
  }

  void note(int id) {
    highest = Math.max(highest, id);
  }

  void mark(int id) {
    marked = id;
    note(id);
  }

  List<StoredVersion> withId(int id) {
    return List.copyOf(versions.get(id));
  }

  Optional<StoredVersion> lastWithId(int id) {
    return versions.get(id).reversed().stream().findFirst();
  }

  /** In ascending order. */
  Stream<Integer> idsOf(UUID guid) {
    return byGuid.get(guid).stream().map(StoredVersion::id).sorted();
  }

  Stream<StoredVersion> withGuid(UUID guid) {
    return idsOf(guid).flatMap(id -> withGuid(guid, id));
  }

  private Stream<StoredVersion> withGuid(UUID guid, int id) {
    return versions.get(id).stream()
        .filter(it -> it.guid().equals(guid) || it.guids().contains(guid));
  }

  void noteSkipped(int gaps) {
    skippedGaps = gaps;
  }

  /**
   * The part of the cluster's gaps that is not skipped yet. A larger stored sum is another
   * cluster's.
   */
  int pendingOf(int gaps) {
    return gaps >= skippedGaps ? gaps - skippedGaps : gaps;
  }

  int highest() {
    return highest;
  }

  /** Whether the highest id can still be recovered from the topic after compaction. */
  boolean isHighestStored() {
    return highest <= marked || !versions.get(highest).isEmpty();
  }
}
