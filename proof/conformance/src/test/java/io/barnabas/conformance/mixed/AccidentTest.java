package io.barnabas.conformance.mixed;

import static io.barnabas.conformance.mixed.MixedCluster.BARNABAS;
import static io.barnabas.conformance.mixed.MixedCluster.BOTH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import java.io.Closeable;
import java.net.ConnectException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the same accidents on Apache Kafka and Barnabas, and prints the recovery times. Barnabas
 * must meet every goal. Kafka must meet all but its known failures, which shows that the scenario
 * is fair. {@code -Daccident.side=Kafka} or {@code Barnabas} runs only that broker.
 */
@Tag("long")
@Timeout(900)
class AccidentTest {
  private static final String ORDERS = "orders";
  private static final String OTHER = "other";
  private static final String[] ONE = {BOTH};
  private static final String[] THREE = {BOTH, BOTH, BOTH};
  private static final String[] ONE_AND_THREE = {"controller", "broker", "broker", "broker"};

  /** Longer than the broker session timeout, so that the controller has reacted. */
  private static final long DWELL_MS = 12_000;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private interface Accident {
    void happen(AccidentRun run) throws Exception;
  }

  @Test
  void anOldBackupIsRestoredOnOneNode() throws Exception {
    compare(ONE_AND_THREE, run -> revert(run, false));
  }

  @Test
  void aSnapshotOfOneNodeIsReverted() throws Exception {
    compare(ONE_AND_THREE, run -> revert(run, true));
  }

  @Test
  void theOldestSegmentIsDeletedOnAllNodes() throws Exception {
    compare(ONE_AND_THREE, AccidentTest::deleteOldestSegment);
  }

  @Test
  void aBatchIsCorruptOnAHalfFullDisk() throws Exception {
    compare(THREE, AccidentTest::corruptBatch, "all records of orders");
  }

  @Test
  void aCloneRunsAcrossAControllerRestart() throws Exception {
    compare(new String[] {"controller", "broker", "broker"}, AccidentTest::cloneNode);
  }

  @Test
  void theControllerDiesWhileSyncsAreSlow() throws Exception {
    AccidentRun.assumeInstalled("strace");
    compare(THREE, AccidentTest::slowSyncs);
  }

  @Test
  void theDisksAreSlowAndThenTheNetwork() throws Exception {
    AccidentRun.assumeInstalled("strace", "kcat");
    compare(THREE, run -> new SlowClusterScenario(run).happen(), "all in sync", "kcat reads all");
  }

  @Test
  void anotherProcessFillsTheDisk() throws Exception {
    compare(
        ONE,
        AccidentTest::fillDisk,
        "all records of orders",
        "all records of other",
        "retention frees the disk",
        "no fatal fault",
        "writes");
  }

  @Test
  void aBrokerBootsWithADirectoryUnmounted() throws Exception {
    compare(ONE, DiskAccidents::bootUnmounted, "writes to the other directory");
  }

  @Test
  void oneOfTwoDirectoriesIsFrozen() throws Exception {
    compare(ONE, DiskAccidents::freezeDirectory);
  }

  @Test
  void oneNodeHasSlowSyncs() throws Exception {
    AccidentRun.assumeInstalled("strace");
    compare(THREE, SlowNode::happen);
  }

  @Test
  void theLeaderStopsWhileItsOnlyFollowerIsSlow() throws Exception {
    AccidentRun.assumeInstalled("strace");
    compare(
        new String[] {"controller", "broker", "broker"}, StoppedNodes::stopLeaderOfSlowFollower);
  }

  @Test
  void twoOfThreeNodesShutDown() throws Exception {
    compare(THREE, StoppedNodes::stopTwoOfThree);
  }

  @Test
  void oneNodeLosesItsMetadataDirectory() throws Exception {
    compare(THREE, DiskAccidents::loseMetadataDirectory);
  }

  @Test
  void aSecondCopyIsMadeOverAnEarlierOne() throws Exception {
    AccidentRun.assumeInstalled("rsync");
    compare(ONE, DiskAccidents::copyTwice);
  }

  @Test
  void aThinVolumeIsFullForAMoment() throws Exception {
    compare(
        ONE,
        DiskAccidents::exhaustThinVolume,
        "writes",
        "all records of orders",
        "all in sync",
        "no fatal fault");
  }

  @Test
  void aCorruptSegmentIsFetchedFromKafkaUnderKafkasController() throws Exception {
    String segment = "orders-0/00000000000000000000.log";
    try (AccidentRun run = new AccidentRun(folder, KafkaServer.V4_3.make(), BOTH, "broker")) {
      run.begin(1);
      run.cluster.begin(2, BARNABAS);
      run.create(ORDERS, 2, 1);
      run.write(ORDERS, 6_000);
      run.stop(2);
      run.shell(2, "printf rot | dd of=data/" + segment + " bs=1 seek=2000000 conv=notrunc");
      run.cluster.start(2, BARNABAS);
      run.expect(
          "the same bytes",
          () ->
              assertThat(Files.mismatch(run.data(2).resolve(segment), run.data(1).resolve(segment)))
                  .isEqualTo(-1));
      run.expectFullService(ORDERS);
      assertThat(run.missed).isEmpty();
      run.shell(2, "test \"$(ls data/orders-0.corrupt*-stray)\" = 00000000000000000000.log");
    }
  }

