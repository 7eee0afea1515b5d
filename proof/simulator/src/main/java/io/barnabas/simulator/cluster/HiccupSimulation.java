package io.barnabas.simulator.cluster;

import io.barnabas.simulated.Delays;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.Violation;
import java.util.Map;

/**
 * Runs each seed twice: with the product's defaults, and with Kafka's timeouts, which switch all
 * early verdicts off. Producers must never wait clearly longer in the first run.
 */
public final class HiccupSimulation implements Simulation {
  /** An election that proves needless costs a client its retries. */
  private static final long TOLERANCE_MS = 1_000;

  /** The usual random stalls of disks would add up to the waits that are compared. */
  static final Delays DELAYS = new Delays(20_000, 500_000, 300_000, 5, 20_000_000);

  private static final long SESSION_MS = 9_000;
  private static final long HEARTBEAT_MS = 2_000;
  private static final long ELECTION_MS = 250;

  private static final Map<String, String> KAFKAS_TIMEOUTS =
      Map.of(
          "broker.session.timeout.ms",
          Long.toString(SESSION_MS),
          "broker.heartbeat.interval.ms",
          Long.toString(HEARTBEAT_MS),
          "controller.quorum.fetch.timeout.ms",
          "2000",
          "log.disk.timeout.ms",
          "86400000");

  private record Result(HiccupScenario.Effect effect, long restartWaitMs, Outcome outcome) {}

  /** What a seed stands for. */
  record Plan(ClusterShape shape, Hiccup hiccup) {
    static Plan of(long seed) {
      SeededRandomness chance = new SeededRandomness(seed);
      ClusterShape shape =
          new ClusterShape(
              chance.chance(750) ? 3 : 1,
              chance.chance(700) ? 3 : 5,
              chance.chance(500),
              chance.chance(500),
              chance.chance(750) ? 2 : 1);
      return new Plan(shape, Hiccup.any(chance));
    }
  }

  @Override
  public Outcome run(long seed) {
    ClusterShape shape = Plan.of(seed).shape();
    Hiccup hiccup = Plan.of(seed).hiccup();
    Result ours = run(seed, shape, hiccup, Map.of());
    Result kafkas = run(seed, shape, hiccup, KAFKAS_TIMEOUTS);
    String story = "%s in %s".formatted(hiccup, shape);
    // With more brokers than replicas, the hiccup may touch other partitions in the second run.
    // Between the pauses of starved nodes, chance decides which partition's write gets through.
    boolean comparesEach = shape.brokers() == 3 && hiccup.kind() != Hiccup.Kind.STARVATION;
    for (int rank = 0; rank < (comparesEach ? 3 : 1); rank++) {
      requireNoWorse(story, ours.effect().waitsMs().get(rank), kafkas.effect().waitsMs().get(rank));
    }
    requireNoWorse(
        "A rolling restart after " + story, ours.restartWaitMs(), kafkas.restartWaitMs());
    return new Outcome(
        ours.outcome().traceHash(),
        "%s: %s ms, and %s ms with Kafka's timeouts"
            .formatted(story, ours.effect().waitsMs(), kafkas.effect().waitsMs()));
  }

  private static void requireNoWorse(String story, long oursMs, long kafkasMs) {
    // Kafka's session ends 7 to 9 s into a hiccup, by the chance age of the last heartbeat.
    boolean isOneSession =
        kafkasMs >= SESSION_MS - HEARTBEAT_MS && oursMs <= SESSION_MS + ELECTION_MS;
    if (oursMs > kafkasMs + TOLERANCE_MS && !isOneSession) {
      throw new Violation(
          "%s: a producer waits %d ms, and with Kafka's timeouts %d ms"
              .formatted(story, oursMs, kafkasMs));
    }
  }

  private static Result run(
      long seed, ClusterShape shape, Hiccup hiccup, Map<String, String> timeouts) {
    ClusterRun run = newRun(seed, shape, timeouts);
    HiccupScenario scenario = run.startForHiccups();
    HiccupScenario.Effect effect = scenario.run(hiccup);
    long restartWaitMs = scenario.measure(scenario::restartAll).longestWaitMs();
    run.livenessPhase();
    run.audit();
    return new Result(effect, restartWaitMs, run.outcome());
  }

  /** Each broker leads a partition. */
  static ClusterRun newRun(long seed, ClusterShape shape, Map<String, String> timeouts) {
    Map<String, String> settings = AvailabilityScenario.settings();
    settings.putAll(timeouts);
    return new ClusterRun(new SimulatedWorld(seed, DELAYS), shape, Flaws.NONE, settings)
        .withPartitions(shape.brokers());
  }
}
