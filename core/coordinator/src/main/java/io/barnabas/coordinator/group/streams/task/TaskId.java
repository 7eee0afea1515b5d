package io.barnabas.coordinator.group.streams.task;

import java.util.Comparator;

/** One partition of a subtopology. */
public record TaskId(String subtopologyId, int partition) implements Comparable<TaskId> {
  private static final Comparator<TaskId> ORDER =
      Comparator.comparing(TaskId::subtopologyId).thenComparingInt(TaskId::partition);

  @Override
  public int compareTo(TaskId other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return subtopologyId + "_" + partition;
  }
}
