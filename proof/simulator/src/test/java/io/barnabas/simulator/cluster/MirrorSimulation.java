package io.barnabas.simulator.cluster;

import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.mixed.MixedSimulation;
import io.barnabas.simulator.mixed.Plan;
import java.util.Set;

/** A second cluster in every seed, with transactions, a group and compaction. */
public final class MirrorSimulation extends MixedSimulation {
  @Override
  public Plan plan(long seed) {
    Set<Feature> forced = Set.of(Feature.TRANSACTIONS, Feature.GROUPS, Feature.COMPACTION);
    return Plan.of(seed, Plan.of(seed).first().with(forced), true);
  }
}
