package io.barnabas.coordinator.group.streams.task;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Balances both all tasks and stateful tasks across members, moving as few as possible. A moved
 * task prefers a member that has its state. No process gets the same task twice. Deterministic.
 */
public final class StickyAssignor {
  public static final String NAME = "sticky";

  /**
   * The assignor's view of a member.
   *
   * @param before the member's previous target assignment
   * @param stored the tasks for which the member has reported local state
   */
  public record Candidate(
      String memberId,
      String processId,
      Map<String, String> tags,
      Tasks before,
      Set<TaskId> stored) {}

  /**
   * How standby tasks are placed.
   *
   * @param standbys the number of standbys per stateful task, limited by the number of other
   *     processes
   * @param tags the client tags across which a task's replicas are spread
   */
  public record Rules(int standbys, List<String> tags) {}

  private static final Comparator<Worker> LEAST_LOADED =
      Comparator.comparingInt(Worker::load).thenComparingDouble(it -> it.host.loadPerMember());

  private final Rules rules;
  private final List<Worker> workers = new ArrayList<>();
  private final Map<String, Host> hosts = new HashMap<>();

  /**
   * For each task, the members that previously held it or have its state. The previous active owner
   * comes first.
   */
  private final Map<TaskId, List<Worker>> warm = new HashMap<>();

  private final Map<TaskId, List<Worker>> placed = new HashMap<>();

  private StickyAssignor(List<Candidate> members, Rules rules) {
    this.rules = rules;
    for (Candidate member : members) {
      Worker worker =
          new Worker(member, hosts.computeIfAbsent(member.processId(), _ -> new Host()));
      worker.host.workers.add(worker);
      workers.add(worker);
      member
          .before()
          .roles()
          .forEach(
              (task, role) ->
                  warmOf(task).add(role == TaskRole.ACTIVE ? 0 : warmOf(task).size(), worker));
    }
    workers.forEach(worker -> worker.member.stored().forEach(task -> warmOf(task).add(worker)));
  }

  /** Returns the target assignments by member id. */
  public static Map<String, Tasks> assign(
      List<Candidate> members, List<TaskId> stateful, List<TaskId> stateless, Rules rules) {
    if (members.isEmpty()) {
      return Map.of();
    }
    StickyAssignor assignor = new StickyAssignor(members, rules);
    assignor.assignActive(stateful, stateful.size());
    assignor.assignActive(stateless, stateful.size() + stateless.size());
    assignor.assignStandbys(stateful, stateful.size() + stateless.size());
    return assignor.workers.stream()
        .collect(Collectors.toMap(it -> it.member.memberId(), it -> new Tasks(it.tasks)));
  }

  private List<Worker> warmOf(TaskId task) {
    return warm.computeIfAbsent(task, _ -> new ArrayList<>());
  }

  private List<Worker> placedOf(TaskId task) {
    return placed.computeIfAbsent(task, _ -> new ArrayList<>());
  }

  /**
   * Returns all members of the processes that have a task's state, since a process's members share
   * its state directory.
   */
  private Stream<Worker> nearState(TaskId task) {
    return warmOf(task).stream().map(it -> it.host).distinct().flatMap(it -> it.workers.stream());
  }

  private void assignActive(List<TaskId> tasks, int total) {
    Quota quota = new Quota(total);
    // Sort by partition, so that a member that loses tasks keeps some from each subtopology.
    List<TaskId> byPartition =
        tasks.stream().sorted(Comparator.comparingInt(TaskId::partition)).toList();
    placeActive(
        byPartition,
        quota,
        task -> warmOf(task).stream().limit(1).filter(it -> it.member.before().isActive(task)));
    placeActive(byPartition, quota, task -> warmOf(task).stream());
    placeActive(byPartition, quota, this::nearState);
    placeActive(tasks, quota, _ -> workers.stream());
  }

  private void placeActive(
      List<TaskId> tasks, Quota quota, Function<TaskId, Stream<Worker>> choice) {
    for (TaskId task : tasks) {
      if (placedOf(task).isEmpty()) {
        choice
            .apply(task)
            .filter(quota::hasRoom)
            .min(LEAST_LOADED)
            .ifPresent(
                worker -> {
                  place(task, worker, TaskRole.ACTIVE);
                  quota.count(worker);
                });
      }
    }
  }

  private void assignStandbys(List<TaskId> stateful, int active) {
    int copies = 1 + Math.min(rules.standbys(), hosts.size() - 1);
    int most = Math.ceilDiv(active + (copies - 1) * stateful.size(), workers.size());
    placeStandbys(stateful, copies, task -> warmOf(task).stream().filter(it -> it.load() < most));
    placeStandbys(stateful, copies, task -> nearState(task).filter(it -> it.load() < most));
    placeStandbys(stateful, copies, _ -> workers.stream());
  }

  private void placeStandbys(
      List<TaskId> tasks, int copies, Function<TaskId, Stream<Worker>> choice) {
    for (TaskId task : tasks) {
      for (int copy = placedOf(task).size(); copy < copies; copy++) {
        long best =
            rules.tags().isEmpty()
                ? 0
                : workers.stream().mapToLong(it -> spread(task, it)).max().orElse(0);
        choice
            .apply(task)
            .filter(it -> spread(task, it) == best)
            .min(LEAST_LOADED)
            .ifPresent(worker -> place(task, worker, TaskRole.STANDBY));
      }
    }
  }

  /**
   * Counts the tags in which a member differs from all holders of the task. Returns -1 if the
   * member's process already has the task.
   */
  private long spread(TaskId task, Worker worker) {
    List<Worker> others = placedOf(task);
    if (others.stream().anyMatch(it -> it.host == worker.host)) {
      return -1;
    }
    return rules.tags().stream()
        .filter(
            tag ->
                worker.tag(tag) != null
                    && others.stream()
                        .noneMatch(it -> Objects.equals(it.tag(tag), worker.tag(tag))))
        .count();
  }

  private void place(TaskId task, Worker worker, TaskRole role) {
    worker.tasks.put(task, role);
    worker.host.load++;
    placedOf(task).add(worker);
  }

  /** Gives every member the same number of tasks, and spreads the remainder over the processes. */
  private final class Quota {
    private final int least;
    private final int remainder;
    private final Map<Host, Integer> extrasByHost = new HashMap<>();
    private int extras;

    Quota(int total) {
      least = total / workers.size();
      remainder = total % workers.size();
      workers.forEach(this::count);
    }

    void count(Worker worker) {
      if (worker.load() > least) {
        extras++;
        extrasByHost.merge(worker.host, 1, Integer::sum);
      }
    }

    boolean hasRoom(Worker worker) {
      long ofHost = Math.ceilDiv((long) remainder * worker.host.workers.size(), workers.size());
      return worker.load() < least
          || (worker.load() == least
              && extras < remainder
              && extrasByHost.getOrDefault(worker.host, 0) < ofHost);
    }
  }

  /** A process, with a member for each of its stream threads. */
  private static final class Host {
    private final List<Worker> workers = new ArrayList<>();
    private int load;

    double loadPerMember() {
      return (double) load / workers.size();
    }
  }

  private static final class Worker {
    private final Candidate member;
    private final Host host;
    private final SortedMap<TaskId, TaskRole> tasks = new TreeMap<>();

    Worker(Candidate member, Host host) {
      this.member = member;
      this.host = host;
    }

    int load() {
      return tasks.size();
    }

    @Nullable String tag(String name) {
      return member.tags().get(name);
    }
  }
}
