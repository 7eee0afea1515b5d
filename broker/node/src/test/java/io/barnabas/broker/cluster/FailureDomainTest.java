package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.Broker;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.observability.status.SyncTimes;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareFetchResponse;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 1 has two disks. Partition 0 is on the good one, and partition 1 on the bad one. */
@Tag("slow")
class FailureDomainTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final Path GOOD = SimulatedBroker.LOG_DIR;
  private static final Path BAD = SimulatedBroker.ROOT.resolve("second");
  private static final Map<String, String> TWO_DISKS =
      Map.of(
          "log.dirs",
          GOOD + "," + BAD,
          "log.tail.cache.bytes",
          "2097152",
          "log.segment.bytes",
          "1048576",
          "log.cleaner.backoff.ms",
          "500");

  private final SimulatedCluster cluster = new SimulatedCluster(5);
  private Topics topics;
  private Broker broker;

  private void start(Integer... replicas) {
    start(TWO_DISKS, replicas);
  }

  private void start(Map<String, String> settings, Integer... replicas) {
    broker = cluster.await(cluster.begin(1, settings));
    if (replicas.length > 1) {
      cluster.start(2);
    }
    topics = new Topics(cluster.connect(replicas[0]));
    CreatableTopic topic =
        new CreatableTopic()
            .name("t")
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(
                Stream.of(0, 1)
                    .map(
                        it ->
                            new CreatableReplicaAssignment()
                                .partitionIndex(it)
                                .brokerIds(List.of(replicas)))
                    .toList());
    topics.client().ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    pass(3);
    write("t", 0, 10);
    write("t", 1, 10);
  }

  private void pass(int seconds) {
    cluster.world().runFor(seconds * SECOND_NS);
  }

  private void hang(boolean isHung) {
    cluster.volume(1).setHung(BAD, isHung);
  }

  private <T> T within(int seconds, Supplier<T> work) {
    long startNs = cluster.world().nowNs();
    T result = work.get();
    assertThat(cluster.world().nowNs() - startNs).isLessThan(seconds * SECOND_NS);
    return result;
  }

  private void write(String topic, int partition, int bytes) {
    ByteBuffer batch =
        new RecordBatchBuilder().add(0, ByteBuffer.allocate(1), ByteBuffer.allocate(bytes)).build();
    assertThat(within(2, () -> topics.produce(topic, partition, batch)).errorCode()).isZero();
  }

  private WireClient sendToBadDisk(int leader, String topic, ByteBuffer batch) {
    WireClient client = cluster.connect(leader);
    client.send(9, Topics.request(-1, topic, Map.of(1, batch)));
    return client;
  }

  private static ErrorCode errorOf(WireClient client) {
    ProduceResponse response = client.receive(9, new ProduceRequest());
    return Topics.error(response.responses().getFirst().partitionResponses().getFirst());
  }

  private void keepsWriting(int leader) {
    for (int i = 0; i < 15; i++) {
      sendToBadDisk(leader, "t", Topics.batch(200_000));
      pass(1);
      write("t", 0, 200_000);
    }
  }

  private static FetchRequest fetchRequest(long offset) {
    FetchTopic topic =
        new FetchTopic()
            .topic("t")
            .partitions(
                Stream.of(0, 1)
                    .map(
                        it ->
                            new FetchPartition()
                                .partition(it)
                                .fetchOffset(offset)
                                .partitionMaxBytes(1_000))
                    .toList());
    return new FetchRequest().maxWaitMs(500).minBytes(1).topics(List.of(topic));
  }

  private List<PartitionData> fetch(long offset) {
    FetchResponse response = topics.client().ask(12, fetchRequest(offset));
    return response.responses().getFirst().partitions();
  }

  @Test
  void theSearchForAMissingDiskHoldsNoThreadOfTheGoodOne() {
    start(Map.of("log.dirs", GOOD + "," + BAD + "," + SimulatedBroker.ROOT.resolve("third")), 1);
    var onThird = new CreatableTopic().name("u").numPartitions(1).replicationFactor((short) 1);
    topics.client().ask(7, new CreateTopicsRequest().topics(List.of(onThird)));
    pass(3);
    cluster.kill(1);
    cluster.await(cluster.begin(1, TWO_DISKS));
    topics = new Topics(cluster.connect(1));
    pass(3);

    hang(true);

    keepsWriting(1);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void theDoctorHearsOfAHungOrSlowDiskThatHasOnlyReplicas(boolean hangs) {
    start(1);
    hang(hangs);
    cluster.volume(1).slowSyncsBy(BAD, SECOND_NS);
    keepsWriting(1);
    assertThat(slowDirectories()).containsExactly(BAD.toString());

    hang(false);
    cluster.volume(1).slowSyncsBy(BAD, 0);
    pass(30);
    assertThat(slowDirectories()).isEmpty();
  }

  @Test
  void theDoctorsOwnProbeFindsAHungDiskThatIsIdle() {
    start(1);
    hang(true);
    assertThat(slowDirectories()).isEmpty();
    pass(11);
    assertThat(slowDirectories()).containsExactly(BAD.toString());
  }

  private Stream<String> slowDirectories() {
    return SyncTimes.in(cluster.connect(1).ask(4, SyncTimes.request())).directories().stream()
        .filter(SyncTimes.Directory::isSlow)
        .map(SyncTimes.Directory::path);
  }

  @Test
  void theGoodDiskTakesWritesAndIsNotSaidToHang() {
    start(1);
    try (Warnings warnings = new Warnings()) {
      hang(true);
      keepsWriting(1);
      assertThat(warnings.with(" hangs")).singleElement().asString().contains(BAD.toString());
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 2, true", "2, 1, true", "1, 2, false", "2, 1, false"})
  void replicationGoesOnBesideABadDisk(int leader, int follower, boolean hangs) {
    start(leader, follower);
    hang(hangs);
    cluster.volume(1).slowSyncsBy(BAD, 4 * SECOND_NS);
    keepsWriting(leader);
  }

  /** Copying and closing an empty log needs no I/O on its own disk. */
  @Test
  void aMoveFromAHungDiskHoldsNoThreadOfTheGoodOne() {
    start(1);
    var empty = new CreatableTopic().name("u").numPartitions(2).replicationFactor((short) 1);
    topics.client().ask(7, new CreateTopicsRequest().topics(List.of(empty)));
    pass(3);
    hang(true);

    var moved =
        new AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic()
            .name("u")
            .partitions(List.of(0, 1));
    var target =
        new AlterReplicaLogDirsRequest.AlterReplicaLogDir()
            .path(GOOD.toString())
            .topics(List.of(moved));
    cluster.connect(1).send(2, new AlterReplicaLogDirsRequest().dirs(List.of(target)));

    keepsWriting(1);
  }

  @Test
  void whenLeadershipMovesOnlyAWriteThatTheFollowerLacksIsRefused() {
    start(1, 2);
    hang(true);
    WireClient replicated = sendToBadDisk(1, "t", Topics.batch(10));
    cluster.world().runFor(4_500_000_000L);
    cluster.link(1, 2).cut();

    assertThat(within(2, () -> errorOf(sendToBadDisk(1, "t", Topics.batch(10)))))
        .isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
    assertThat(errorOf(replicated)).isEqualTo(ErrorCode.NONE);
    pass(1);
    assertThat(new Topics(cluster.connect(2)).produce("t", 1, Topics.batch(10)).baseOffset())
        .isEqualTo(2);
  }

  @Test
  void anOnlyLeaderFreesTheConnectionAndStillWritesTheBatchIntact() {
    start(1);
    hang(true);
    List<WireClient> clients = new ArrayList<>();
    for (int sequence = 0; sequence < 6; sequence++) {
      clients.add(sendToBadDisk(1, "t", Topics.batch(7, sequence)));
      pass(1);
    }
    clients.forEach(
        it -> assertThat(within(7, () -> errorOf(it))).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR));
    assertThat(within(1, () -> topics.produce("t", 1, Topics.batch(10))).errorCode()).isNotZero();
    hang(false);
    pass(3);
    assertThat(topics.produce("t", 1, Topics.batch(7, 5)).baseOffset()).isEqualTo(6);
    assertThat(RecordBatches.whole(fetch(1).get(1).records().bytes()))
        .hasSize(6)
        .allMatch(RecordBatch::isCrcValid);
  }

  @Test
  void anOnlyLeaderWaitsForItsOnlyDisk() {
    start(Map.of("log.dirs", BAD.toString(), "metadata.log.dir", GOOD.toString()), 1);
    hang(true);
    WireClient client = sendToBadDisk(1, "t", Topics.batch(10));
    pass(15);
    hang(false);
    assertThat(errorOf(client)).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void aLateDiskKeepsToItsSharesOfMemory() {
    cluster.world().useBudget(new ResourceBudget(32 << 20, 32 << 20, 65_536, 1));
    cluster.withShards(1);
    start(1);
    topics.create("plain", 2, Map.of("compression.type", "gzip"));
    pass(2);
    hang(true);
    byte[] noise = new byte[900_000];
    new Random(1).nextBytes(noise);
    for (int i = 0; i < 6; i++) {
      sendToBadDisk(
          1, "plain", new RecordBatchBuilder().add(0, null, ByteBuffer.wrap(noise)).build());
    }
    pass(2);
    assertThat(within(1, () -> errorOf(sendToBadDisk(1, "t", Topics.batch(10)))))
        .isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
    write("plain", 0, 10);
  }

  @Test
  void aFetchOverBothDisksGetsWhatTheGoodOneHas() {
    start(1);
    keepsWriting(1);
    hang(true);
    for (int seconds : List.of(2, 1)) {
      List<PartitionData> read = within(seconds, () -> fetch(0));
      assertThat(read.get(0).records().sizeBytes()).isPositive();
      assertThat(read.get(1).errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
    }
    hang(false);
    pass(1);
    assertThat(fetch(0).get(1).records().sizeBytes()).isPositive();
  }

  @Test
  void newPartitionsAndDescribeLogDirsAvoidAnIdleHungDisk() {
    start(1);
    hang(true);
    DescribeLogDirsResponse described =
        within(5, () -> topics.client().ask(4, new DescribeLogDirsRequest().topics(null)));
    assertThat(described.results()).hasSize(2);
    topics.create("new", 2);
    pass(1);
    write("new", 0, 10);
    write("new", 1, 10);
  }

  @Test
  void compactionAndCheckpointsGoOn() throws IOException {
    start(1);
    topics.create("table", 2, Map.of("cleanup.policy", "compact"));
    pass(1);
    for (int partition : List.of(1, 0)) {
      for (int i = 0; i < 3; i++) {
        write("table", partition, 600_000);
      }
      hang(true);
      pass(15);
    }
    assertThat(cluster.volume(1).content(GOOD.resolve("cleaner-offset-checkpoint")))
        .asString(StandardCharsets.UTF_8)
        .contains("table 0 2");
  }

  @Test
  void aDiskOnWhichEveryReadIsLateIsServed() {
    start(1);
    keepsWriting(1);
    for (int i = 0; i < 2; i++) {
      hang(true);
      topics.client().send(12, fetchRequest(0));
      pass(2);
      hang(false);
      pass(1);
      FetchResponse response = topics.client().receive(12, new FetchRequest());
      assertThat(response.responses().getFirst().partitions().get(1).errorCode() == 0)
          .isEqualTo(i == 1);
    }
  }

  @Test
  void aFloodedDiskThatCompletesWritesRefusesNone() {
    cluster.world().useBudget(new ResourceBudget(32 << 20, 32 << 20, 65_536, 1));
    start(1);
    cluster.volume(1).slowSyncsBy(BAD, SECOND_NS / 25);
    List<WireClient> clients = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      clients.add(sendToBadDisk(1, "t", Topics.batch(600_000)));
      cluster.world().runFor(SECOND_NS / 50);
    }
    assertThat(clients.stream().map(FailureDomainTest::errorOf)).containsOnly(ErrorCode.NONE);
  }

  @Test
  void aTopicThatRollsOnASlowDiskHoldsAnotherForAFewSyncsOnly() {
    start(Map.of("log.dirs", BAD.toString(), "log.segment.bytes", "1048576"), 1);
    topics.create("other", 3);
    pass(1);
    for (int i = 0; i < 3; i++) {
      write("other", i, 10);
    }
    cluster.volume(1).slowSyncsBy(BAD, SECOND_NS / 2);
    for (int i = 0; i < 12; i++) {
      sendToBadDisk(1, "t", Topics.batch(600_000));
      cluster.world().runFor(SECOND_NS / 10);
      write("other", i % 3, 10);
    }
  }

  /** The first directory has the metadata log. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aShutdownMarksTheDiskThatWorks(boolean hangsFirst) throws IOException {
    start(1);
    Path hung = hangsFirst ? GOOD : BAD;
    cluster.volume(1).setHung(hung, true);
    CompletableFuture<Void> stopped = broker.stop().toCompletableFuture();
    pass(10);
    assertThat(cluster.volume(1).exists((hangsFirst ? BAD : GOOD).resolve(".kafka_cleanshutdown")))
        .isTrue();
    assertThat(cluster.volume(1).exists(hung.resolve(".kafka_cleanshutdown"))).isFalse();
    cluster.volume(1).setHung(hung, false);
    cluster.await(stopped);
    assertThat(cluster.volume(1).exists(hung.resolve(".kafka_cleanshutdown"))).isTrue();
  }

  @Test
  void aLookUpByTimeOverBothDisksGetsWhatTheGoodOneHas() {
    start(1);
    keepsWriting(1);
    hang(true);
    var topic =
        new ListOffsetsRequest.ListOffsetsTopic()
            .name("t")
            .partitions(
                Stream.of(0, 1)
                    .map(
                        it ->
                            new ListOffsetsRequest.ListOffsetsPartition()
                                .partitionIndex(it)
                                .timestamp(0))
                    .toList());
    ListOffsetsResponse found =
        within(5, () -> topics.client().ask(6, new ListOffsetsRequest().topics(List.of(topic))));
    assertThat(found.topics().getFirst().partitions())
        .map(it -> ErrorCode.forCode(it.errorCode()))
        .containsExactly(ErrorCode.NONE, ErrorCode.KAFKA_STORAGE_ERROR);
  }

  @Test
  void aShareFetchOverBothDisksGetsWhatTheGoodOneHas() {
    Map<String, String> settings = new HashMap<>(TWO_DISKS);
    settings.put("offsets.topic.num.partitions", "2");
    settings.put("share.coordinator.state.topic.num.partitions", "1");
    start(settings, 1);
    WireClient client = topics.client();
    client.ask(3, new FindCoordinatorRequest().key("g"));
    pass(2);
    ShareGroupHeartbeatResponse joined =
        client.ask(
            1,
            new ShareGroupHeartbeatRequest()
                .groupId("g")
                .memberId("m")
                .subscribedTopicNames(List.of("t")));
    var topic =
        new ShareFetchRequest.FetchTopic()
            .topicId(joined.assignment().topicPartitions().getFirst().topicId())
            .partitions(
                Stream.of(1, 0)
                    .map(it -> new ShareFetchRequest.FetchPartition().partitionIndex(it))
                    .toList());
    var request =
        new ShareFetchRequest()
            .groupId("g")
            .memberId("m")
            .maxRecords(100)
            .maxWaitMs(500)
            .topics(List.of(topic));
    client.ask(2, request);
    keepsWriting(1);
    hang(true);
    for (int epoch = 1; epoch <= 2; epoch++) {
      write("t", 0, 10);
      request.shareSessionEpoch(epoch);
      ShareFetchResponse read = within(5, () -> client.ask(2, request));
      assertThat(read.responses().getFirst().partitions())
          .anyMatch(it -> it.partitionIndex() == 0 && !it.acquiredRecords().isEmpty());
    }
  }
}
