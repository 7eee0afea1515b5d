package io.barnabas.simulator.cluster;

import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.Simulation.Outcome;
import java.util.Map;
import java.util.function.Function;

/**
 * Simulates controllers that agree and brokers that replicate, first while everything goes wrong
 * that can, then with nothing wrong any more: then every writer must get on, and all replicas must
 * become equal.
 */
public final class ClusterSimulation implements Simulation {

  private final Flaws flaws;

  public ClusterSimulation() {
    this(Flaws.NONE);
  }

  ClusterSimulation(Flaws flaws) {
    this.flaws = flaws;
  }

  @Override
  public Outcome run(long seed) {
    return run(new ClusterRun(seed, ClusterShape.of(seed), flaws), ClusterRun::safetyPhase);
  }

  /** The same with one trouble only: the whole site loses its power. */
  public static Outcome runWithPowerCut(long seed) {
    return run(new ClusterRun(seed, ClusterShape.of(seed), Flaws.NONE), ClusterRun::powerCutPhase);
  }

  /** The same with one trouble only: leaders fail to write, and no controller replaces them. */
  static Outcome runWithFailedWrites(long seed) {
    return run(
        new ClusterRun(seed, new ClusterShape(1, 3, false, true, 2), Flaws.NONE),
        ClusterRun::failedWritePhase);
  }

  /** Nodes stop and disks are slow, with the product's own time-outs and two or three replicas. */
  static Outcome runOrdinaryDay(long seed) {
    return run(
        new ClusterRun(seed, ClusterShape.of(seed), Flaws.NONE, AvailabilityScenario.settings())
            .withReplicas(2 + Math.floorMod(seed, 2)),
        ClusterRun::ordinaryPhase);
  }

  /** The same troubles for a guest, in a small cluster. */
  public static Outcome runWith(long seed, Function<Guest.Venue, Guest> arrival) {
    return new ClusterRun(
            seed, new ClusterShape(3, 3 + Math.floorMod(seed, 2), true, false, 2), Flaws.NONE)
        .host(arrival);
  }

  /**
   * The same while an operator is at work. Copies between directories are slow, to meet troubles,
   * but faster than the writers' 50 kB a second.
   */
  public static Outcome runWithOperator(long seed) {
    Map<String, String> settings =
        Map.of(
            "log.dirs",
            ClusterNode.ROOT + "," + ClusterNode.SECOND_DIRECTORY,
            "replica.alter.log.dirs.io.max.bytes.per.second",
            "100000");
    return run(
        new ClusterRun(seed, ClusterShape.of(seed), Flaws.NONE, settings),
        ClusterRun::operationPhase);
  }

  /** The controller's balancer drains a broker and fills it again, amid troubles. */
  static Outcome runWithBalancer(long seed) {
    return run(
        new ClusterRun(
            seed, ClusterShape.of(seed), Flaws.NONE, Map.of("balancer.interval.ms", "100")),
        ClusterRun::balancerPhase);
  }

  /** The same without anything that goes wrong. */
  static Outcome runInPeace(long seed, int brokers) {
    return run(
        new ClusterRun(seed, new ClusterShape(1, brokers, false, false, 1), Flaws.NONE), _ -> {});
  }

  private static Outcome run(ClusterRun run, java.util.function.Consumer<ClusterRun> troubles) {
    run.start();
    troubles.accept(run);
    run.livenessPhase();
    run.audit();
    return run.outcome();
  }
}
