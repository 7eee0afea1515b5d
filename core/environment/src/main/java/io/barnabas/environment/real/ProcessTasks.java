package io.barnabas.environment.real;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Supervisor;
import io.barnabas.environment.Supervisor.Trouble;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Reports failing background tasks and defects, for metrics, alerts and the doctor command.
 * JVM-wide, like {@link Defects}. Thread-safe, and never waits for a shard.
 */
public final class ProcessTasks {
  /** How long after its last occurrence a defect still raises an alert and counts as a fault. */
  public static final long RECENT_SECONDS = 600;

  private static final Set<Supervisor> SUPERVISORS = ConcurrentHashMap.newKeySet();
  private static final Map<String, Seen> DEFECTS = new TreeMap<>();
  private static Map<String, Long> before = Map.of();

  private ProcessTasks() {}

  /**
   * The defects of one task or method.
   *
   * @param atNs when the last of them was noticed
   */
  public record Seen(String task, long count, long atNs) {
    public long secondsAgo() {
      return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - atNs);
    }

    public boolean isRecent() {
      return secondsAgo() < RECENT_SECONDS;
    }
  }

  /** Called when a node starts, to exclude the defects of earlier nodes in this JVM. */
  public static synchronized void forgetDefects() {
    before = Defects.counts();
    DEFECTS.clear();
  }

  /**
   * Returns the defects, sorted by task name. A defect gets the time of the call that first sees
   * it, so call this often.
   */
  public static synchronized List<Seen> defects() {
    for (Map.Entry<String, Long> counted : Defects.counts().entrySet()) {
      String task = counted.getKey();
      long count = counted.getValue() - before.getOrDefault(task, 0L);
      Seen known = DEFECTS.get(task);
      if (count > (known == null ? 0 : known.count())) {
        DEFECTS.put(task, new Seen(task, count, System.nanoTime()));
      }
    }
    return List.copyOf(DEFECTS.values());
  }

  /**
   * Returns one failing or stopped task per task name, since the tasks of many partitions may share
   * a name. A stopped task takes precedence.
   */
  public static List<Trouble> troubles() {
    Map<String, Trouble> byName = new TreeMap<>();
    for (Supervisor supervisor : SUPERVISORS) {
      for (Trouble it : supervisor.troubles()) {
        byName.merge(it.task(), it, (one, other) -> one.hasStopped() ? one : other);
      }
    }
    return List.copyOf(byName.values());
  }

  public static void add(Supervisor supervisor) {
    SUPERVISORS.add(supervisor);
  }

  public static void remove(Supervisor supervisor) {
    SUPERVISORS.remove(supervisor);
  }
}
