package io.barnabas.simulator.cluster;

import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.cluster.Mix.Feature;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;

/**
 * The mixed simulation with only compaction, reassignment and power cuts, for four rounds. A new
 * replica of a compacted log then often crashes, which few of the usual mixes bring about.
 */
public final class CompactedMoves implements Simulation {
  @Override
  public Outcome run(long seed) {
    Mix mix =
        new Mix(
            Mix.of(seed).shape(),
            EnumSet.of(Feature.COMPACTION, Feature.REASSIGNMENT),
            List.of(Troubles.Kind.POWER_CUT),
            Collections.nCopies(4, BadDisk.Kind.NONE),
            List.of(),
            Tiering.NONE);
    return new MixedRun(seed, mix).run();
  }
}
