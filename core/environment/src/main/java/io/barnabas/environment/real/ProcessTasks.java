package io.barnabas.environment.real;

import io.barnabas.environment.Internal;
import io.barnabas.environment.task.Defects;
import io.barnabas.environment.task.Supervisor;
import io.barnabas.environment.task.Supervisor.Trouble;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * What goes wrong in the background of this process, for metrics, alerts and the doctor. Like
 * {@link Defects} it serves the whole JVM. Any thread; it waits for no shard.
 */
@Internal
public final class ProcessTasks {
  /** So long after its last occurrence, a defect is still an alert and a fault. */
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

  /** A node starts. The defects of one that ran in this JVM before are not its own. */
  public static synchronized void forgetDefects() {
    before = Defects.counts();
    DEFECTS.clear();
  }

  /** By name. They are dated by the call that first finds them, so it is called often. */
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

  /** One for each name, which the tasks of many partitions may share: a stopped one, if any. */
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
