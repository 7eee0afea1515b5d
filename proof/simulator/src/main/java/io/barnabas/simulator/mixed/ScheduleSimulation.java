package io.barnabas.simulator.mixed;

import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.Simulation.Outcome;
import io.barnabas.simulator.cluster.Mix;
import java.util.Optional;

/**
 * A schedule topic under all faults of the mixed simulation. Every fourth seed restores it from a
 * backup, and every eighth cuts or fails it over to a mirror.
 */
public final class ScheduleSimulation implements Simulation {
  @Override
  public Outcome run(long seed) {
    Plan any = Plan.of(seed, Mix.of(seed, seed % 4 == 1).forSchedules(), seed % 8 == 7);
    return new MixedRun(
            seed,
            new Plan(
                any.first(),
                any.commands(),
                any.mirroring()
                    .map(
                        it ->
                            new Mirroring(
                                it.second().forSchedules(),
                                false,
                                it.out(),
                                Optional.empty(),
                                Optional.empty()))),
            true)
        .run();
  }
}
