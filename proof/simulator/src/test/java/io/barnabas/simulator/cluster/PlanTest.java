package io.barnabas.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.mixed.Command;
import io.barnabas.simulator.mixed.Mirroring;
import io.barnabas.simulator.mixed.Plan;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PlanTest {
  private static final int SEEDS = 10_000;

  /** A seed has at most one trait of each of these kinds. */
  private static final List<String> ALTERNATIVES = List.of("out by ", "back by ", "mishap ");

  /** {@code -Dpairs=true} prints how many plans have each pair. */
  @Test
  void everyPairOfFeaturesCommandsAndFaultsIsPlanned() {
    Map<String, BitSet> seedsByTrait = new TreeMap<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      for (String trait : Plan.of(seed).traits()) {
        seedsByTrait.computeIfAbsent(trait, _ -> new BitSet()).set(seed);
      }
    }
    Map<String, Integer> counts = new TreeMap<>();
    seedsByTrait.forEach(
        (one, seeds) ->
            seedsByTrait.forEach(
                (other, theirs) -> {
                  if (one.compareTo(other) < 0
                      && ALTERNATIVES.stream()
                          .noneMatch(it -> one.startsWith(it) && other.startsWith(it))) {
                    BitSet both = (BitSet) seeds.clone();
                    both.and(theirs);
                    counts.put(one + " + " + other, both.cardinality());
                  }
                }));
    if (Boolean.getBoolean("pairs")) {
      counts.forEach((pair, count) -> System.out.printf("%5d of %d: %s%n", count, SEEDS, pair));
    }
    assertThat(seedsByTrait.keySet())
        .containsAll(names("", Feature.values()))
        .containsAll(names("second ", Feature.values()))
        .containsAll(names("second ", Tiering.Option.values()))
        .containsAll(names("command ", Command.Kind.values()))
        .containsAll(names("accident ", Accident.Kind.values()))
        .containsAll(names("mishap ", Mirroring.Mishap.values()))
        .contains("TIERING", "second TIERING", "back by CUTOVER", "out by FAILOVER");
    assertThat(counts.keySet().stream().filter(it -> counts.get(it) == 0)).isEmpty();
  }

  private static List<String> names(String prefix, Object[] values) {
    return Arrays.stream(values).map(it -> prefix + it).toList();
  }
}