  private void compare(String[] roles, Accident accident, String... kafkaMayMiss) throws Exception {
    Map<String, String> kafka = missed("Kafka", KafkaServer.V4_3.make(), roles, accident);
    Map<String, String> ours = missed("Barnabas", BARNABAS, roles, accident);

    kafka.keySet().removeAll(Set.of(kafkaMayMiss));
    assertThat(kafka).as("goals that Kafka missed").isEmpty();
    assertThat(ours).as("goals that Barnabas missed").isEmpty();
  }

  private Map<String, String> missed(String name, Make make, String[] roles, Accident accident)
      throws Exception {
    String side = System.getProperty("accident.side", name);
    assertThat(side).isIn("Kafka", "Barnabas");
    if (!side.equals(name)) {
      return new HashMap<>();
    }
    try (AccidentRun run = new AccidentRun(folder.resolve(name), make, roles)) {
      accident.happen(run);
      System.out.println(name + ": " + run.report);
      return run.missed;
    }
  }

  private static void revert(AccidentRun run, boolean isKilled) throws Exception {
    run.begin(1, 2, 3, 4);
    run.create(ORDERS, 2, 3, 4);
    run.write(ORDERS, 600);
    if (isKilled) {
      run.cluster.kill(2);
    } else {
      run.stop(2);
    }
    run.shell(2, "cp -a data backup");
    run.start(2);
    run.cluster.awaitWhole();
    run.write(ORDERS, 600);
    run.stop(4, 3, 2);
    run.shell(2, "rm -r data; mv backup data");
    run.start(2);
    run.cluster.await(
        () -> run.cluster.admin().describeLogDirs(List.of(2)).allDescriptions().get());
    run.start(3, 4);
    run.expectFullService(ORDERS);
  }

  private static void deleteOldestSegment(AccidentRun run) throws Exception {
    run.begin(1, 2, 3, 4);
    run.create(ORDERS, 2, 3, 4);
    run.write(ORDERS, 10_000);
    run.stop(4, 3, 2);
    for (int id = 2; id <= 4; id++) {
      run.shell(id, "rm data/orders-0/00000000000000000000.*");
      try (Stream<Path> files = Files.list(run.data(id).resolve("orders-0"))) {
        String oldest =
            files
                .map(it -> it.getFileName().toString())
                .filter(it -> it.endsWith(".log"))
                .sorted()
                .findFirst()
                .orElseThrow();
        int startOffset = Integer.parseInt(oldest.replace(".log", ""));
        run.giveUp(ORDERS, it -> it < startOffset);
      }
    }
    run.start(2, 3, 4);
    run.expectFullService(ORDERS);
  }

  private static void corruptBatch(AccidentRun run) throws Exception {
    run.mount(1, 160);
    run.begin(1, 2, 3);
    run.create(ORDERS, 1, 2, 3);
    run.create(OTHER, 1);
    run.write(ORDERS, 87_000);
    run.stop(1);
    run.shell(
        1,
        "printf rot | dd of=data/orders-0/00000000000000000000.log bs=1 seek=2000000 conv=notrunc");
    run.start(1);
    run.expect("the node leads again", run.cluster::awaitWhole);
    run.expectFullService(ORDERS);
    run.expect("writes to the node", () -> run.write(OTHER, 1));
    run.expect("still in sync", run::assertInSync);
  }

  private static void cloneNode(AccidentRun run) throws Exception {
    run.cluster.set(3, "node.id", "2");
    run.begin(1, 2);
    run.create(ORDERS, 2);
    run.write(ORDERS, 600);
    run.begin(3);
    Thread.sleep(DWELL_MS / 2);
    assertThatThrownBy(() -> SocketChannel.open(run.cluster.broker(3).address()).close())
        .as("the clone refuses clients, which would else wait for their time-out")
        .isInstanceOf(ConnectException.class);
    run.stop(1);
    run.start(1);
    Thread.sleep(DWELL_MS);
    run.expect(
        "the live broker keeps its id",
        () ->
            assertThat(run.cluster.admin().describeCluster().nodes().get())
                .extracting(it -> it.host() + ":" + it.port())
                .containsExactly(run.cluster.broker(2).bootstrapServers()));
    run.expectRecords(ORDERS);
  }

  private static void slowSyncs(AccidentRun run) throws Exception {
    run.begin(1, 2, 3);
    run.create(ORDERS, 1, 2, 3);
    run.write(ORDERS, 600);
    int active = run.cluster.activeController();
    List<Closeable> delays = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      if (id != active) {
        delays.add(run.cluster.process(id).delaySyncs(300));
      }
    }
    run.cluster.kill(active);
    run.expect(
        "a controller",
        () -> assertThat(run.cluster.activeController()).isPositive().isNotEqualTo(active));
    run.expect("writes", () -> run.write(ORDERS, 1));
    run.expectRecords(ORDERS);
    for (Closeable delay : delays) {
      delay.close();
    }
  }

  private static void fillDisk(AccidentRun run) throws Exception {
    String fill = "! cat /dev/zero >> data/filler";
    run.mount(1, 96);
    run.begin(1);
    run.create(ORDERS, 1);
    run.create(OTHER, 1);
    run.write(ORDERS, 30_000);
    run.write(OTHER, 200);
    run.shell(1, fill);
    run.cluster.kill(1);
    run.shell(1, fill);
    run.start(1);
    run.expectRecords(ORDERS);
    run.expectRecords(OTHER);
    run.shell(1, fill);
    run.expect(
        "retention frees the disk",
        () -> {
          run.configure(ORDERS, "retention.bytes", "1");
          assertThat(Files.getFileStore(run.data(1)).getUsableSpace()).isGreaterThan(20 << 20);
        });
    run.expect("writes", () -> run.write(OTHER, 1));
  }
}
