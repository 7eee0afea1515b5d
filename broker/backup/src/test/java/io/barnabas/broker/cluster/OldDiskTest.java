package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.backup.RestorePoint;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests brokers that rejoin their cluster on older copies of their disks than the bucket has. */
@Tag("slow")
class OldDiskTest {
  /** How the copy was taken, and how the broker ended afterwards. */
  enum Copy {
    OF_STOPPED,
    OF_CRASHED,
    OF_RUNNING_THEN_STOPPED,
    OF_RUNNING_THEN_CRASHED
  }

  private ReplicatedTopic topic;
  private int[] nodes;

  /** Leaves 10 records on the disks, 20 in a backup, and a group at offset 25. */
  private void revert(Copy copy, int replicas, String kind) throws IOException {
    begin(replicas, kind);
    topic.produce(10);
    topic.pass(3);
    if (copy == Copy.OF_STOPPED) {
      topic.stop(nodes);
    } else if (copy == Copy.OF_CRASHED) {
      topic.kill(nodes);
    }
    Map<Integer, Map<Path, byte[]>> disks = new HashMap<>();
    for (int node : nodes) {
      disks.put(node, topic.backUp(node));
    }
    if (copy == Copy.OF_STOPPED || copy == Copy.OF_CRASHED) {
      topic.start(nodes);
      topic.pass(4);
    }
    topic.produce(10);
    topic.pass(4);
    topic.cluster.bucket().refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
    topic.produce(5);
    commit(25);
    // Tiering alone does not upload the active segment.
    topic.acknowledged.subList(kind.equals("tiered") ? 19 : 20, 25).clear();
    if (copy == Copy.OF_RUNNING_THEN_CRASHED) {
      topic.kill(nodes);
    } else {
      topic.stop(nodes);
    }
    for (int node : nodes) {
      topic.restore(node, disks.get(node));
    }
  }

  private void begin(int replicas, String kind) {
    nodes = IntStream.rangeClosed(1, replicas).toArray();
    topic =
        new ReplicatedTopic(
            Map.of(),
            Map.of(
                "remote.storage.url", "s3://bucket",
                "remote.log.manager.task.interval.ms", "500",
                "remote.backup.enable", "" + !kind.equals("tiered"),
                "remote.backup.key", "A".repeat(43),
                "remote.backup.max.lag.ms", "2000",
                "log.retention.ms", "-1",
                "log.local.retention.bytes", "100",
                "log.index.interval.bytes", "0",
                "log.index.size.max.bytes", "12"));
    new Topics(topic.cluster.connect(4)).delete("t");
    create("t", nodes);
    create(InternalTopics.OFFSETS, 4);
    set("remote.storage.enable", "" + !kind.equals("backup"));
  }

  private void create(String name, int... brokers) {
    var replicas =
        new CreateTopicsRequest.CreatableReplicaAssignment()
            .brokerIds(IntStream.of(brokers).boxed().toList());
    var created =
        new CreateTopicsRequest.CreatableTopic()
            .name(name)
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(List.of(replicas));
    topic.cluster.connect(4).ask(7, new CreateTopicsRequest().topics(List.of(created)));
  }

  private void set(String name, String value) {
    var change =
        new AlterConfigsRequest.AlterConfigsResource()
            .resourceType((byte) 2)
            .resourceName("t")
            .configs(List.of(new AlterConfigsRequest.AlterableConfig().name(name).value(value)));
    topic.cluster.connect(4).ask(2, new AlterConfigsRequest().resources(List.of(change)));
    topic.pass(1);
  }

  private void commit(long offset) {
    var position =
        new OffsetCommitRequest.OffsetCommitRequestTopic()
            .name("t")
            .partitions(
                List.of(
                    new OffsetCommitRequest.OffsetCommitRequestPartition()
                        .committedOffset(offset)));
    topic
        .cluster
        .connect(4)
        .ask(7, new OffsetCommitRequest().groupId("g").topics(List.of(position)));
    assertThat(committed()).isEqualTo(offset);
  }

  private long committed() {
    OffsetFetchResponse answer =
        topic.cluster.connect(4).ask(7, new OffsetFetchRequest().groupId("g").topics(null));
    return answer.topics().getFirst().partitions().getFirst().committedOffset();
  }

  /** Writes as soon as the partition allows it, as a producer that retries does. */
  private void assertContinuesAfterAcknowledged() {
    int end = topic.acknowledged.size();
    for (int tries = 0;
        topic.partition().leader() < 0 || topic.tryProduce() != ErrorCode.NONE;
        tries++) {
      assertThat(tries).isLessThan(600);
      topic.cluster.world().runFor(ReplicatedTopic.SECOND_NS / 10);
    }
    topic.acknowledged.add("value-%04d".formatted(end));
    assertThat(committed()).isEqualTo(end);
    topic.pass(6);
    for (int node : nodes) {
      assertThat(topic.read(node)).isEqualTo(topic.acknowledged);
    }
  }

