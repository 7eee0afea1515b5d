package io.barnabas.schedule;

import static io.barnabas.schedule.ScheduleClient.batch;
import static io.barnabas.schedule.ScheduleClient.headers;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class FinishedRecordsTest {
  private static final Map<String, String> SETTINGS =
      Map.of(
          "log.cleaner.backoff.ms",
          "1000",
          "log.segment.delete.delay.ms",
          "0",
          "transaction.state.log.num.partitions",
          "1",
          "transaction.state.log.replication.factor",
          "1",
          "transaction.state.log.min.isr",
          "1");

  private final SimulatedCluster cluster = new SimulatedCluster(1);

  private void start(int node) {
    cluster.start(node, SETTINGS);
  }

  private void pass(long seconds) {
    cluster.world().runFor(seconds * 1_000_000_000);
  }

  private ScheduleClient at(int node) {
    return new ScheduleClient(cluster.connect(node));
  }

  /**
   * Node 3 has the target and the coordinator. The first schedule partition is on the nodes 1 and
   * 2, and the second on 3 and 2.
   */
  private void createTopics(String idScope) {
    start(3);
    new Topics(cluster.connect(3)).create("now", 1);
    cluster
        .connect(3)
        .ask(4, new FindCoordinatorRequest().keyType((byte) 1).coordinatorKeys(List.of("any")));
    pass(1);
    start(1);
    start(2);
    var later =
        new CreateTopicsRequest.CreatableTopic()
            .name("later")
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(
                List.of(
                    new CreateTopicsRequest.CreatableReplicaAssignment().brokerIds(List.of(1, 2)),
                    new CreateTopicsRequest.CreatableReplicaAssignment()
                        .partitionIndex(1)
                        .brokerIds(List.of(3, 2))))
            .configs(
                Stream.of(
                        "schedule.target=now",
                        "schedule.id.scope=" + idScope,
                        "segment.bytes=1048576",
                        "min.insync.replicas=1")
                    .map(it -> it.split("=", 2))
                    .map(
                        it ->
                            new CreateTopicsRequest.CreatableTopicConfig().name(it[0]).value(it[1]))
                    .toList());
    cluster.connect(1).ask(7, new CreateTopicsRequest().timeoutMs(10_000).topics(List.of(later)));
    pass(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"key", "topic"})
  void finishedRecordsLeaveTheLogAndStayFinishedOnAReplicaThatMissedTheirReceipts(String idScope) {
    createTopics(idScope);
    ScheduleClient leader = at(1);
    leader.send(0, null, "distant", "delay=3m");
    leader.send(0, "tombstone", null, "delay=3m");
    leader.send(0, "a", "cancelled", "delay=2m id=a");
    leader.send(0, "b", "delivered", "delay=20s");
    pass(1);
    cluster.stop(2);
    leader.send(0, "a", null, "cancel=a");
    pass(25);
    for (int i = 0; i < 101; i++) {
      leader.send(0, null, "filler" + " ".repeat(50_000), "delay=0");
      cluster.world().runFor(50_000_000);
    }
    pass(10);
    assertThat(leader.values("later", 0)).containsExactly("distant", "filler");
    assertThat(leader.batches("later", 0))
        .as("only the markers of the segment cleaned last stay")
        .hasSizeLessThan(30);
    start(2);
    pass(10);
    cluster.stop(1);
    pass(10);
    assertThat(at(2).values("later", 0)).startsWith("distant");
    long endOffset = at(2).batches("later", 0).getLast().nextOffset();
    pass(10);
    assertThat(at(2).batches("later", 0).getLast().nextOffset())
        .as("no summaries while idle")
        .isEqualTo(endOffset);
    pass(130);
    assertThat(at(3).delivered(1))
        .hasSize(103)
        .filteredOn(it -> !it.equals("filler"))
        .containsExactly("delivered", "distant");
    assertThat(at(3).records("now", 0).getLast().value()).isNull();
  }

  @Test
  void anOfflinePartitionHoldsUpOnlyTheIdsThatItMayHave() {
    createTopics("key");
    ScheduleClient second = at(3);
    List<List<String>> keys =
        Stream.of(0, 1)
            .map(
                partition ->
                    IntStream.range(0, 60)
                        .mapToObj(it -> "k" + it)
                        .filter(it -> KeyHash.MURMUR2.partitionOf(UTF_8.encode(it), 2) == partition)
                        .toList())
            .toList();
    keys.getFirst().forEach(it -> at(1).send(0, it, "v", "delay=1h id=a"));
    keys.getLast().forEach(it -> second.send(1, it, "v", "delay=1h id=a"));
    cluster.stop(2);
    cluster.stop(1);
    keys.getLast().forEach(it -> second.send(1, it, "v", "delay=1h id=b"));
    assertThat(second.offer(1, batch(keys.getFirst().getFirst(), null, headers("cancel=a"))))
        .contains("NOT_ENOUGH_REPLICAS");
  }
}
