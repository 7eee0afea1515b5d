package io.barnabas.coordinator.group.streams.task;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One member's tasks, each with a single role. Immutable. */
public record Tasks(SortedMap<TaskId, TaskRole> roles) {
  public static final Tasks NONE = new Tasks(Collections.emptySortedMap());

  /** The estimated heap size of one task, including its entries in a group's indexes. */
  public static final long TASK_BYTES = 200;

  /** Reads the active, standby and warm-up task lists of a message. */
  public static <T> Tasks from(
      List<T> active,
      List<T> standby,
      List<T> warmup,
      Function<T, String> subtopologyId,
      Function<T, List<Integer>> partitions) {
    SortedMap<TaskId, TaskRole> roles = new TreeMap<>();
    BiConsumer<List<T>, TaskRole> add =
        (all, role) ->
            all.forEach(
                it ->
                    partitions
                        .apply(it)
                        .forEach(
                            p -> roles.putIfAbsent(new TaskId(subtopologyId.apply(it), p), role)));
    add.accept(active, TaskRole.ACTIVE);
    add.accept(standby, TaskRole.STANDBY);
    add.accept(warmup, TaskRole.WARMUP);
    return new Tasks(roles);
  }

  /** Builds a message's task list for one role, with an element for each subtopology. */
  public <T> List<T> map(TaskRole role, BiFunction<String, List<Integer>, T> element) {
    Map<String, List<Integer>> partitions = new LinkedHashMap<>();
    roles.forEach(
        (task, own) -> {
          if (own == role) {
            partitions
                .computeIfAbsent(task.subtopologyId(), _ -> new ArrayList<>())
                .add(task.partition());
          }
        });
    return partitions.entrySet().stream()
        .map(it -> element.apply(it.getKey(), it.getValue()))
        .toList();
  }

  public @Nullable TaskRole roleOf(TaskId task) {
    return roles.get(task);
  }

  public boolean isActive(TaskId task) {
    return roles.get(task) == TaskRole.ACTIVE;
  }

  public Set<TaskId> ids() {
    return roles.keySet();
  }

  public boolean isEmpty() {
    return roles.isEmpty();
  }

  /** Whether any task in {@code others} is held here in the same role. */
  public boolean containsAny(Tasks others) {
    return others.roles.entrySet().stream().anyMatch(it -> roles.get(it.getKey()) == it.getValue());
  }

  public long heapBytes() {
    return TASK_BYTES * roles.size();
  }
}
