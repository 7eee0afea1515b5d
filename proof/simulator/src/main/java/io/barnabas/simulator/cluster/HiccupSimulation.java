package io.barnabas.simulator.cluster;

import io.barnabas.simulated.Delays;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.cluster.PlainProducer.Losses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs each seed twice: with the product's defaults, and as a reference with Kafka's timeouts,
 * which switch all early verdicts off. In the first run no producer may wait clearly longer, or
 * lose more. Nor may a short hiccup change more leaders.
 */
public final class HiccupSimulation implements Simulation {
  /** An election that proves needless costs a client its retries. */
  private static final long TOLERANCE_MS = 1_000;

  /** Shorter trouble moves no leader that Kafka would leave in place. */
  private static final long SHORT_MS = 5_000;

  /** The usual random stalls of disks would add up to the waits that are compared. */
  static final Delays DELAYS = new Delays(20_000, 500_000, 300_000, 5, 20_000_000);

  private static final Map<String, String> KAFKAS_TIMEOUTS =
      Map.of(
          "broker.session.timeout.ms", "9000",
          "broker.heartbeat.interval.ms", "2000",
          "controller.quorum.fetch.timeout.ms", "2000",
          "replica.lag.time.max.ms", "30000",
          "log.disk.timeout.ms", "86400000");

  private record Result(
      HiccupScenario.Effect effect, Losses losses, long restartWaitMs, Outcome outcome) {}

  /**
   * What a seed stands for.
   *
   * @param acks of a producer without idempotence, whose partition the hiccup's victim leads
   * @param hasBacklog whether that partition's followers are seconds behind when the hiccup begins
   */
  record Plan(ClusterShape shape, Hiccup hiccup, short acks, boolean hasBacklog) {
    static Plan of(long seed) {
      SeededRandomness chance = new SeededRandomness(seed);
      ClusterShape shape =
          new ClusterShape(
              chance.chance(750) ? 3 : 1,
              chance.chance(700) ? 3 : 5,
              chance.chance(500),
              chance.chance(500),
              chance.chance(750) ? 2 : 1);
      Hiccup hiccup = Hiccup.any(chance);
      short acks = (short) (chance.chance(500) ? 1 : chance.chance(500) ? 0 : -1);
      return new Plan(shape, hiccup, acks, acks >= 0 && chance.chance(300));
    }
  }

  @Override
  public Outcome run(long seed) {
    return compare(seed, Plan.of(seed));
  }

  static Outcome compare(long seed, Plan plan) {
    Result ours = run(seed, plan, Map.of());
    Result kafkas = run(seed, plan, KAFKAS_TIMEOUTS);
    String story =
        "%s: %s and %s; with Kafka's timeouts %s and %s"
            .formatted(plan, ours.effect(), ours.losses(), kafkas.effect(), kafkas.losses());
    requireNoMore(story, "lost records", ours.losses().lost(), kafkas.losses().lost());
    requireNoMore(story, "failed records", ours.losses().failed(), kafkas.losses().failed());
    if (plan.hiccup().durationMs() < SHORT_MS) {
      require(story, "leader changes", ours.effect().elections(), kafkas.effect().elections(), 0);
    }

    // With more brokers than replicas, the hiccup may touch other partitions in the second run.
    // Between the pauses of starved nodes, chance decides which partition's write gets through.
    boolean comparesEach =
        plan.shape().brokers() == 3 && plan.hiccup().kind() != Hiccup.Kind.STARVATION;
    List<Long> waitsMs = ours.effect().waitsMs();
    List<Long> kafkasMs = kafkas.effect().waitsMs();
    for (int rank = 0; rank < (comparesEach ? 3 : 1); rank++) {
      require(story, "ms of waiting", waitsMs.get(rank), kafkasMs.get(rank), TOLERANCE_MS);
    }
    require(
        story,
        "ms of waiting in the rolling restart",
        ours.restartWaitMs(),
        kafkas.restartWaitMs(),
        TOLERANCE_MS);
    return new Outcome(ours.outcome().traceHash(), story);
  }

  /** Where Kafka loses records too, their number varies as the waits do. */
  private static void requireNoMore(String story, String what, int ours, int kafkas) {
    long tolerance = kafkas == 0 ? 0 : PlainProducer.RECORDS_PER_SECOND * TOLERANCE_MS / 1_000;
    require(story, what, ours, kafkas, tolerance);
  }

  private static void require(String story, String what, long ours, long kafkas, long tolerance) {
    if (ours > kafkas + tolerance) {
      throw new Violation("%d %s instead of %d in %s".formatted(ours, what, kafkas, story));
    }
  }

  private static Result run(long seed, Plan plan, Map<String, String> timeouts) {
    Map<String, String> settings = new HashMap<>(timeouts);
    if (plan.hasBacklog()) {
      settings.put("replica.fetch.max.bytes", Integer.toString(200 * HiccupScenario.BACKLOG_SCALE));
    }
    ClusterRun run = newRun(seed, plan.shape(), settings);
    HiccupScenario scenario = run.startForHiccups();
    PlainProducer plain = run.startPlainProducer(scenario.victimOf(plan.hiccup()), plan.acks());
    HiccupScenario.Effect effect = scenario.run(plan.hiccup(), plain, plan.hasBacklog());
    long restartWaitMs = scenario.measure(scenario::restartAll).longestWaitMs();
    run.livenessPhase();
    run.audit();
    return new Result(effect, plain.losses(), restartWaitMs, run.outcome());
  }

  /** Each broker leads a partition. */
  static ClusterRun newRun(long seed, ClusterShape shape, Map<String, String> timeouts) {
    Map<String, String> settings = AvailabilityScenario.settings();
    settings.putAll(timeouts);
    return new ClusterRun(new SimulatedWorld(seed, DELAYS), shape, Flaws.NONE, settings)
        .withPartitions(shape.brokers());
  }
}
