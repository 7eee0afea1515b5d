package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.protocol.message.DescribeQuorumRequest;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests controllers on slow disks and links. Time is simulated. */
@Tag("slow")
class SlowSyncTest {
  private static final long MS_NS = 1_000_000;
  private static final int SEEDS = Integer.getInteger("seeds", 4);

  private final Warnings warnings = new Warnings();

  @AfterEach
  void close() {
    warnings.close();
  }

  private static SimulatedQuorum started(long seed) {
    SimulatedQuorum cluster = SimulatedQuorum.ofVoters(seed, 3);
    cluster.start(1, 2, 3);
    cluster.world().runFor(2_000 * MS_NS);
    return cluster;
  }

  private static DescribeQuorumResponse.PartitionData quorum(SimulatedQuorum cluster, int node) {
    DescribeQuorumRequest.TopicData log =
        new DescribeQuorumRequest.TopicData()
            .topicName("__cluster_metadata")
            .partitions(List.of(new DescribeQuorumRequest.PartitionData()));
    DescribeQuorumResponse response =
        cluster.connect(node).ask(2, new DescribeQuorumRequest().topics(List.of(log)));
    return response.topics().getFirst().partitions().getFirst();
  }

  /** The first two parameters are the sync times of the two surviving nodes. */
  @ParameterizedTest
  @CsvSource({"300, 300, 15000", "0, 300, 15000", "0, 500, 20000", "600, 600, 30000"})
  void aControllerIsElectedAndCommits(int firstMs, int secondMs, int limitMs) {
    for (int seed = 0; seed < SEEDS; seed++) {
      SimulatedQuorum cluster = started(seed);
      int leader = quorum(cluster, 1).leaderId();
      int first = leader % 3 + 1;
      cluster.volume(first).slowSyncsBy(firstMs * MS_NS);
      cluster.volume(first % 3 + 1).slowSyncsBy(secondMs * MS_NS);
      long startNs = cluster.world().nowNs();
      cluster.kill(leader);

      cluster.await(() -> !cluster.image(first).brokers().get(leader).isInService());

      assertThat((cluster.world().nowNs() - startNs) / MS_NS).isLessThan(limitMs);
      assertThat(cluster.image(first).brokers().values())
          .allMatch(broker -> broker.id() == leader || broker.isInService());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 700})
  void slowDisksDeposeNobody(int syncMs) {
    SimulatedQuorum cluster = started(7);
    int epoch = quorum(cluster, 1).leaderEpoch();
    IntStream.rangeClosed(1, 3).forEach(node -> cluster.volume(node).slowSyncsBy(syncMs * MS_NS));
    for (int i = 0; i < 5; i++) {
      new Topics(cluster.connect(1)).create("topic" + i, 1);
    }

    assertThat(quorum(cluster, 1).leaderEpoch()).isEqualTo(epoch);
    assertThat(warnings.with("is fenced")).isEmpty();
  }

  /** With Kafka's fetch timeout, a leader survives round trips of up to 1.5 s. */
  @ParameterizedTest
  @ValueSource(ints = {300, 500})
  void slowLinksDeposeNobody(int eachWayMs) {
    SimulatedQuorum cluster = started(7);
    int epoch = quorum(cluster, 1).leaderEpoch();
    for (int ms = 100; ms <= eachWayMs; ms += 100) {
      for (int node = 1; node <= 3; node++) {
        cluster.link(node, node % 3 + 1).slowBy(ms * MS_NS);
        cluster.link(node % 3 + 1, node).slowBy(ms * MS_NS);
      }
      cluster.world().runFor(3_000 * MS_NS);
    }
    cluster.world().runFor(20_000 * MS_NS);

    assertThat(quorum(cluster, 1).leaderEpoch()).isEqualTo(epoch);
    assertThat(warnings.with("is fenced")).isEmpty();
  }
}
