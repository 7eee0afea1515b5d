package io.barnabas.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.CommitLane;
import io.barnabas.environment.CommitWork;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class SimulatedCommitLaneTest {
  private static final long MS = 1_000_000;

  private final SimulatedWorld world = new SimulatedWorld(1, new Delays(0, 0, 0, 0, 0));
  private final Shard shard = world.start(world.newVolume(Path.of("/data")), 1).shards().getFirst();
  private final List<List<String>> commits = new ArrayList<>();
  private final CommitLane<String, String> lane =
      shard.disk().commitLane(new TakesOneWordAtATime());

  private final class TakesOneWordAtATime implements CommitWork<String, String> {
    @Override
    public List<String> commit(Volume volume, List<String> entries) {
      commits.add(entries);
      return entries;
    }

    @Override
    public Predicate<String> choose(Iterable<String> waiting) {
      return waiting.iterator().next()::equals;
    }
  }

  @Test
  void entriesThatAreNotChosenComeInLaterCommitsAndInOrder() {
    List.of("a", "b", "a", "c").forEach(entry -> Stages.watch(lane.submit(shard, entry)));
    world.runFor(MS);

    assertThat(commits).containsExactly(List.of("a", "a"), List.of("b"), List.of("c"));
  }
}
