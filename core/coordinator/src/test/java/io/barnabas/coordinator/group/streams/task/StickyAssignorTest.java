package io.barnabas.coordinator.group.streams.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.coordinator.group.streams.task.StickyAssignor.Candidate;
import io.barnabas.coordinator.group.streams.task.StickyAssignor.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StickyAssignorTest {
  private static List<TaskId> tasks(String subtopologyId, int count) {
    return IntStream.range(0, count).mapToObj(it -> new TaskId(subtopologyId, it)).toList();
  }

  private static Candidate member(String id, String process, Map<String, Tasks> before) {
    return new Candidate(
        id,
        process,
        Map.of("zone", process.substring(0, 1)),
        before.getOrDefault(id, Tasks.NONE),
        Set.of());
  }

  private static List<TaskId> active(Tasks tasks) {
    return tasks.ids().stream().filter(tasks::isActive).toList();
  }

  @Test
  void activeTasksAreEvenAndStayAndStandbysAreInOtherProcesses() {
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      List<TaskId> stateful = tasks("0", random.nextInt(20));
      List<TaskId> stateless = tasks("1", random.nextInt(20));
      Rules rules = new Rules(random.nextInt(3), List.of());
      Map<String, Tasks> last = Map.of();
      for (int round = 0; round < 4; round++) {
        List<Integer> ids = random.ints(1 + random.nextInt(9), 0, 12).distinct().boxed().toList();
        Function<Map<String, Tasks>, Map<String, Tasks>> assign =
            before ->
                StickyAssignor.assign(
                    ids.stream().map(it -> member("m" + it, "p" + it % 4, before)).toList(),
                    stateful,
                    stateless,
                    rules);
        last = assign.apply(last);
        assertThat(last.values().stream().flatMap(it -> active(it).stream()))
            .containsExactlyInAnyOrderElementsOf(
                Stream.concat(stateful.stream(), stateless.stream()).toList());
        var loads = last.values().stream().mapToInt(it -> active(it).size()).summaryStatistics();
        assertThat(loads.getMax() - loads.getMin()).isLessThanOrEqualTo(1);
        List<String> inProcesses = new ArrayList<>();
        last.forEach(
            (id, tasks) ->
                tasks
                    .ids()
                    .forEach(
                        task ->
                            inProcesses.add(Integer.parseInt(id.substring(1)) % 4 + ":" + task)));
        int standbys =
            (int) Math.min(rules.standbys(), ids.stream().map(it -> it % 4).distinct().count() - 1);
        assertThat(inProcesses)
            .doesNotHaveDuplicates()
            .hasSize(stateless.size() + (1 + standbys) * stateful.size());
        Map<String, Tasks> again = assign.apply(last);
        last.forEach(
            (id, tasks) ->
                assertThat(active(again.getOrDefault(id, Tasks.NONE))).isEqualTo(active(tasks)));
      }
    }
  }

  @Test
  void aStandbyIsInAnotherZoneWhereThereIsOne() {
    List<Candidate> members =
        Stream.of("x1", "x2", "x3", "y1").map(it -> member(it, it, Map.of())).toList();
    Map<String, Tasks> targets =
        StickyAssignor.assign(members, tasks("0", 8), List.of(), new Rules(1, List.of("zone")));
    assertThat(targets.getOrDefault("y1", Tasks.NONE).ids()).hasSize(8);
  }

  @Test
  void aRestartedProcessGetsTheTasksWhoseStateItHas() {
    List<Candidate> members =
        List.of(
            new Candidate("a", "p", Map.of(), Tasks.NONE, Set.of(new TaskId("0", 1))),
            new Candidate("b", "q", Map.of(), Tasks.NONE, Set.of(new TaskId("0", 0))));
    assertThat(
            StickyAssignor.assign(members, tasks("0", 2), List.of(), new Rules(0, List.of()))
                .getOrDefault("a", Tasks.NONE)
                .ids())
        .containsExactly(new TaskId("0", 1));
  }

  @Test
  void fewTasksAreSpreadOverProcessesNotOnlyThreads() {
    Map<String, Tasks> alone =
        StickyAssignor.assign(
            Stream.of("a1", "a2").map(it -> member(it, "a", Map.of())).toList(),
            tasks("0", 2),
            List.of(),
            new Rules(0, List.of()));
    List<Candidate> both =
        Stream.of("a1", "a2", "b1", "b2").map(it -> member(it, it.substring(0, 1), alone)).toList();
    assertThat(
            StickyAssignor.assign(both, tasks("0", 2), List.of(), new Rules(0, List.of()))
                .entrySet())
        .filteredOn(it -> !it.getValue().isEmpty())
        .map(it -> it.getKey().charAt(0))
        .containsExactlyInAnyOrder('a', 'b');
  }
}
