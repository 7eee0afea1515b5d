package io.barnabas.registry.store;

import java.util.List;

/** The ids of one context. It outlives the context, so that no id is given twice. */
final class ContextIds {
  private final VersionIndex<Integer> versions = new VersionIndex<>();
  private int highest;

  /** The highest id as a record of its own has it. */
  private int marked;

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

  int highest() {
    return highest;
  }

  /** Whether a node that loads the topic after its compaction learns the highest id. */
  boolean isHighestStored() {
    return highest <= marked || versions.contains(highest);
  }
}
