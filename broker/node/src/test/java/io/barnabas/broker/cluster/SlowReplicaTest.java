package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.observability.status.SyncTimes;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.simulated.Delays;
import io.barnabas.simulated.SimulatedWorld;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three combined broker and controller nodes, each of which leads a partition. Time is simulated.
 */
@Tag("slow")
class SlowReplicaTest {
  private static final long MS_NS = 1_000_000;

  /** Two of the usual random stalls in one write would look like a wait for the slow node. */
  private static final Delays SHORT_STALLS = new Delays(20_000, 500_000, 300_000, 5, 90 * MS_NS);

  private static final Delays NO_STALLS = new Delays(20_000, 500_000, 300_000, 0, 0);

  private SimulatedQuorum cluster = SimulatedQuorum.ofVoters(8, 3);
  private final Warnings warnings = new Warnings();

  /** A healthy node, whose metadata are current. */
  private int witness = 3;

  @AfterEach
  void close() {
    warnings.close();
  }

  private void start(int replicas, int minInSync) {
    cluster.start(1, 2, 3);
    pass(1_000);
    for (String name : List.of("busy", "idle")) {
      CreatableTopic topic =
          new CreatableTopic()
              .name(name)
              .numPartitions(3)
              .replicationFactor((short) replicas)
              .configs(
                  List.of(
                      new CreatableTopicConfig()
                          .name("min.insync.replicas")
                          .value("" + minInSync)));
      cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    }
    pass(1_000);
    writeFor(2);
  }

  private void pass(long ms) {
    cluster.world().runFor(ms * MS_NS);
  }

  private void slow(int node, int syncMs) {
    cluster.volume(node).slowSyncsBy(syncMs * MS_NS);
  }

  private List<PartitionImage> partitions() {
    return Stream.of("busy", "idle")
        .flatMap(it -> cluster.image(witness).topics().find(it).partitions().stream())
        .toList();
  }

  private WireClient leader(int partition) {
    return cluster.connect(partitions().get(partition).leader());
  }

  private void writeFor(int seconds) {
    for (int i = 0; i < 3 * seconds; i++) {
      leader(i % 3).send(9, Topics.request(-1, "busy", Map.of(i % 3, Topics.batch(10))));
      pass(333);
    }
  }

  private void assertWritesWithin(long limitMs) {
    for (int i = 0; i < 3; i++) {
      long startNs = cluster.world().nowNs();
      assertThat(new Topics(leader(i)).produce("busy", i, Topics.batch(10)).errorCode()).isZero();
      assertThat((cluster.world().nowNs() - startNs) / MS_NS).isLessThan(limitMs);
    }
  }

  private void assertOut(int node) {
    assertThat(partitions()).allMatch(it -> it.isr().size() == 2 && !it.isr().contains(node));
  }

  private void assertAllIn() {
    assertThat(partitions()).allMatch(it -> it.isr().size() == 3);
  }

  private void assertNothingHasMoved() {
    assertThat(partitions()).allMatch(it -> it.partitionEpoch() == 0);
  }

