package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.simulated.FaultPlan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tiering is switched off after replicas have skipped all 32 records of the log. */
@Tag("slow")
class TieringEndTest {
  private static final String[] OFF = {
    "remote.storage.enable=false", "remote.log.delete.on.disable=true"
  };

  private final TieredTopic tiered = new TieredTopic("log.local.retention.bytes=-2").fill(32);
  private final ReplicatedTopic topic = tiered.topic;

  private void replaceDisks(int... nodes) {
    for (int node : nodes) {
      topic.kill(node);
      tiered.cluster.wipe(node);
      topic.start(node);
      tiered.cluster.await(() -> topic.partition().isr().contains(node));
    }
  }

  private void switchTieringOff() {
    tiered.set(OFF);
  }

  private void reassign(Integer... replicas) {
    var moved =
        new ReassignableTopic()
            .name("t")
            .partitions(List.of(new ReassignablePartition().replicas(List.of(replicas))));
    AlterPartitionReassignmentsResponse response =
        tiered
            .cluster
            .connect(4)
            .ask(1, new AlterPartitionReassignmentsRequest().topics(List.of(moved)));
    assertThat(response.responses().getFirst().partitions().getFirst().errorCode()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"remote.copy.lag.ms=0", "remote.copy.lag.ms=-1"})
  void aReplicaThatWasDownWhileTieringWasOffDeletesNoRecordsWhenItLeads(String copyLag) {
    replaceDisks(3);
    topic.kill(3);
    switchTieringOff();
    tiered.set("remote.storage.enable=true", copyLag);
    topic.start(3);
    topic.pass(10);
    reassign(3, 1, 2);
    tiered.cluster.await(() -> topic.partition().leader() == 3);
    topic.pass(40);
    tiered.assertStartsAt(0);
  }

  @Test
  void aMoveToAReplicaThatWasDownWhenTieringEndedLosesNothing() {
    replaceDisks(3);
    topic.kill(3);
    switchTieringOff();
    reassign(3);
    tiered.bucket.delay(100_000_000, 100_000_000);
    topic.start(3);
    topic.pass(40);
    assertThat(topic.partition().replicas()).containsExactly(3);
    tiered.assertStartsAt(0);
  }

  @Test
  void aNewReplicaGetsInSyncWhileItsLeaderWaitsForAnObject() {
    replaceDisks(1, 2, 3);
    tiered.bucket.remove(tiered.keys(".log").getFirst());
    switchTieringOff();
    topic.produce(2);
    reassign(1, 2, 4);
    topic.pass(60);
    assertThat(topic.partition().isr()).contains(4);
  }

  @Test
  void aNewReplicaGetsInSyncAfterTheConfirmationToDeleteIsWithdrawn() {
    replaceDisks(1, 2, 3);
    tiered.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
    switchTieringOff();
    tiered.set("remote.log.delete.on.disable=false");
    tiered.bucket.calm();
    reassign(1, 2, 4);
    topic.pass(60);
    assertThat(topic.partition().isr()).contains(4);
  }

  @Test
  void aLostCheckpointDoesNotCostTheSkippedRecords() throws IOException {
    replaceDisks(3);
    topic.produce(2);
    topic.stop(3);
    topic.damage(3, ReplicatedTopic.FOLDER.resolve(LocalTier.CHECKPOINT_FILE), "delete");
    topic.start(3);
    reassign(3, 1, 2);
    tiered.cluster.await(() -> topic.partition().leader() == 3);
    topic.pass(10);
    tiered.assertStartsAt(0);
    switchTieringOff();
    topic.pass(40);
    tiered.assertStartsAt(0);
  }

  /** The last case is an intact checkpoint that does not say where the replica began. */
  @ParameterizedTest
  @CsvSource({
    "delete, true",
    "delete, false",
    "flip 40, true",
    "flip -3, false",
    "forget, true",
    "forget, false"
  })
  void noCheckpointDecidesWhichRecordsAreDeleted(String damage, boolean isRunning)
      throws IOException {
    replaceDisks(1, 2, 3);
    topic.produce(2);
    if (!isRunning) {
      topic.stop(1, 2, 3);
    }
    for (int node = 1; node <= 3; node++) {
      damageCheckpoint(node, damage);
    }
    switchTieringOff();
    if (!isRunning) {
      topic.start(1, 2, 3);
    }
    topic.pass(40);
    tiered.assertStartsAt(0);
    assertThat(IntStream.of(1, 2, 3).mapToObj(tiered::localStart)).containsOnly(0L);
    assertThat(tiered.keys("/data/")).isEmpty();
  }