  private List<Long> savedEnds() {
    return topic.cluster.bucket().content().entrySet().stream()
        .flatMap(
            it ->
                RestorePoint.Name.of(it.getKey(), 0)
                    .map(name -> RestorePoint.decode(name, it.getValue()))
                    .stream())
        .flatMap(it -> it.logs().entrySet().stream())
        .filter(it -> it.getKey().topic().equals("t"))
        .map(it -> it.getValue().endOffset())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "OF_STOPPED,1,backup",
    "OF_CRASHED,1,both",
    "OF_RUNNING_THEN_STOPPED,1,backup",
    "OF_RUNNING_THEN_CRASHED,1,backup",
    "OF_STOPPED,1,tiered",
    "OF_RUNNING_THEN_CRASHED,1,tiered",
    "OF_STOPPED,3,backup",
    "OF_CRASHED,3,tiered",
    "OF_RUNNING_THEN_STOPPED,3,both",
    "OF_RUNNING_THEN_CRASHED,3,backup"
  })
  void theLeaderDownloadsTheRestBeforeItServes(Copy copy, int replicas, String kind)
      throws IOException {
    revert(copy, replicas, kind);
    topic.cluster.bucket().calm();
    topic.start(nodes);
    assertContinuesAfterAcknowledged();
    assertThat(topic.cluster.bucket().content().keySet()).noneMatch(it -> it.endsWith(".diverged"));
    if (!kind.equals("tiered")) {
      assertThat(savedEnds()).isSorted().endsWith(21L);
    }
  }

  @Test
  void aKnownLossWaitsForTheBucketAcrossRestarts() throws IOException {
    revert(Copy.OF_STOPPED, 1, "backup");
    topic.start(1);
    topic.pass(5);
    topic.stop(1);
    topic.start(1);
    topic.pass(15);
    assertThat(topic.tryProduce()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    assertThat(topic.fetch(1, 15).errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
    topic.cluster.bucket().calm();
    assertContinuesAfterAcknowledged();
  }

  @Test
  void uncleanElectionsEndTheWaitAndNoGroupSkips() throws IOException {
    revert(Copy.OF_STOPPED, 1, "backup");
    topic.start(1);
    set("unclean.leader.election.enable", "true");
    topic.acknowledged.subList(10, 20).clear();
    assertContinuesAfterAcknowledged();
    // The bucket's longer log must not replace the record that was acknowledged since.
    topic.kill(1);
    topic.cluster.bucket().calm();
    topic.start(1);
    topic.pass(5);
    assertThat(topic.read(1)).isEqualTo(topic.acknowledged);
  }

  @Test
  void aSnapshotThatLooksLikeACrashIsCompletedWhenTheBucketReturns() throws IOException {
    revert(Copy.OF_RUNNING_THEN_CRASHED, 1, "backup");
    topic.start(1);
    assertThat(topic.read(1)).hasSize(10);
    topic.cluster.bucket().calm();
    topic.pass(5);
    assertContinuesAfterAcknowledged();
    assertThat(savedEnds()).isSorted();
  }

  @Test
  void aCleanRestartDoesNotForgetTheComparison() throws IOException {
    revert(Copy.OF_RUNNING_THEN_CRASHED, 1, "backup");
    topic.start(1);
    topic.pass(1);
    topic.stop(1);
    topic.start(1);
    assertThat(topic.read(1)).as("while the bucket is down").hasSize(10);
    topic.stop(1);
    topic.cluster.bucket().calm();
    topic.start(1);

    assertContinuesAfterAcknowledged();
    assertThat(savedEnds()).isSorted();
  }

  @Test
  void aCleanStopDuringTheComparisonDoesNotForgetIt() throws IOException {
    revert(Copy.OF_RUNNING_THEN_CRASHED, 1, "tiered");
    topic.cluster.bucket().calm();
    topic.cluster.bucket().delay(1_500_000_000L, 1_900_000_000L);
    topic.start(1);
    topic.stop(1);
    topic.cluster.bucket().delay(1_000_000, 2_000_000);
    topic.start(1);

    assertContinuesAfterAcknowledged();
  }

  @Test
  void aWholeClusterOnCopiesOfDifferentAgesServesThemAndSparesTheBucket() throws IOException {
    begin(1, "backup");
    topic.produce(10);
    topic.stop(1);
    Map<Integer, Map<Path, byte[]>> disks = new HashMap<>(Map.of(1, topic.backUp(1)));
    topic.start(1);
    topic.pass(4);
    for (int node : new int[] {SimulatedCluster.CONTROLLER, 2, 3, 4}) {
      disks.put(node, topic.backUp(node));
    }
    topic.produce(10);
    topic.pass(10);
    for (var disk : disks.entrySet()) {
      topic.cluster.kill(disk.getKey());
      topic.restore(disk.getKey(), disk.getValue());
    }

    topic.cluster.start(SimulatedCluster.CONTROLLER);
    topic.start(1, 2, 3, 4);
    topic.pass(20);

    assertThat(topic.read(1)).isEqualTo(topic.acknowledged.subList(0, 10));
    assertThat(savedEnds()).endsWith(20L);
  }

  @Test
  void writesBeforeTheBucketReturnsAreKeptAndGroupsAreResetToThem() throws IOException {
    revert(Copy.OF_RUNNING_THEN_CRASHED, 1, "backup");
    topic.start(1);
    topic.produce(1);
    topic.cluster.bucket().calm();
    topic.pass(5);
    assertThat(topic.read(1, committed())).containsExactly(topic.acknowledged.getLast());
  }
}
