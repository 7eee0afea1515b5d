package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.protocol.primitive.Uuid;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The partitions for which a group has, or may have, state at the share coordinator. A partition is
 * recorded here before its state is written, so that no state is orphaned. Immutable.
 *
 * @param initialized the partitions that may be assigned to members
 * @param names the topic names by id
 */
record StatePartitions(
    Assignment initializing,
    Assignment initialized,
    SortedSet<Uuid> deleting,
    Map<Uuid, String> names) {
  static final StatePartitions NONE =
      new StatePartitions(
          Assignment.EMPTY, Assignment.EMPTY, Collections.emptySortedSet(), Map.of());

  StatePartitions {
    Map<Uuid, String> used = new HashMap<>();
    for (Set<Uuid> ids :
        List.of(initializing.topics().keySet(), initialized.topics().keySet(), deleting)) {
      for (Uuid id : ids) {
        used.put(id, names.getOrDefault(id, ""));
      }
    }
    names = Map.copyOf(used);
  }

  SortedSet<Uuid> topicIds() {
    return new TreeSet<>(names.keySet());
  }

  String nameOf(Uuid topicId) {
    return names.getOrDefault(topicId, "");
  }

  /**
   * Also clears a topic's deleting mark, because initialization resets any state left by an
   * unfinished deletion.
   */
  StatePartitions withInitializing(Assignment more, TopicCatalog catalog) {
    Map<Uuid, String> allNames = new HashMap<>(names);
    more.topics().keySet().stream()
        .map(catalog::find)
        .filter(Objects::nonNull)
        .forEach(topic -> allNames.put(topic.id(), topic.name()));
    return new StatePartitions(
        initializing.and(more), initialized, deletingBut(more.topics().keySet()), allNames);
  }

  /** Ignores partitions whose topic was deleted in the meantime. */
  StatePartitions withInitialized(Assignment done) {
    return new StatePartitions(
        initializing.filter((id, partition) -> !done.contains(id, partition)),
        initialized.and(done.filter(initializing::contains)),
        deleting,
        names);
  }

  StatePartitions withDeleting(Set<Uuid> topicIds) {
    StatePartitions rest = without(topicIds);
    SortedSet<Uuid> all = new TreeSet<>(deleting);
    all.addAll(topicIds);
    return new StatePartitions(rest.initializing, rest.initialized, all, names);
  }

  StatePartitions without(Set<Uuid> topicIds) {
    return new StatePartitions(
        initializing.filter((id, _) -> !topicIds.contains(id)),
        initialized.filter((id, _) -> !topicIds.contains(id)),
        deletingBut(topicIds),
        names);
  }

  private SortedSet<Uuid> deletingBut(Set<Uuid> topicIds) {
    SortedSet<Uuid> rest = new TreeSet<>(deleting);
    rest.removeAll(topicIds);
    return rest;
  }

  long heapBytes() {
    return initializing.heapBytes()
        + initialized.heapBytes()
        + HeapAccount.bytesOfNames(names.values());
  }
}