  private void damageCheckpoint(int node, String how) throws IOException {
    Path file = ReplicatedTopic.FOLDER.resolve(LocalTier.CHECKPOINT_FILE);
    if (!how.equals("forget")) {
      topic.damage(node, file, how);
      return;
    }
    ByteBuffer stored = ByteBuffer.wrap(topic.disk(node).content(file));
    Catalog catalog = Catalog.decode("checkpoint", stored);
    topic
        .disk(node)
        .replace(
            file,
            Frame.join(List.of(catalog.encode(), Frame.write(16, it -> it.putLong(0).putLong(0)))));
  }

  @Test
  void recordsThatWereSkippedBeforeUploadsWereStoppedAreDownloaded() {
    replaceDisks(1, 2, 3);
    tiered.set("remote.log.copy.disable=true");
    switchTieringOff();
    topic.pass(40);
    tiered.assertStartsAt(0);
    assertThat(tiered.keys("/data/")).isEmpty();
  }

  @Test
  void recordsThatAreOnlyInTheJournalSurviveADownloadThatCannotCloseTheLog() {
    replaceDisks(1, 2, 3);
    reassign(1);
    topic.pass(10);
    topic.produce(2);
    AtomicBoolean isDue = new AtomicBoolean(true);
    Path active = ReplicatedTopic.FOLDER.resolve("00000000000000000032.log");
    topic
        .disk(1)
        .setFaults(
            it ->
                it.kind() == FaultPlan.Kind.WRITE
                        && it.path().equals(active)
                        && isDue.getAndSet(false)
                    ? FaultPlan.Fault.FAIL
                    : FaultPlan.Fault.NONE);
    switchTieringOff();
    topic.pass(60);
    assertThat(isDue).isFalse();
    tiered.assertStartsAt(0);
  }

  @Test
  void aLongerLocalRetentionBringsOffloadedRecordsBack() {
    tiered.set("local.retention.bytes=2000");
    assertThat(tiered.localStart(1)).isPositive();
    tiered.set("local.retention.bytes=-1", OFF[0], OFF[1]);
    topic.pass(40);
    assertThat(IntStream.of(1, 2, 3).mapToObj(tiered::localStart)).containsOnly(0L);
    tiered.assertStartsAt(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"local.retention.bytes=2000", "local.retention.ms=1"})
  void replicasThatHoldTheirLocalRetentionNeedNoBucketToEndTieringOrToRestart(String limit) {
    tiered.set(limit);
    int start = (int) tiered.localStart(1);
    tiered.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
    switchTieringOff();
    tiered.assertStartsAt(start);
    topic.stop(1, 2, 3);
    topic.start(1, 2, 3);
    topic.pass(5);
    tiered.assertStartsAt(start);
  }

  /** The leader's local log starts within a segment that another leader has uploaded. */
  @Test
  void aCopyStartsWhereTheLeadersLocalLogDoes() {
    replaceDisks(3);
    tiered.fill(20);
    tiered.setForCluster("follower.fetch.last.tiered.offset.enable=false");
    reassign(3, 1, 2);
    tiered.cluster.await(() -> topic.partition().leader() == 3);
    tiered.set("local.retention.bytes=3000");
    reassign(3, 1, 4);
    topic.pass(10);
    assertThat(tiered.localStart(3)).isNotEqualTo(tiered.localStart(1));
    assertThat(tiered.localStart(4)).isEqualTo(tiered.localStart(3));
    tiered.assertStartsAt(0);
  }

  @Test
  void aMoveWaitsWhileTheLeavingReplicaHasTheOnlyGoodCopy() {
    replaceDisks(1, 2);
    reassign(1, 2, 3);
    tiered.cluster.await(() -> topic.partition().leader() == 1);
    String key = tiered.keys(".log").get(3);
    ByteBuffer intact = tiered.bucket.content().get(key);
    tiered.bucket.corrupt(key);
    topic.produce(40);
    try (Warnings warnings = new Warnings()) {
      reassign(1, 2, 4);
      topic.pass(30);
      assertThat(warnings.with("broker 3 would delete the last copy of offsets 0 to")).isNotEmpty();
    }
    assertThat(topic.partition().replicas()).contains(3);
    tiered.cluster.await(tiered.bucket.connect().put(key, intact).toCompletableFuture());
    topic.pass(70);
    assertThat(topic.partition().replicas()).containsExactly(1, 2, 4);
    tiered.assertStartsAt(0);
  }

