package io.barnabas.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.barnabas.protocol.ApiKey;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.cluster.HiccupScenario.Effect;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Brokers in three racks, three dedicated controllers, and three partitions for each broker. Prints
 * what each event costs the controllers. The bytes that they allocate stand for their work, because
 * that figure does not depend on the machine.
 */
@Tag("long")
class ManyBrokersTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final int FEW = Integer.getInteger("few", 50);
  private static final int MANY = Integer.getInteger("many", 200);
  private static final ThreadMXBean THREAD =
      ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

  @Test
  void noEventCostsTheControllersMoreForEachBrokerThanInASmallCluster() {
    Map<String, Long> few = new Trial(FEW).run();
    Map<String, Long> many = new Trial(MANY).run();

    assertThat(many)
        .allSatisfy(
            (event, bytes) ->
                assertThat(bytes / MANY).as(event).isLessThan(2 * few.get(event) / FEW));
  }

  private static final class Trial {
    private final SimulatedWorld world = new SimulatedWorld(1, HiccupSimulation.DELAYS);
    private final Map<String, Long> costs = new LinkedHashMap<>();
    private final Map<ApiKey, Long> requests = new TreeMap<>();
    private final int brokers;
    private final ClusterRun run;
    private HiccupScenario scenario;
    private boolean isInController;
    private long markBytes;
    private long bytes;

    Trial(int brokers) {
      this.brokers = brokers;
      Map<String, String> settings = AvailabilityScenario.settings();
      settings.put("metadata.log.max.record.bytes.between.snapshots", "");
      settings.put("log.flush.offset.checkpoint.interval.ms", "");
      settings.put("broker.rack", SimulatedCluster.ONE_OF_THREE_RACKS);
      settings.put("num.worker.threads", "1");
      run =
          new ClusterRun(world, new ClusterShape(3, brokers, false, true, 2), Flaws.NONE, settings)
              .withPartitions(3 * brokers);
      Set<SimulatedVolume> controllers =
          run.cluster().controllerIds().stream()
              .map(id -> run.cluster().broker(id).volume())
              .collect(Collectors.toSet());
      world.observe(process -> onSwitch(process != null && controllers.contains(process.volume())));
      world
          .network()
          .observeRequests(frame -> requests.merge(ApiKey.forId(frame.getShort(0)), 1L, Long::sum));
    }

    private void onSwitch(boolean isController) {
      if (isController != isInController) {
        long nowBytes = THREAD.getCurrentThreadAllocatedBytes();
        bytes += isInController ? nowBytes - markBytes : 0;
        markBytes = nowBytes;
        isInController = isController;
      }
    }

    Map<String, Long> run() {
      measure("start of all", 1, () -> scenario = run.startForHiccups());
      assertThat(run.cluster().topic("topic").partitions()).allMatch(it -> it.leaderEpoch() == 0);
      assertThat(effectOf("idle second", 5, () -> scenario.pass(5 * SECOND_NS)).elections())
          .isZero();

      Effect failover = effectOf("controller failover", 1, this::failOver);
      assertThat(failover).matches(it -> it.elections() == 0 && it.longestWaitMs() < 200);

      Effect killed = effectOf("rack killed", 1, () -> loseRack(node -> node.end(true), 0, 3));
      assertThat(killed).matches(it -> !it.wasOffline() && it.longestWaitMs() < 1_000);

      Effect silent =
          effectOf("rack silent", 1, () -> loseRack(node -> node.pause(11 * SECOND_NS), 1, 10));
      assertThat(silent).matches(it -> !it.wasOffline() && it.elections() > 0);

      Effect rolled = effectOf("restart of one", brokers + 3, scenario::restartAll);
      assertThat(rolled).matches(it -> !it.wasOffline() && it.longestWaitMs() < 1_000);
      run.livenessPhase();
      run.audit();
      return costs;
    }

    private void failOver() {
      ClusterNode active = scenario.activeController();
      active.end(true);
      scenario.pass(3 * SECOND_NS);
      active.start();
      scenario.pass(2 * SECOND_NS);
    }

    private void loseRack(Consumer<ClusterNode> loss, int rack, int fencedAfterSeconds) {
      List<ClusterNode> lost =
          run.cluster().brokers().stream().filter(it -> it.id() % 3 == rack).toList();
      lost.forEach(loss);
      scenario.pass(fencedAfterSeconds * SECOND_NS);
      assertThat(lost).allMatch(it -> run.cluster().image().brokers().get(it.id()).isFenced());
      lost.forEach(ClusterNode::start);
      scenario.awaitWhole();
    }

    private Effect effectOf(String event, int count, Runnable action) {
      return scenario.measure(() -> measure(event, count, action));
    }

    private void measure(String event, int count, Runnable action) {
      bytes = 0;
      requests.clear();
      long connections = world.network().acceptedConnections();
      long startNs = world.nowNs();
      action.run();
      onSwitch(false);
      costs.put(event, bytes / count);
      requests.replaceAll((_, all) -> all / count);
      requests.values().removeIf(it -> it == 0);
      System.out.printf(
          "%d brokers, %s: %d ms, controllers allocate %d kB, %d new connections, requests %s%n",
          brokers,
          event,
          (world.nowNs() - startNs) / 1_000_000 / count,
          bytes / count / 1000,
          (world.network().acceptedConnections() - connections) / count,
          requests);
    }
  }
}
