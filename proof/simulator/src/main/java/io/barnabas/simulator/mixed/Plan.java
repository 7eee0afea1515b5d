package io.barnabas.simulator.mixed;

import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.cluster.Mix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The features, faults and commands of one seed. Timing and affected nodes are chosen during the
 * run.
 *
 * @param commands the operator commands to run on each cluster during faults
 */
public record Plan(Mix first, List<Command.Kind> commands, Optional<Mirroring> mirroring) {
  /** Every third seed has a bucket. Every eighth has a second cluster, which costs far more. */
  public static Plan of(long seed) {
    return of(seed, Mix.of(seed, Math.floorMod(seed, 3) == 2), Math.floorMod(seed, 8) == 7);
  }

  public static Plan of(long seed, Mix first, boolean isMirrored) {
    SeededRandomness chance = new SeededRandomness(~seed).fork();
    List<Command.Kind> commands = new ArrayList<>(List.of(Command.Kind.values()));
    int perMille = chance.chance(400) ? 400 : 0;
    commands.removeIf(it -> !chance.chance(it == Command.Kind.DRAIN ? 700 : perMille));
    if (!isMirrored) {
      return new Plan(first, commands, Optional.empty());
    }
    Mirroring mirroring = Mirroring.any(chance, first);
    // No clock jumps with a failback: a commit stamped by a fast clock would win over offsets that
    // are mirrored later.
    Mix home = mirroring.back().isPresent() ? first.withoutClockJumps() : first;
    return new Plan(home.withLongSegments(), commands, Optional.of(mirroring));
  }

  /** One cluster, without commands. */
  public static Plan of(Mix only) {
    return new Plan(only, List.of(), Optional.empty());
  }

  List<Mix> mixes() {
    return Stream.concat(Stream.of(first), mirroring.map(Mirroring::second).stream()).toList();
  }

  /**
   * Returns the names of the plan's features, commands and faults, for measuring pairwise coverage.
   */
  public Set<String> traits() {
    Set<String> traits = new TreeSet<>(first.featureNames());
    for (Mix mix : mixes()) {
      traits.addAll(mix.faultNames());
      commands.stream().filter(it -> it.suits(mix)).forEach(it -> traits.add("command " + it));
    }
    mirroring.ifPresent(it -> traits.addAll(it.traits()));
    return traits;
  }
}
