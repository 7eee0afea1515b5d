package io.barnabas.simulator.cluster;

import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.mixed.MixedSimulation;
import io.barnabas.simulator.mixed.Plan;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;

/** The mixed simulation with only log directory moves, reassignment and kills, for four rounds. */
public final class DirectoryMoves extends MixedSimulation {
  @Override
  public Plan plan(long seed) {
    return Plan.of(
        new Mix(
            Mix.of(seed, false).shape(),
            EnumSet.of(Feature.LOG_DIRECTORIES, Feature.REASSIGNMENT),
            List.of(Troubles.Kind.KILL),
            Collections.nCopies(4, BadDisk.Kind.NONE),
            List.of(),
            Tiering.NONE));
  }
}
