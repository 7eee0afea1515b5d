package io.barnabas.broker.cluster;

import static io.barnabas.broker.cluster.ReplicatedTopic.FIRST_SEGMENT;
import static io.barnabas.broker.cluster.ReplicatedTopic.FOLDER;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that no replica discards its copy until another replica is known to have a better copy.
 */
@Tag("slow")
class SharedDamageTest {
  private final ReplicatedTopic topic =
      new ReplicatedTopic(Map.of("min.insync.replicas", "2", "segment.ms", "1000"), Map.of());

  private static Path segment(int base) {
    return FOLDER.resolve("%020d.log".formatted(base));
  }

  private void writeThreeSegmentsAndStop() {
    for (int segment = 0; segment < 3; segment++) {
      topic.produce(10);
      topic.pass(2);
    }
    topic.stop(3, 2, 1);
  }

  /** Asserts that writes continue without further elections and reach every replica. */
  private void assertSettled(int from, int... nodes) throws IOException {
    int epoch = topic.partition().leaderEpoch();
    assertThat(topic.partition().isr()).hasSize(nodes.length);
    topic.produce(1);
    topic.pass(15);
    assertThat(topic.partition().leaderEpoch()).isEqualTo(epoch);
    for (int node : nodes) {
      assertThat(topic.read(node, from))
          .isEqualTo(topic.acknowledged.subList(from, topic.acknowledged.size()));
      assertThat(topic.quarantined(node)).isEmpty();
    }
  }

  @Test
  void theOldestSegmentIsDeletedEverywhere() throws IOException {
    writeThreeSegmentsAndStop();
    for (int node = 1; node <= 3; node++) {
      topic.damage(node, FIRST_SEGMENT, "delete");
    }
    topic.start(1, 2, 3);
    topic.pass(25);
    assertSettled(10, 1, 2, 3);
    for (int node = 1; node <= 3; node++) {
      assertThat(topic.disk(node).exists(FOLDER.resolve("missing-segments"))).isFalse();
    }
  }

  @Test
  void itIsDeletedEverywhereAndAnEligibleBrokerStaysAway() throws IOException {
    writeThreeSegmentsAndStop();
    topic.damage(1, FIRST_SEGMENT, "delete");
    topic.damage(3, FIRST_SEGMENT, "delete");
    topic.start(1, 3);
    topic.pass(3);
    assertSettled(10, 1, 3);
  }

  @Test
  void aReplicaThatComesLateGivesItBackToTheOthers() throws IOException {
    writeThreeSegmentsAndStop();
    topic.damage(1, FIRST_SEGMENT, "delete");
    topic.damage(2, FIRST_SEGMENT, "delete");
    topic.start(1, 2);
    topic.pass(60);
    topic.produce(1);
    topic.start(3);
    topic.pass(10);
    topic.assertHealed();
  }

  @Test
  void aLeaderWithoutItStepsBackForAReplicaThatNeedsIt() throws IOException {
    topic.stop(3);
    for (int segment = 0; segment < 3; segment++) {
      topic.produce(10);
      topic.pass(2);
    }
    topic.stop(2, 1);
    topic.damage(1, FIRST_SEGMENT, "delete");
    topic.start(1);
    topic.cluster.await(() -> topic.partition().leader() == 1);
    topic.start(2, 3);
    topic.pass(15);
    assertThat(topic.partition().isr()).hasSize(3);
    topic.assertHealed();
  }

  @ParameterizedTest
  @ValueSource(strings = {"flip 400", "truncate 162", "delete"})
  void theSameSegmentIsDamagedEverywhere(String how) throws IOException {
    writeThreeSegmentsAndStop();
    for (int node = 1; node <= 3; node++) {
      topic.damage(node, segment(10), how);
    }
    topic.start(1, 2, 3);
    topic.pass(65);
    assertSettled(20, 1, 2, 3);
  }

  @Test
  void eachReplicaIsCorruptInAnotherSegment() throws IOException {
    writeThreeSegmentsAndStop();
    for (int node = 1; node <= 3; node++) {
      topic.damage(node, segment(10 * (node - 1)), "flip 400");
    }
    topic.start(1, 2, 3);
    topic.pass(60);
    topic.assertHealed();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10, 20})
  void onlyTheDamagedSegmentIsSetAside(int base) throws IOException {
    writeThreeSegmentsAndStop();
    topic.damage(2, segment(base), "flip 400");
    topic.start(1, 2, 3);
    topic.pass(25);
    topic.assertHealed();
    assertThat(topic.disk(2).list(topic.quarantined(2).getFirst()))
        .extracting(it -> it.name())
        .containsExactly(segment(base).getFileName().toString());
  }

  /** A compacted log is replaced as a whole. */
  @ParameterizedTest
  @ValueSource(strings = {"delete", "compact"})
  void aRepairNeedsNoRoomForASecondCopy(String policy) throws IOException {
    ReplicatedTopic large =
        new ReplicatedTopic(
            // In one segment, which is never compacted.
            Map.of(
                "min.insync.replicas", "2", "cleanup.policy", policy, "segment.bytes", "99000000"),
            Map.of("log.disk.reserve.bytes", "50000000"));
    large.paddingBytes = 500_000;
    large.produce(20);
    large.stop(2);
    large.start(2);
    large.assertHealed();
    // Less than the log's 10 MB. The reserve file takes 5 MB of it once the disk has a capacity.
    large.disk(2).setCapacity(large.disk(2).usedBytes() + 50_000_000 + 8_000_000);
    large.pass(2);
    large.damage(2, FIRST_SEGMENT, "flip 700000");
    large.pass(30);
    large.assertHealed();
  }
}
