package io.barnabas.coordinator.group;

import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.coordinator.runtime.TrackedMap;
import io.barnabas.coordinator.runtime.UndoLog;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The groups of one partition of {@code __consumer_offsets}. To be used on its shard. */
public final class Groups {
  private final TrackedMap<String, Group> byId;

  public Groups(UndoLog undoLog) {
    this(undoLog, new HeapAccount());
  }

  public Groups(UndoLog undoLog, HeapAccount heap) {
    byId = new TrackedMap<>(undoLog, heap.attaching(Group::heap));
  }

  public @Nullable Group find(String groupId) {
    return byId.get(groupId);
  }

  /** A view; not to be iterated over while groups come and go. */
  public Collection<Group> all() {
    return byId.values();
  }

  /** The groups of one class; a copy. */
  public <G extends Group> List<G> all(Class<G> type) {
    return all().stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Adds a group, or puts it in the place of the one with its id. */
  public void put(Group group) {
    byId.put(group.groupId(), group);
  }

  public void remove(String groupId) {
    byId.remove(groupId);
  }
}
