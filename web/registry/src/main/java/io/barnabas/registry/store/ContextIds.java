package io.barnabas.registry.store;

import java.util.List;

/**
 * The schema ids of one context. Kept after the context is deleted, so that no id is assigned
 * twice.
 */
final class ContextIds {
  private final VersionIndex<Integer> versions = new VersionIndex<>();
  private int highest;

  /** The id in the latest {@code HighestId} record. */
  private int marked;

  private int skippedGaps;

  void add(StoredVersion version) {
    versions.add(version.id(), version);
    note(version.id());
  }

  void remove(StoredVersion version) {
    versions.remove(version.id(), version);
  }

  void note(int id) {
    highest = Math.max(highest, id);
  }

  void mark(int id) {
    marked = id;
    note(id);
  }

  List<StoredVersion> withId(int id) {
    return versions.get(id);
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
    return highest <= marked || versions.contains(highest);
  }
}
