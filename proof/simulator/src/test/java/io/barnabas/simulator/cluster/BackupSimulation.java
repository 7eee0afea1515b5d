package io.barnabas.simulator.cluster;

import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.mixed.MixedSimulation;
import io.barnabas.simulator.mixed.Plan;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A preset with backup in every seed. Adds the features that need consistent restore points, slow
 * links that prolong taking a point, and clock jumps.
 */
public final class BackupSimulation extends MixedSimulation {
  @Override
  public Plan plan(long seed) {
    Mix usual = Mix.of(seed, true);
    Set<Feature> features =
        EnumSet.of(Feature.TRANSACTIONS, Feature.COMPACTION, Feature.DELETE_RECORDS);
    features.addAll(usual.features());
    features.removeAll(Set.of(Feature.SHARES, Feature.GROUPS, Feature.STALE_MARKERS));
    List<Troubles.Kind> troubles = new ArrayList<>(usual.troubles());
    troubles.addAll(
        List.of(Troubles.Kind.SLOW_LINK, Troubles.Kind.PAUSE, Troubles.Kind.CLOCK_JUMP));
    List<Accident.Kind> accidents = new ArrayList<>();
    // Only a seed without accidents and disk faults has the topic whose tombstones expire.
    if (seed % 4 != 0) {
      accidents.add(Accident.Kind.CLOCK_JUMP);
    }
    if (seed % 4 == 1) {
      accidents.add(Accident.Kind.WIPED_DISK);
    }
    Tiering tiering = usual.tiering();
    Set<Tiering.Option> options = EnumSet.of(Tiering.Option.BACKUP);
    options.addAll(tiering.options());
    // Even seeds have two rounds of node faults and no disk faults.
    return Plan.of(
        new Mix(
            usual.shape(),
            features,
            troubles,
            seed % 2 == 0 ? List.of(BadDisk.Kind.NONE, BadDisk.Kind.NONE) : usual.diskFaults(),
            accidents,
            new Tiering(
                options, tiering.topicSettings(), tiering.taskIntervalMs(), tiering.windowMs())));
  }
}
