package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.simulated.DiskCaps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A follower on a capped volume rebuilds one topic while it is in sync for another. Time is
 * simulated.
 */
@Tag("slow")
class RebuildOnCappedDiskTest {
  private static final long MS_NS = 1_000_000;
  private static final int PARTITIONS = 6;

  private final SimulatedQuorum cluster = SimulatedQuorum.ofVoters(8, 3);

  private void create(String name, int partitions) {
    create(name, partitions, 1);
  }

  private void create(String name, int partitions, int minInSync) {
    var config =
        new CreateTopicsRequest.CreatableTopicConfig()
            .name("min.insync.replicas")
            .value("" + minInSync);
    var assignments =
        IntStream.range(0, partitions)
            .mapToObj(
                it ->
                    new CreateTopicsRequest.CreatableReplicaAssignment()
                        .partitionIndex(it)
                        .brokerIds(List.of(1, 2, 3)))
            .toList();
    var topic =
        new CreateTopicsRequest.CreatableTopic()
            .name(name)
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .configs(List.of(config))
            .assignments(assignments);
    cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    cluster.world().runFor(1_000 * MS_NS);
  }

  private boolean isInSync(String topic) {
    return cluster.image(1).topics().find(topic).partitions().stream()
        .allMatch(it -> it.isr().size() == 3);
  }

  @Test
  void producersDoNotWaitForTheRebuild() {
    cluster.start(1, 2, 3);
    create("hot", 1);
    create("cold", PARTITIONS);
    Topics leader = new Topics(cluster.connect(1));
    leader.produce("hot", 0, Topics.batch(10));
    cluster.stop(3);
    for (int i = 0; i < 25 * PARTITIONS; i++) {
      assertThat(leader.produce("cold", i % PARTITIONS, Topics.batch(250_000)).errorCode())
          .isZero();
    }
    cluster.volume(3).cap(new DiskCaps(10_000_000, 3_000, MS_NS));
    cluster.start(3);
    cluster.await(() -> isInSync("hot"));

    List<Long> latenciesMs = new ArrayList<>();
    while (!isInSync("cold") && latenciesMs.size() < 1_000) {
      long startNs = cluster.world().nowNs();
      assertThat(leader.produce("hot", 0, Topics.batch(10)).errorCode()).isZero();
      latenciesMs.add((cluster.world().nowNs() - startNs) / MS_NS);
    }

    assertThat(isInSync("cold") && isInSync("hot")).isTrue();
    // One response to the rebuilding followers takes the device 600 ms.
    assertThat(latenciesMs).hasSizeGreaterThan(5);
    // The scheduler learns of the cap from the first slow commit.
    assertThat(latenciesMs).filteredOn(it -> it >= 450).hasSizeLessThanOrEqualTo(1);
  }

  /** The follower has lost 100 MB, and producers take 5 of its disk's 16 MB/s. */
  @Test
  void aRebuildThatWritesDependOnGoesFirst() throws IOException {
    cluster.start(1, 2, 3);
    create("hot", 24);
    create("cold", PARTITIONS, 3);
    Topics leader = new Topics(cluster.connect(1));
    for (int i = 0; i < 200; i++) {
      assertThat(leader.produce("cold", i % PARTITIONS, Topics.batch(500_000)).errorCode())
          .isZero();
    }
    cluster.stop(3);
    cluster.volume(3).restart();
    for (int i = 0; i < PARTITIONS; i++) {
      cluster.volume(3).deleteRecursively(SimulatedBroker.LOG_DIR.resolve("cold-" + i));
    }
    var producer = cluster.connect(1);
    cluster.volume(3).cap(new DiskCaps(16_000_000, 375, 8 * MS_NS));
    cluster.start(3);
    long startNs = cluster.world().nowNs();
    for (long dueNs = startNs; !isInSync("cold"); ) {
      Map<Integer, ByteBuffer> batches = new TreeMap<>();
      IntStream.range(0, 24).forEach(it -> batches.put(it, Topics.batch(42_000)));
      var _ = producer.<ProduceResponse>ask(9, Topics.request(-1, "hot", batches));
      dueNs += 200 * MS_NS;
      cluster.world().runFor(Math.max(0, dueNs - cluster.world().nowNs()));
    }

    // A rebuild that waits for its turns takes 16 s.
    assertThat((cluster.world().nowNs() - startNs) / MS_NS).isBetween(6_000L, 13_500L);
  }

  private Topics rebuildSlowly(int batches) {
    cluster.start(1, 2, 3);
    create("cold", PARTITIONS);
    Topics leader = new Topics(cluster.connect(1));
    cluster.kill(3);
    cluster.world().runFor(5_000 * MS_NS);
    IntStream.range(0, batches)
        .forEach(
            it ->
                assertThat(
                        leader
                            .produce("cold", it % PARTITIONS, Topics.batch(1_000_000))
                            .errorCode())
                    .isZero());
    cluster.volume(3).cap(new DiskCaps(4_000_000, 3_000, MS_NS));
    cluster.start(3);
    return leader;
  }

  @Test
  void aDiskThatItsOwnRebuildFillsIsNotCalledSlow() {
    try (Warnings log = new Warnings()) {
      var _ = rebuildSlowly(90);
      cluster.await(() -> isInSync("cold"));
      assertThat(log.with("is slow")).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1_700, 4_000})
  void aTopicThatIsDeletedDuringItsRebuildLeavesTheDisk(int afterMs) throws IOException {
    Topics leader = rebuildSlowly(30);
    cluster.world().runFor(afterMs * MS_NS);
    Path directory = SimulatedBroker.LOG_DIR;
    assertThat(cluster.volume(3).list(directory))
        .filteredOn(it -> it.name().startsWith("cold"))
        .hasSize(PARTITIONS);
    leader.delete("cold");
    create("cold", 1);
    cluster.world().runFor(10_000 * MS_NS);
    assertThat(cluster.volume(3).list(directory))
        .filteredOn(it -> it.name().startsWith("cold"))
        .hasSize(1);
  }
}
