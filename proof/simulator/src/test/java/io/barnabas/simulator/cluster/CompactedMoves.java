package io.barnabas.simulator.cluster;

import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.mixed.MixedSimulation;
import io.barnabas.simulator.mixed.Plan;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;

/**
 * The mixed simulation with only compaction, reassignment and power cuts, for four rounds. This
 * often crashes a new replica of a compacted log, which is rare in the usual mixes.
 */
public final class CompactedMoves extends MixedSimulation {
  @Override
  public Plan plan(long seed) {
    Mix mix =
        new Mix(
            Mix.of(seed, false).shape(),
            EnumSet.of(Feature.COMPACTION, Feature.REASSIGNMENT),
            List.of(Troubles.Kind.POWER_CUT),
            Collections.nCopies(4, BadDisk.Kind.NONE),
            List.of(),
            Tiering.NONE);
    return Plan.of(mix);
  }
}
