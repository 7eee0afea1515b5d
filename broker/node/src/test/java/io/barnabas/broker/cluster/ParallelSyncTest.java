package io.barnabas.broker.cluster;

import static io.barnabas.broker.simulated.SimulatedCluster.CONTROLLER;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.member.ClusterMember;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.security.Network;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that followers sync a batch in parallel with their leader. Time is simulated. */
class ParallelSyncTest {
  private static final long SYNC_NS = 200_000_000;
  private static final int VERSION = 9;

  /** With the default timeout, the leader would hand over while its sync is held back. */
  private final ReplicatedTopic topic =
      new ReplicatedTopic(
          Map.of("min.insync.replicas", "2"), Map.of("log.disk.timeout.ms", "100000"));

  private final SimulatedCluster cluster = topic.cluster;

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aRequestWaitsForOneSync(int topics) {
    List<String> names = Stream.of("a", "b", "c").limit(topics).toList();
    names.forEach(name -> topic.create(name, Map.of()));
    WireClient client = cluster.connect(1);
    client.ask(VERSION, request(names));
    IntStream.rangeClosed(1, 3).forEach(node -> topic.disk(node).slowSyncsBy(SYNC_NS));

    long[] tookNs = new long[5];
    for (int i = 0; i < tookNs.length; i++) {
      long startNs = cluster.world().nowNs();
      ProduceResponse response = client.ask(VERSION, request(names));

      assertThat(response.responses())
          .allMatch(it -> it.partitionResponses().getFirst().errorCode() == 0);
      tookNs[i] = cluster.world().nowNs() - startNs;
    }
    Arrays.sort(tookNs); // use the median: simulated disks and links sometimes stall
    assertThat(tookNs[tookNs.length / 2]).isBetween(SYNC_NS, SYNC_NS * 14 / 10);
  }

  private ProduceRequest request(List<String> names) {
    return new ProduceRequest()
        .acks((short) -1)
        .timeoutMs(30_000)
        .topicData(
            names.stream()
                .map(
                    name ->
                        Topics.request(-1, name, Map.of(0, topic.nextBatch()))
                            .topicData()
                            .getFirst())
                .toList());
  }

  /** Leaves a record on the disks of the followers, and not on the leader's. */
  private WireClient getFollowersAhead() throws IOException {
    topic.produce(3);
    cluster.stallSyncs(1, 5 * SYNC_NS);
    WireClient client = cluster.connect(1);
    client.send(VERSION, request(List.of("t")));
    cluster.world().runFor(4 * SYNC_NS);
    assertThat(List.of(hasFourthRecord(1), hasFourthRecord(2), hasFourthRecord(3)))
        .containsExactly(false, true, true);
    return client;
  }

  private boolean hasFourthRecord(int node) throws IOException {
    return topic.backUp(node).values().stream()
        .anyMatch(it -> new String(it, StandardCharsets.ISO_8859_1).contains("value-0003"));
  }

  @Test
  void producersAndConsumersWaitForTheLeadersSync() throws IOException {
    WireClient client = getFollowersAhead();

    assertThat(client.hasAnswer()).isFalse();
    IntStream.rangeClosed(1, 3).forEach(node -> assertThat(topic.read(node)).hasSize(3));
    cluster.await(client::hasAnswer);
    assertThat(topic.read(1)).hasSize(4);
  }

  @Test
  void aLeaderWhoseWriteFailsAppendsNothingMoreInItsEpoch() throws IOException {
    getFollowersAhead();
    cluster.kill(CONTROLLER);
    failLeadersNextJournalWrite();
    topic.pass(5);

    assertThat(topic.tryProduce()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);

    cluster.start(CONTROLLER);
    topic.acknowledged.add("value-0003"); // the next leader has this record
    topic.assertHealed();
    assertThat(topic.partition().leaderEpoch()).isPositive();
  }

  @Test
  void theLastLiveReplicaLeadsAgainAfterItsWriteFails() throws IOException {
    getFollowersAhead();
    cluster.kill(2);
    cluster.kill(3);
    failLeadersNextJournalWrite();
    topic.pass(30);

    assertThat(topic.partition().leader()).isEqualTo(1);
    assertThat(topic.partition().leaderEpoch()).isPositive();
    assertThat(topic.read(1)).hasSize(3);
    topic.start(2, 3);
    topic.assertHealed();
  }

  private void failLeadersNextJournalWrite() {
    topic
        .disk(1)
        .setFaults(
            FaultPlan.onNth(
                1,
                it ->
                    it.kind() == FaultPlan.Kind.WRITE && it.path().toString().endsWith(".journal"),
                FaultPlan.Fault.FAIL));
  }

  @Test
  void aLeaderThatReturnsWithoutItsUnsyncedEndIsNotDamaged() throws IOException {
    try (Warnings warnings = new Warnings()) {
      getFollowersAhead();
      topic.disk(1).setHung(true);
      topic.kill(3, 2, 1);
      topic.disk(1).setHung(false);
      topic.start(1, 2, 3);

      topic.assertHealed();
      assertThat(warnings.with("Replica of")).isEmpty();
      for (int node = 1; node <= 3; node++) {
        assertThat(topic.quarantined(node)).isEmpty();
      }
    }
  }

  @Test
  void aCoordinatorCannotAppendInTheEpochOfThePreviousRun() throws IOException {
    topic.produce(3);
    ClusterMember member = startUnregisteredCopyOfLeader();
    topic.pass(1);

    CompletableFuture<ErrorCode> result =
        member
            .partitions()
            .ask(
                member.home(),
                new TopicPartition("t", 0),
                leader -> leader.appendAsCoordinator(topic.nextBatch()))
            .handle((_, failure) -> failure == null ? ErrorCode.NONE : Failure.of(failure).error())
            .toCompletableFuture();

    assertThat(topic.partition().leader()).isEqualTo(1);
    assertThat(result).isCompletedWithValue(ErrorCode.NOT_LEADER_OR_FOLLOWER);
  }

  /** Simulates a leader that restarts after a crash that the controller has not noticed yet. */
  private ClusterMember startUnregisteredCopyOfLeader() throws IOException {
    SimulatedVolume disk = cluster.world().newVolume(SimulatedBroker.ROOT);
    for (Map.Entry<Path, byte[]> file : topic.backUp(1).entrySet()) {
      disk.createDirectoriesDurably(file.getKey().getParent());
      disk.replace(file.getKey(), ByteBuffer.wrap(file.getValue()));
    }
    Map<String, String> settings = SimulatedCluster.properties(1);
    settings.put("metadata.log.dir", SimulatedBroker.ROOT.resolve("metadata").toString());
    BrokerConfig config =
        BrokerConfig.parse(settings, new HostDefaults(1, SimulatedBroker.LOG_DIR.toString()));
    SimulatedProcess process = cluster.world().start(disk, 1);
    NodeTransports network = Network.plain(process.transport());
    return cluster.await(
        ClusterMember.start(config, process.shards(), network, new NoDoor()).toCompletableFuture());
  }

  private static final class NoDoor implements ClusterMember.Door {
    @Override
    public InetSocketAddress address() {
      return InetSocketAddress.createUnresolved("127.0.0.1", 0);
    }

    @Override
    public CompletionStage<Void> open(ActiveController controller) {
      throw new AssertionError("it is no controller");
    }
  }
}