  /** Slows each node in turn, so that the active controller is covered too. */
  @ParameterizedTest
  @CsvSource({
    "1,300", "2,300", "3,300", "1,1000", "2,1000", "3,1000", "1,2000", "2,2000", "3,2000", "1,5000",
    "2,5000", "3,5000"
  })
  void aSlowNodeLeavesStaysOutAndReturnsWhenItIsWell(int node, int syncMs) {
    cluster = SimulatedQuorum.ofVoters(new SimulatedWorld(8, SHORT_STALLS), 3);
    witness = node % 3 + 1;
    start(3, 2);
    slow(node, syncMs);

    writeFor(15);

    for (int second = 0; second < 60; second++) {
      assertOut(node);
      assertWritesWithin(Math.min(syncMs, 600));
      pass(1_000);
    }
    assertThat(warnings.with("is slow")).hasSize(1);
    assertThat(SyncTimes.in(cluster.connect(node).ask(4, SyncTimes.request())).directories())
        .singleElement()
        .matches(it -> it.isSlow() && it.syncMs() >= syncMs);
    slow(node, 0);
    pass(15_000 + 6L * syncMs);
    assertAllIn();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aSlowLeaderSendsClientsOnBeforeItsMetadataArrive(int node) {
    witness = node % 3 + 1;
    start(3, 2);
    int led = partitions().stream().map(PartitionImage::leader).toList().indexOf(node);
    slow(node, 5_000);
    writeFor(15);

    WireClient client = cluster.connect(node);
    assertThat(Topics.error(new Topics(client).produce("busy", led, Topics.batch(10))))
        .isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    MetadataResponse told =
        client.ask(
            12,
            new MetadataRequest()
                .topics(List.of(new MetadataRequest.MetadataRequestTopic().name("busy"))));
    assertThat(told.topics().getFirst().partitions().get(led).leaderId()).isNotEqualTo(node);
  }

  @Test
  void oneWriteIsEnoughAndNeitherIdlenessNorAPreferredElectionBringsItBack() {
    start(3, 2);
    slow(1, 300);
    writeFor(1);
    pass(14_000);
    assertOut(1);
    List<PartitionImage> before = partitions();

    pass(60_000);
    cluster.connect(3).ask(2, new ElectLeadersRequest().topicPartitions(null));
    pass(2_000);

    assertThat(partitions()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({
    "3,2,1000,1000,1000",
    "3,2,600,300,150",
    "3,1,1000,1000,0",
    "3,3,1000,0,0",
    "2,2,1000,0,0",
    "2,1,1000,0,0",
    "1,1,1000,0,0",
    "3,2,4,0,0",
    "3,2,100,30,30"
  })
  void nothingMovesUnlessEnoughFarFasterReplicasRemain(
      int replicas, int minInSync, int firstMs, int secondMs, int thirdMs) {
    cluster = SimulatedQuorum.ofVoters(new SimulatedWorld(8, SHORT_STALLS), 3);
    start(replicas, minInSync);
    slow(1, firstMs);
    slow(2, secondMs);
    slow(3, thirdMs);
    writeFor(25);
    for (int node = 3; node >= 1; node--) {
      slow(node, 0);
      writeFor(1);
    }
    writeFor(15);

    assertNothingHasMoved();
  }

  @Test
  void aDiskThatStaysFiveTimesSlowerLeavesAlthoughNoWriteIsLate() {
    // After a random stall, a disk is not probed again for ten seconds.
    cluster = SimulatedQuorum.ofVoters(new SimulatedWorld(8, NO_STALLS), 3);
    start(3, 2);
    slow(2, 2);
    slow(3, 2);
    slow(1, 20);
    writeFor(8);
    assertNothingHasMoved();

    writeFor(12);

    assertOut(1);
    slow(1, 2);
    writeFor(15);
    assertAllIn();
  }

  @Test
  void aStalledLeaderAcknowledgesWhatItsFollowersHave() {
    start(3, 2);
    int led = partitions().stream().map(PartitionImage::leader).toList().indexOf(1);
    long next = new Topics(leader(led)).produce("busy", led, Topics.batch(10)).baseOffset() + 1;
    slow(1, 20_000);
    long startNs = cluster.world().nowNs();

    var response = new Topics(leader(led)).produce("busy", led, Topics.batch(10));

    assertThat(response.errorCode()).isZero();
    assertThat(response.baseOffset()).isEqualTo(next);
    assertThat(cluster.world().nowNs() - startNs).isBetween(5_000 * MS_NS, 6_000 * MS_NS);
    pass(100);
    assertOut(1);
    cluster.kill(1);
    pass(1_000);
    assertThat(new Topics(leader(led)).produce("busy", led, Topics.batch(10)).baseOffset())
        .isEqualTo(next + 1);
  }

  @Test
  void oneLongStallDoesNotMarkADiskAsSlow() {
    start(3, 2);
    slow(1, 8);
    slow(2, 3);
    slow(3, 3);
    stallFor(1, 7_000);
    writeFor(6);

    assertAllIn();
    assertThat(warnings.with("is slow")).isEmpty();
  }

  @Test
  void aDiskThatIsOnlyThreeTimesSlowerAgainReturns() {
    start(3, 2);
    slow(2, 3);
    slow(3, 3);
    slow(1, 300);
    writeFor(12);
    assertOut(1);

    slow(1, 9);
    writeFor(15);

    assertAllIn();
  }

  private void stallFor(int node, int ms) {
    cluster.volume(node).setHung(true);
    IntStream.range(0, 3)
        .forEach(i -> leader(i).send(9, Topics.request(-1, "busy", Map.of(i, Topics.batch(10)))));
    pass(ms);
    cluster.volume(node).setHung(false);
  }

  @Test
  void distanceMovesNothing() {
    start(3, 2);
    cluster.link(1, 2).slowBy(300 * MS_NS);
    cluster.link(1, 3).slowBy(300 * MS_NS);
    writeFor(30);

    assertNothingHasMoved();
    assertThat(warnings.with("is slow")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"2,3", "3,2"})
  void itIsBackWhileAPeerIsDown(int dead, int alive) {
    witness = alive;
    start(3, 2);
    slow(1, 300);
    writeFor(15);
    assertOut(1);

    cluster.kill(dead);
    pass(20_000);

    assertOut(dead);
    assertWritesWithin(5_000);
    cluster.start(dead);
    writeFor(15);
    assertOut(1);
  }

  @Test
  void aRelapseDoublesTheWait() {
    start(3, 2);
    for (int extraSeconds : List.of(0, 10, 30)) {
      slow(1, 300);
      writeFor(12);
      slow(1, 0);
      writeFor(8 + extraSeconds);
      assertOut(1);
      writeFor(6);
      assertAllIn();
    }
  }

  @Test
  void onlyTheReplicasOfTheSlowDirectoryLeave() throws IOException {
    Path second = SimulatedBroker.ROOT.resolve("second");
    ReplicatedTopic topic =
        new ReplicatedTopic(Map.of(), Map.of("log.dirs", SimulatedBroker.LOG_DIR + "," + second));
    topic.create("other", Map.of());
    topic.produce(1);
    Path slow = topic.disk(1).exists(ReplicatedTopic.FOLDER) ? SimulatedBroker.LOG_DIR : second;
    topic.disk(1).slowSyncsBy(slow, 1_000 * MS_NS);

    topic.produce(1);
    topic.pass(14);

    assertThat(topic.partition().isr()).containsExactly(2, 3);
    assertThat(topic.partitionLedBy("other", 1)).isZero();
    topic.disk(1).slowSyncsBy(slow, 0);
    topic.assertHealed();
  }

  @Test
  void aSlowLeaderServesOnWithoutAController() {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(2);
    topic.produce(1);
    topic.cluster.kill(SimulatedCluster.CONTROLLER);
    topic.disk(1).slowSyncsBy(500 * MS_NS);

    topic.produce(40);

    assertThat(warnings.with("is slow")).hasSize(1);
  }

  @Test
  void theControllerKeepsASlowReplicaThatHasNotHeardOfAPeersDeath() {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(2);
    topic.produce(1);
    topic.cluster.link(SimulatedCluster.CONTROLLER, 1).slowBy(700 * MS_NS);
    topic.cluster.link(1, SimulatedCluster.CONTROLLER).slowBy(700 * MS_NS);
    topic.disk(1).slowSyncsBy(4_000 * MS_NS);
    topic.cluster.connect(1).send(9, Topics.request(-1, "t", Map.of(0, Topics.batch(10))));
    topic.cluster.world().runFor(600 * MS_NS);

    topic.kill(3);
    topic.pass(4);

    assertThat(warnings.with("has stalled")).hasSize(1);
    assertThat(topic.partition().isr()).containsExactly(1, 2);
  }

  @ParameterizedTest
  @CsvSource({"300,true", "300,false", "1000,false"})
  void theSlowOneOfTwoReplicasStaysAndTakesOverWithAllRecords(int syncMs, boolean isKilled) {
    witness = 1;
    start(2, 1);
    int index =
        IntStream.range(0, 3)
            .filter(it -> partitions().get(it).replicas().indexOf(1) == 1)
            .findFirst()
            .orElseThrow();
    int leader = partitions().get(index).leader();
    slow(1, syncMs);
    writeFor(20);
    assertNothingHasMoved();
    long last = new Topics(leader(index)).produce("busy", index, Topics.batch(10)).baseOffset();

    if (isKilled) {
      cluster.kill(leader);
    } else {
      cluster.stop(leader);
    }

    cluster.await(() -> partitions().get(index).leader() == 1);
    pass(2_000);
    assertThat(new Topics(leader(index)).produce("busy", index, Topics.batch(10)).baseOffset())
        .isGreaterThan(last);
  }

  @Test
  void followersOnOrdinarySlowDisksShareTheirSyncs() {
    cluster = SimulatedQuorum.ofVoters(new SimulatedWorld(8, NO_STALLS), 3);
    start(3, 2);
    var wide = new CreatableTopic().name("wide").numPartitions(24).replicationFactor((short) 3);
    cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(wide)));
    pass(2_000);
    List.of(1, 2, 3).forEach(it -> slow(it, 150));
    long waitedNs = 0;
    for (int round = 0; round < 8; round++) {
      WireClient client = cluster.connect(1);
      int sent = 0;
      for (int i = 0; i < 24; i++) {
        if (cluster.image(3).topics().find("wide").partition(i).leader() == 1) {
          for (int k = 0; k < 3; k++, sent++) {
            ByteBuffer batch =
                new RecordBatchBuilder()
                    .add(cluster.process(1).clock().wallMs(), null, ByteBuffer.allocate(100))
                    .build();
            client.send(9, Topics.request(-1, "wide", Map.of(i, batch)));
          }
          pass(20);
        }
      }
      long startNs = cluster.world().nowNs();
      for (; sent > 0; sent--) {
        client.receive(9, new ProduceRequest());
      }
      waitedNs += cluster.world().nowNs() - startNs;
    }
    assertThat(waitedNs / 8 / MS_NS).isLessThan(400);
  }

  private int leaderChanges() {
    return partitions().stream().mapToInt(PartitionImage::leaderEpoch).sum();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aStalledNodeStopsFollowingAtOnceAndLeadsOn(int node) {
    witness = node % 3 + 1;
    start(3, 2);
    stallFor(node, 1_000);
    assertThat(partitions()).allMatch(it -> it.isr().contains(node) == (it.leader() == node));

    writeFor(20);
    stallFor(node, 4_800);
    writeFor(20);
    assertAllIn();
    assertThat(leaderChanges()).isZero();
  }

  @Test
  void leadershipReturnsOnceAndMinutesLater() {
    start(3, 2);
    pass(280_000); // the first check of the balance comes just after the stall
    stallFor(1, 7_000);
    writeFor(120);
    assertAllIn();
    assertThat(leaderChanges()).isEqualTo(2);

    pass(600_000);
    assertThat(partitions()).allMatch(it -> it.leader() == it.replicas().getFirst());
    assertThat(leaderChanges()).isEqualTo(4);
  }

  @ParameterizedTest
  @CsvSource({"2,3", "3,2"})
  void itReturnsBeforeAPeerShutsDownButIsNotElected(int stopping, int other) {
    witness = other;
    start(3, 2);
    slow(1, 300);
    writeFor(15);
    assertOut(1);

    cluster.stop(stopping);
    assertOut(stopping);
    assertThat(partitions()).allMatch(it -> it.leader() == other);
  }
}
