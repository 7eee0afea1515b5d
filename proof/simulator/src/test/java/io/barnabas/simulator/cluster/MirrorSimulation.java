package io.barnabas.simulator.cluster;

import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.mixed.Mirroring;
import io.barnabas.simulator.mixed.MixedSimulation;
import io.barnabas.simulator.mixed.Plan;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A preset with a second cluster, transactions, a group and compaction in every seed. Omits the
 * bucket, accidents and commands for speed.
 */
public final class MirrorSimulation extends MixedSimulation {
  @Override
  public Plan plan(long seed) {
    Plan any = Plan.of(seed, narrow(Mix.of(seed, false)), true);
    Mirroring steps = any.mirroring().orElseThrow();
    return new Plan(
        narrow(any.first()),
        List.of(),
        Optional.of(
            new Mirroring(
                narrow(steps.second()),
                steps.hasCollidingIds(),
                steps.out(),
                steps.mishap(),
                steps.back())));
  }

  private static Mix narrow(Mix any) {
    Set<Feature> features = EnumSet.of(Feature.REASSIGNMENT, Feature.SEPARATE_METADATA);
    features.retainAll(any.features());
    features.addAll(List.of(Feature.TRANSACTIONS, Feature.GROUPS, Feature.COMPACTION));
    return new Mix(
        any.shape(),
        features,
        any.troubles(),
        any.diskFaults().subList(0, 1),
        List.of(),
        Tiering.NONE);
  }
}