  @Test
  void followersStayInSyncIfAnObjectIsLost() {
    tiered.set("min.insync.replicas=2");
    replaceDisks(2, 3);
    tiered.bucket.remove(tiered.keys(".log").getFirst());
    int[] least = {3};
    topic
        .broker(4)
        .follow(
            it ->
                least[0] =
                    Math.min(least[0], it.topics().find("t").partitions().getFirst().isr().size()));
    switchTieringOff();
    topic.assertHealed();
    assertThat(least[0]).isGreaterThanOrEqualTo(2);
  }

  @Test
  @Tag("long")
  void aSilentBrokerDelaysOnlyTheDeletionsThatWaitForIt() {
    List<String> names = IntStream.range(0, 75).mapToObj(it -> "u" + it).toList();
    for (String name : names) {
      topic.create(
          name,
          Map.of(
              "remote.storage.enable",
              "true",
              "index.interval.bytes",
              "0",
              "segment.index.bytes",
              "36"));
      fill(name, 8, 1_000);
    }
    IntStream.of(1, 2, 4).forEach(it -> tiered.cluster.link(it, 3).cut());
    topic.pass(20);
    names.forEach(it -> tiered.setFor(it, OFF));

    int uploaded = tiered.keys(".log").size();
    tiered.fill(16);
    assertThat(tiered.keys(".log")).hasSizeGreaterThanOrEqualTo(uploaded + 3);

    long waiting = bytesOfOtherTopics();
    IntStream.of(1, 2, 4).forEach(it -> tiered.cluster.link(it, 3).heal());
    topic.pass(60);
    assertThat(waiting).isPositive();
    assertThat(bytesOfOtherTopics()).isZero();
  }

  private long bytesOfOtherTopics() {
    return tiered.bucket.content().entrySet().stream()
        .filter(it -> it.getKey().matches("topics/u.*\\.log"))
        .mapToLong(it -> it.getValue().remaining())
        .sum();
  }

  private void createAndFill(String name, int batches, int valueBytes) {
    topic.create(name, Map.of("remote.storage.enable", "true"));
    fill(name, batches, valueBytes);
  }

  private void fill(String name, int batches, int valueBytes) {
    for (int i = 0; i < batches; i++) {
      var response =
          new Topics(tiered.cluster.connect(1)).produce(name, 0, Topics.batch(valueBytes));
      assertThat(Topics.error(response)).isEqualTo(ErrorCode.NONE);
    }
  }

  /** With this heap, a broker downloads one log at a time. */
  @Test
  void aCorruptReplicaDoesNotBlockTheDownloadsOfOtherPartitions() throws IOException {
    createAndFill("u", 5, 900_000);
    tiered.cluster.world().useBudget(new ResourceBudget(512 << 20, 1 << 30, 65_536, 1));
    replaceDisks(1, 2, 3);
    tiered.fill(9);
    reassign(1);
    topic.pass(5);
    topic.damage(1, new SegmentPaths(ReplicatedTopic.FOLDER, 32).log(), "flip 100");
    topic.stop(1);
    topic.start(1);
    topic.pass(5);
    assertThat(topic.read(1, 32)).isEmpty();
    switchTieringOff();
    tiered.setFor("u", OFF);
    topic.pass(120);
    assertThat(topic.disk(1).fileSizes().keySet())
        .filteredOn(it -> it.startsWith(SimulatedBroker.LOG_DIR.resolve("u-0")))
        .noneMatch(it -> it.endsWith(LocalTier.CHECKPOINT_FILE));
  }

  @Test
  void concurrentDownloadsLeaveSpaceToProducers() {
    List<String> names = List.of("u", "v", "w");
    names.forEach(it -> createAndFill(it, 20, 900_000));
    topic.set("log.disk.reserve.bytes", "0");
    replaceDisks(1, 2, 3);
    topic.pass(30);
    var disk = topic.disk(1);
    long capacity = disk.usedBytes() + 45_000_000;
    disk.setCapacity(capacity);
    topic.pass(5);
    tiered.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
    names.forEach(it -> tiered.setFor(it, OFF));
    tiered.bucket.calm();
    topic.pass(120);
    assertThat(capacity - disk.usedBytes()).isGreaterThan(18_000_000);
  }
}
