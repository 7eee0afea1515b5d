package io.barnabas.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.simulator.cluster.Hiccup.Kind;
import io.barnabas.simulator.cluster.Hiccup.Nodes;
import io.barnabas.simulator.cluster.HiccupScenario.Effect;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three brokers, three replicas and {@code min.insync.replicas=2}, with the default timeouts. */
@Tag("slow")
class HiccupTest {
  private static final long SEED = Long.getLong("firstSeed", 1);

  private static Effect effectOf(boolean isCombined, Hiccup hiccup) {
    ClusterRun run =
        HiccupSimulation.newRun(SEED, new ClusterShape(3, 3, isCombined, true, 2), Map.of());
    Effect effect = run.startForHiccups().run(hiccup);
    run.livenessPhase();
    run.audit();
    return effect;
  }

  @ParameterizedTest
  @CsvSource({
    "false, FORGOTTEN_CONNECTIONS, CONTROLLERS, BROKERS, 1000, 1000",
    "true, FORGOTTEN_CONNECTIONS, ALL, ALL, 1000, 1500",
    "false, CUT, CONTROLLERS, BROKERS, 4000, 200",
    "false, CUT, ACTIVE_CONTROLLER, ALL, 4000, 200",
    "false, PAUSE, CONTROLLERS, ALL, 4000, 200",
    "false, CUT, ONE_BROKER, CONTROLLERS, 4000, 200",
    "false, DISK_STALL, CONTROLLERS, ALL, 15000, 200",
    "true, DISK_STALL, ALL, ALL, 15000, 16000",
    "false, DISK_STALL, ALL, ALL, 15000, 16000",
    "false, DISK_STALL, BROKERS, ALL, 15000, 16000",
    "true, DISK_STALL, TWO_BROKERS, ALL, 5000, 6000"
  })
  void troubleOfManyOrOfTheJudgeElectsNobody(
      boolean isCombined, Kind kind, Nodes victims, Nodes peers, int durationMs, long limitMs) {
    Effect effect = effectOf(isCombined, new Hiccup(kind, victims, peers, durationMs));

    assertThat(effect)
        .matches(
            it -> it.elections() == 0 && it.longestWaitMs() <= limitMs, "no election, and in time");
  }

  @ParameterizedTest
  @CsvSource({
    "true, CUT_WITHOUT_LOOK_UPS, ONE_BROKER, ALL, 3000, 4000",
    "true, CUT_WITHOUT_LOOK_UPS, ACTIVE_CONTROLLER, ALL, 3000, 4000",
    "true, DISK_STALL, ONE_BROKER, ALL, 15000, 6000",
    "true, DISK_STALL, ACTIVE_CONTROLLER, ALL, 15000, 6000",
    "false, DISK_STALL, ONE_BROKER, ALL, 15000, 6000",
    "true, READ_ONLY_DISK, ACTIVE_CONTROLLER, ALL, 15000, 3000",
    "false, CUT, ONE_BROKER, BROKERS, 20000, 10000",
    "false, NOTHING_ARRIVES, ONE_BROKER, BROKERS, 20000, 10000"
  })
  void oneNodeInTroubleIsLeftBehind(
      boolean isCombined, Kind kind, Nodes victims, Nodes peers, int durationMs, long limitMs) {
    ClusterRun run =
        HiccupSimulation.newRun(SEED, new ClusterShape(3, 3, isCombined, true, 2), Map.of());
    HiccupScenario scenario = run.startForHiccups();
    Effect effect = scenario.run(new Hiccup(kind, victims, peers, durationMs));

    assertThat(effect)
        .matches(it -> !it.wasOffline() && it.longestWaitMs() <= limitMs, "online, and in time");
    run.livenessPhase();
    run.audit();
  }

  /** The victim leads the partition of a producer without idempotence. */
  @ParameterizedTest
  @CsvSource({
    "true, CUT, ACTIVE_CONTROLLER, 6000, 3, 1, false",
    "true, DISK_STALL, ONE_BROKER, 2000, 1, 1, true",
    "true, DISK_STALL, ONE_BROKER, 8000, 1, 1, true",
    "true, DISK_STALL, ONE_BROKER, 2000, 3, -1, false",
    "true, CUT, ONE_BROKER, 6000, 1, 1, false",
    "false, CUT, ONE_BROKER, 6000, 1, 1, false",
    "false, DISK_STALL, ONE_BROKER, 15000, 1, 0, false",
    "false, SLOW_DISK, ONE_BROKER, 15000, 1, 1, false"
  })
  void producersLoseNothingThatKafkaKeeps(
      boolean isCombined,
      Kind kind,
      Nodes victims,
      int durationMs,
      int rounds,
      short acks,
      boolean hasBacklog) {
    var plan =
        new HiccupSimulation.Plan(
            new ClusterShape(3, 3, isCombined, true, 2),
            new Hiccup(kind, victims, Nodes.ALL, durationMs, rounds),
            acks,
            hasBacklog);
    assertThat(HiccupSimulation.compare(SEED + 1, plan).toString())
        .contains("lost=0, failed=0, repeated=0];");
  }

  /** With more brokers than replicas, a follower may never have connected to its new leader. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void aFollowerFindsANewLeaderWhileLookUpsFail(long seed) {
    ClusterRun run =
        HiccupSimulation.newRun(seed, new ClusterShape(3, 5, false, true, 2), Map.of());
    var hiccup = new Hiccup(Kind.CUT_WITHOUT_LOOK_UPS, Nodes.ONE_BROKER, Nodes.ALL, 4_000);

    assertThat(run.startForHiccups().run(hiccup).longestWaitMs()).isLessThan(5_000);
  }

  @ParameterizedTest
  @EnumSource(names = {"BROKERS", "ALL"})
  void starvedBrokersElectNobody(Nodes victims) {
    ClusterRun run =
        HiccupSimulation.newRun(SEED, new ClusterShape(1, 12, false, true, 2), Map.of());

    assertThat(
            run.startForHiccups()
                .run(new Hiccup(Kind.STARVATION, victims, Nodes.ALL, 20_000))
                .elections())
        .isZero();
  }
}
