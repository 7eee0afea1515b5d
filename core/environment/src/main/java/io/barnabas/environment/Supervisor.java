package io.barnabas.environment;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the scheduled and running tasks of one shard. Thread-safe. */
public final class Supervisor {
  private final Set<Task> active = ConcurrentHashMap.newKeySet();
  private final Clock clock;

  public Supervisor(Clock clock) {
    this.clock = clock;
  }

  /**
   * A task that keeps failing or has stopped. A stopped task is long overdue, or its run does not
   * end.
   *
   * @param failures the number of consecutive failures
   * @param forMs the time since the first of those failures or, for a stopped task, since its run
   *     was due or started
   * @param error the last failure, or empty if there was none
   */
  public record Trouble(String task, boolean hasStopped, int failures, long forMs, String error) {}

  /** Returns the failing and stopped tasks, sorted by name. Works even if the shard is stuck. */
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
