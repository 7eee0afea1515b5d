package io.barnabas.environment.task;

import io.barnabas.environment.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Knows the tasks of one shard that are scheduled or running. Any thread. */
public final class Supervisor {
  private final Set<Task> active = ConcurrentHashMap.newKeySet();
  private final Clock clock;

  public Supervisor(Clock clock) {
    this.clock = clock;
  }

  /**
   * A task that keeps failing, or has stopped: it is long overdue, or its run does not end.
   *
   * @param failures in a row
   * @param forMs since the first of them, or since it should have run or ended
   * @param error the last failure; empty without one
   */
  public record Trouble(String task, boolean hasStopped, int failures, long forMs, String error) {}

  /** By name. Needs nothing of the shard, so it also tells of one that is stuck. */
  public List<Trouble> troubles() {
    long nowNs = clock.monotonicNs();
    return active.stream()
        .flatMap(task -> task.trouble(nowNs).stream())
        .sorted(Comparator.comparing(Trouble::task).thenComparingLong(Trouble::forMs))
        .toList();
  }

  boolean keepsFailing(String name) {
    return active.stream().anyMatch(task -> task.keepsFailingAs(name));
  }

  void add(Task task) {
    active.add(task);
  }

  void remove(Task task) {
    active.remove(task);
  }
}
