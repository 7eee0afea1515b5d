package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.backup.PointRequests;
import io.barnabas.backup.RestorePoint;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.backup.PointRequest;
import io.barnabas.protocol.backup.PointResponse;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The periodic restore points are two minutes apart, so only a shutdown can save these records. */
@Tag("slow")
class ShutdownBackupTest {
  private static final long MS = 1_000_000;
  private static final Map<String, String> BACKUP =
      Map.of(
          "remote.storage.url",
          "s3://bucket",
          "remote.backup.enable",
          "true",
          "remote.backup.key",
          "A".repeat(43));

  private final Map<String, String> settings = new HashMap<>(BACKUP);
  private ReplicatedTopic topic;
  private final Set<WireClient> inFlight = new LinkedHashSet<>();
  private final Map<Integer, CompletableFuture<Void>> stops = new TreeMap<>();

  /** The end offset of each topic's acknowledged records. */
  private final Map<String, Long> acknowledged = new TreeMap<>();

  private void start(int minIsr, int... hostsOfUnreplicated) {
    topic = new ReplicatedTopic(Map.of("min.insync.replicas", "" + minIsr), settings);
    acknowledged.put("t", 0L);
    for (int node : hostsOfUnreplicated) {
      var only =
          new CreateTopicsRequest.CreatableTopic()
              .name("only" + node)
              .numPartitions(-1)
              .replicationFactor((short) -1)
              .assignments(
                  List.of(
                      new CreateTopicsRequest.CreatableReplicaAssignment()
                          .brokerIds(List.of(node))));
      topic.cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(only)));
      acknowledged.put(only.name(), 0L);
    }
    topic.pass(10);
    topic.cluster.bucket().delay(10 * MS, 40 * MS);
    write(200);
    assertThat(acknowledged).doesNotContainValue(0L);
  }

  /** Offers a record of each topic to each broker, and lets time pass. */
  private void write(long forMs) {
    for (int node = 1; node <= 3; node++) {
      for (String name : acknowledged.keySet()) {
        WireClient client = topic.cluster.connect(node);
        client.send(9, Topics.request(-1, name, Map.of(0, topic.nextBatch())));
        inFlight.add(client);
      }
    }
    topic.cluster.world().runFor(forMs * MS);
    for (WireClient client : inFlight.stream().filter(WireClient::hasAnswer).toList()) {
      ProduceResponse response = client.receive(9, new ProduceRequest());
      var result = response.responses().getFirst();
      var partition = result.partitionResponses().getFirst();
      if (partition.errorCode() == 0) {
        acknowledged.merge(result.name(), partition.baseOffset() + 1, Math::max);
      }
      client.close();
      inFlight.remove(client);
    }
  }

  /**
   * Stops the brokers while producers write, and returns the simulated milliseconds that it took.
   */
  private long stop(long apartMs, int... nodes) {
    long startNs = topic.cluster.world().nowNs();
    for (int node : nodes) {
      stops.put(node, topic.broker(node).stop().toCompletableFuture());
      write(apartMs);
    }
    while (!stops.values().stream().allMatch(CompletableFuture::isDone)) {
      assertThat(topic.cluster.world().nowNs() - startNs).isLessThan(70_000 * MS);
      write(20 + (topic.cluster.world().nowNs() - startNs) / MS / 50);
    }
    stops.values().forEach(CompletableFuture::join);
    IntStream.of(nodes).forEach(topic.cluster::kill);
    return (topic.cluster.world().nowNs() - startNs) / MS;
  }

  private List<RestorePoint.Name> points() {
    return topic.cluster.bucket().content().keySet().stream()
        .flatMap(it -> RestorePoint.Name.of(it, 0).stream())
        .toList();
  }

  private void assertAllSaved() {
    RestorePoint.Name name = points().stream().filter(it -> it.isComplete()).toList().getLast();
    Map<String, Long> saved = new TreeMap<>();
    RestorePoint.decode(name, topic.cluster.bucket().content(name.key()).orElseThrow())
        .logs()
        .forEach((key, log) -> saved.put(key.topic(), log.endOffset()));
    acknowledged.forEach((it, end) -> assertThat(saved.get(it)).as(it).isGreaterThanOrEqualTo(end));
  }

  private PointResponse request(int node, int timeoutMs) {
    WriteTxnMarkersResponse response =
        topic
            .cluster
            .connect(node)
            .ask(1, PointRequests.encode(new PointRequest().timeoutMs(timeoutMs)));
    return PointRequests.resultIn(response).orElseThrow();
  }

  /** Uploads more partitions than an ordinary point checks, and deletes their records' objects. */
  private List<String> loseObjects(Map<String, String> configs) {
    start(1);
    new Topics(topic.cluster.connect(1)).create("wide", 24, configs);
    topic.pass(1);
    for (int node = 1; node <= 4; node++) {
      Topics client = new Topics(topic.cluster.connect(node));
      for (int i = 0; i < 24 * 3; i++) {
        client.produce("wide", i / 3, Topics.batch(400_000));
      }
    }
    assertThat(request(2, 30_000).trouble()).isEmpty();
    topic.pass(60);
    List<String> lost =
        topic.cluster.bucket().content().keySet().stream()
            .filter(it -> it.contains("/wide-") && it.endsWith(".log"))
            .toList();
    assertThat(lost).hasSizeGreaterThanOrEqualTo(24);
    lost.forEach(topic.cluster.bucket()::remove);
    return lost;
  }

  @Test
  void theCommandUploadsAllLostObjectsAgain() {
    List<String> lost = loseObjects(Map.of("retention.ms", "-1"));

    assertThat(request(2, 30_000).trouble()).isEmpty();
    assertThat(topic.cluster.bucket().content().keySet()).containsAll(lost);
  }

  @Test
  void theCommandFailsIfLostObjectsHaveNoLocalCopy() {
    settings.put("remote.log.storage.system.enable", "true");
    settings.put("log.retention.check.interval.ms", "1000");
    loseObjects(
        Map.of("retention.ms", "-1", "remote.storage.enable", "true", "local.retention.ms", "1"));

    assertThat(request(2, 30_000).trouble()).contains("wide-", "exist only in the bucket");
  }

  static Stream<Arguments> stopsOfAll() {
    return Stream.of(0, 400)
        .flatMap(
            apartMs ->
                IntStream.range(0, 8)
                    .mapToObj(it -> Arguments.of(apartMs, 1 + it % 2, (it & 2) > 0, (it & 4) > 0)));
  }

  @ParameterizedTest
  @MethodSource("stopsOfAll")
  void overlappingShutdownsSaveEveryAcknowledgedRecord(
      int apartMs, int minIsr, boolean hasUnreplicated, boolean hasController) {
    start(minIsr, hasUnreplicated ? new int[] {1, 3} : new int[0]);
    if (!hasController) {
      topic.cluster.stop(SimulatedCluster.CONTROLLER);
    }
    assertThat(stop(apartMs, 1, 2, 4, 3)).isLessThan(20_000);
    assertAllSaved();
  }

  @ParameterizedTest
  @CsvSource({"1,1234", "2,1234", "1,4321", "2,4321", "2,2413"})
  void shutdownsInTurnSaveEveryAcknowledgedRecord(int minIsr, String order) {
    start(minIsr, 1, 2, 3);
    for (int i = 0; i < order.length(); i++) {
      if (i == 3) {
        topic.cluster.stop(SimulatedCluster.CONTROLLER);
      }
      stop(0, order.charAt(i) - '0');
      write(2_000);
    }
    assertAllSaved();
  }

  @Test
  void aDeletedTopicNeitherFailsNorDelaysThePointOfAClusterWithoutAController() {
    start(1, 1);
    stop(0, 2, 3, 4);
    assertThat(request(1, 10_000).trouble()).isEmpty();
    write(100);
    new Topics(topic.cluster.connect(1)).delete("only1");
    acknowledged.remove("only1");
    topic.cluster.stop(SimulatedCluster.CONTROLLER);

    assertThat(stop(0, 1)).isLessThan(20_000);

    assertAllSaved();
  }

  @Test
  void aPeriodicPointThatWaitsForTheControllerDoesNotDelayTheLastBroker() {
    settings.put("remote.backup.max.lag.ms", "2000");
    start(1, 1);
    stop(0, 2, 3, 4);
    topic.cluster.stop(SimulatedCluster.CONTROLLER);
    write(2_000);

    assertThat(stop(0, 1)).isLessThan(20_000);

    assertAllSaved();
  }

  @Test
  void aRollingRestartDoesNotWaitForTheBucket() {
    start(2);
    topic.cluster.bucket().delay(30_000 * MS, 30_001 * MS);
    for (int node = 1; node <= 3; node++) {
      assertThat(stop(0, node)).isLessThan(300);
      topic.start(node);
      topic.cluster.await(() -> topic.partition().isr().size() == 3);
      topic.pass(1);
    }
  }

  @Test
  void replicatedPartitionsStayWritableWhileAnUnreplicatedOneIsSaved() {
    start(2, 1);
    int before = points().size();
    stops.put(1, topic.broker(1).stop().toCompletableFuture());
    topic.cluster.await(
        () -> {
          if (points().size() < before + 2) {
            ErrorCode error = topic.tryProduce();
            if (error == ErrorCode.NONE) {
              topic.acknowledged.add("value-%04d".formatted(topic.acknowledged.size()));
            } else {
              // The hand-over follows the last point, which may complete during this write.
              assertThat(points()).as("points at %s", error).hasSize(before + 2);
            }
          }
          return points().size() == before + 2;
        });
    assertAllSaved();
  }

  @Test
  void aSlowBucketGetsEverything() {
    start(2);
    topic.cluster.bucket().delay(1_000 * MS, 1_500 * MS);
    stop(0, 1, 2, 3, 4);
    assertAllSaved();
  }

  @ParameterizedTest
  @CsvSource({"0,60000,7000", "100000,60000,10000", "1500,3000,4000"})
  void anUnusableBucketDelaysTheShutdownForABoundedTime(
      long latencyMs, int timeoutMs, long limitMs) {
    settings.put("remote.backup.shutdown.timeout.ms", "" + timeoutMs);
    start(2);
    if (latencyMs == 0) {
      topic.cluster.bucket().refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
    } else {
      topic.cluster.bucket().delay(latencyMs * MS, latencyMs * MS + 1);
    }
    assertThat(stop(0, 1, 2, 3, 4)).isLessThan(limitMs);
  }

  @Test
  void aStoppedBrokersPartitionIsCompleteOnlyUntilItRunsAgain() {
    start(2, 2);
    stop(0, 2);
    assertThat(request(3, 10_000).trouble()).isEmpty();
    topic.start(2);
    write(100);
    topic.kill(2);
    assertThat(request(3, 10_000).trouble()).contains("only2-0", "it is down");
  }

  @Test
  void anyBrokerTakesARequestedPointOrSaysWhyNot() {
    start(2, 2);
    assertThat(request(3, 1).ticket()).isPositive();
    write(100);
    assertThat(request(3, 10_000).id()).isEqualTo(points().getLast().id());
    assertAllSaved();

    topic.cluster.bucket().refuse(ObjectStoreException.Reason.DENIED, Long.MAX_VALUE);
    PointResponse refused = request(1, 10_000);
    assertThat(refused.id()).isEmpty();
    assertThat(refused.trouble()).isNotEmpty();
  }
}
