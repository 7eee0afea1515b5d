package io.barnabas.simulator.cluster;

import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.mixed.MixedSimulation;
import io.barnabas.simulator.mixed.Plan;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The mixed simulation with tiered storage, many elections and no coordinators, which is faster.
 */
public final class TieredElections extends MixedSimulation {
  @Override
  public Plan plan(long seed) {
    Mix usual = Mix.of(seed, true);
    Set<Feature> features =
        EnumSet.of(
            Feature.RETENTION,
            Feature.REASSIGNMENT,
            Feature.DELETE_RECORDS,
            Feature.LOG_DIRECTORIES);
    features.retainAll(usual.features());
    List<Troubles.Kind> troubles =
        List.of(
            Troubles.Kind.POWER_CUT,
            Troubles.Kind.RESTART_IN_ORDER,
            Troubles.Kind.PAUSE,
            Troubles.Kind.CUT_FROM_ALL);
    return Plan.of(
        new Mix(
            usual.shape(),
            features,
            troubles,
            usual.diskFaults(),
            usual.accidents(),
            usual.tiering()));
  }
}
