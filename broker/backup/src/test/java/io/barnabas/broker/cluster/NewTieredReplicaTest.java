package io.barnabas.broker.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.simulated.FaultPlan;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Broker 3 gets a new disk. The log has 32 records in small segments. */
@Tag("slow")
class NewTieredReplicaTest {
  private static final String KEEPS_ALL = "log.local.retention.bytes=-2";

  private TieredTopic tiered;
  private ReplicatedTopic topic;
  private ByteBuffer firstBatch;

  private void start(String... settings) {
    tiered = new TieredTopic(settings).fill(0);
    topic = tiered.topic;
    firstBatch =
        new RecordBatchBuilder()
            .producer(7, (short) 0, 0)
            .add(tiered.cluster.world().wallMs(), null, UTF_8.encode("first"))
            .build();
    new Topics(tiered.leader()).produce("t", 0, firstBatch.duplicate());
    topic.acknowledged.add("first");
    tiered.fill(31).set("local.retention.bytes=-1");
  }

  private void replaceDisk(int node) {
    topic.kill(node);
    tiered.cluster.wipe(node);
    topic.start(node);
    for (int second = 0; second < 60 && !topic.partition().isr().contains(node); second++) {
      topic.pass(1);
    }
    assertThat(topic.partition().isr()).contains(node);
  }

  private void assertLeadsAloneAndKnowsTheProducer(int startOffset) {
    tiered.bucket.calm();
    topic.produce(1);
    topic.kill(1, 2);
    topic.pass(5);
    assertThat(new Topics(tiered.leader()).produce("t", 0, firstBatch).baseOffset()).isZero();
    tiered.assertStartsAt(startOffset);
  }

  @ParameterizedTest
  @ValueSource(strings = {KEEPS_ALL, "log.local.retention.bytes=2000", "log.remote.copy.lag.ms=-1"})
  void theReplicaStartsAfterTheUploadedActiveSegment(String setting) {
    start(setting);
    replaceDisk(3);
    assertThat(tiered.localStart(3)).isEqualTo(32);
    assertLeadsAloneAndKnowsTheProducer(0);
  }

  @Test
  void theSettingTurnsThatOff() {
    start("follower.fetch.last.tiered.offset.enable=false");
    replaceDisk(3);
    assertThat(tiered.localStart(3)).isEqualTo(tiered.localStart(1)).isPositive();
    assertThat(tiered.offset(-5)).isLessThan(31);
    assertLeadsAloneAndKnowsTheProducer(0);
  }

  @Test
  void deletedRecordsStayDeleted() {
    start(KEEPS_ALL);
    tiered.deleteRecords(7);
    replaceDisk(3);
    assertThat(tiered.localStart(3)).isEqualTo(32);
    assertLeadsAloneAndKnowsTheProducer(7);
  }

  @ParameterizedTest
  @CsvSource({"-2, true", "2000, true", "-2, false", "2000, false"})
  void withoutTheBucketTheLocalLogIsCopied(int localBytes, boolean isSilent) {
    start("log.local.retention.bytes=" + localBytes);
    if (isSilent) {
      tiered.bucket.delay(100_000_000_000L, 100_000_000_000L);
    } else {
      tiered.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
    }
    replaceDisk(3);
    assertThat(tiered.localStart(3)).isEqualTo(tiered.localStart(1));
    tiered.bucket.delay(1_000_000, 1_000_000);
    assertLeadsAloneAndKnowsTheProducer(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {".log", ".manifest"})
  void recordsThatTheBucketHasLostAreCopied(String object) {
    start(KEEPS_ALL);
    tiered.bucket.remove(tiered.keys(object).get(3));
    replaceDisk(3);
    assertThat(tiered.localStart(3)).isZero();
    assertLeadsAloneAndKnowsTheProducer(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 40, 100})
  void recordsOfACorruptObjectAreCopiedToEachNewReplica(int percentile) {
    start(KEEPS_ALL);
    List<String> objects = tiered.keys(".log");
    tiered.bucket.corrupt(objects.get((objects.size() - 1) * percentile / 100));
    for (int node = 1; node <= 3; node++) {
      replaceDisk(node);
    }
    assertThat(localStarts()).containsOnly(0L);
    tiered.assertStartsAt(0);
  }

  @Test
  void aBucketThatIsTooSlowToVerifyIsNotAwaited() {
    start(KEEPS_ALL);
    tiered.set("remote.copy.lag.ms=1");
    topic.produce(100);
    topic.pass(10);
    tiered.bucket.delay(1_000_000_000, 1_000_000_000);
    try (Warnings warnings = new Warnings()) {
      replaceDisk(3);
      assertThat(warnings.with("too slow to verify")).hasSize(1);
    }
    assertThat(tiered.localStart(3)).isZero();
  }

  @Test
  void aThrottledUploadIsNotAwaited() {
    start(KEEPS_ALL, "remote.log.manager.copy.max.bytes.per.second=100");
    replaceDisk(3);
    assertThat(tiered.localStart(3)).isBetween(3L, 18L);
    assertLeadsAloneAndKnowsTheProducer(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void switchingTieringOffFetchesTheSkippedRecordsFromAPeer(boolean leads) {
    start(KEEPS_ALL);
    replaceDisk(3);
    topic.produce(2);
    if (leads) {
      topic.stop(1, 2);
      topic.start(1, 2);
      topic.assertHealed();
      assertThat(topic.partition().leader()).isEqualTo(3);
    }
    tiered.set("remote.storage.enable=false", "remote.log.delete.on.disable=true");
    topic.assertHealed();
    assertThat(tiered.keys("/data/")).isEmpty();
    assertLeadsAloneAndKnowsTheProducer(0);
  }

  private void replaceAllDisks() {
    for (int node = 1; node <= 3; node++) {
      replaceDisk(node);
    }
    assertThat(localStarts()).containsOnly(32L);
  }

  private List<Long> localStarts() {
    return IntStream.rangeClosed(1, 3).mapToObj(tiered::localStart).toList();
  }

  private void switchTieringOff() {
    tiered.set("remote.storage.enable=false", "remote.log.delete.on.disable=true");
  }

  private void assertEndsTieringAt(int startOffset) {
    topic.pass(40);
    topic.produce(2);
    topic.pass(2);
    assertThat(topic.partition().isr()).hasSize(3);
    assertThat(tiered.keys("/data/")).isEmpty();
    tiered.assertStartsAt(startOffset);
    for (int node = 1; node <= 3; node++) {
      assertThat(topic.read(node, startOffset))
          .isEqualTo(topic.acknowledged.subList(startOffset, topic.acknowledged.size()));
      assertThat(topic.disk(node).fileSizes().keySet())
          .noneMatch(it -> it.toString().matches(".*(remote-log-checkpoint|-delete/.*)"));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 7})
  void switchingTieringOffDownloadsWhatAllReplicasHaveSkipped(int startOffset) {
    start(KEEPS_ALL);
    if (startOffset > 0) {
      tiered.deleteRecords(startOffset);
    }
    replaceAllDisks();
    int leaderEpoch = topic.partition().leaderEpoch();
    switchTieringOff();
    assertEndsTieringAt(startOffset);
    assertThat(topic.partition().leaderEpoch()).isEqualTo(leaderEpoch);
    assertThat(tiered.offset(0)).isEqualTo(startOffset);
    topic.kill(3);
    topic.start(3);
    topic.pass(5);
    assertLeadsAloneAndKnowsTheProducer(startOffset);
  }

  @Test
  void switchingTieringOffDownloadsOnlyTheLocalRetention() {
    start();
    replaceAllDisks();
    tiered.set("local.retention.bytes=2000");
    switchTieringOff();
    int startOffset = (int) tiered.localStart(topic.partition().leader());
    assertThat(startOffset).isBetween(20, 25);
    assertEndsTieringAt(startOffset);
  }

  @Test
  void switchingTieringOffWaitsForAnUnavailableBucket() {
    start(KEEPS_ALL);
    replaceAllDisks();
    tiered.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
    switchTieringOff();
    topic.pass(60);
    topic.produce(2);
    tiered.bucket.calm();
    assertEndsTieringAt(0);
  }

  @Test
  void switchingTieringOffLeavesAPartitionWritableIfTheBucketIsLost() {
    start(KEEPS_ALL);
    replaceAllDisks();
    tiered.keys("").forEach(tiered.bucket::remove);
    switchTieringOff();
    topic.pass(40);
    topic.produce(2);
    assertThat(topic.partition().isr()).hasSize(3);
    assertThat(tiered.offset(-2)).as("the bucket may only be incomplete").isZero();
    tiered.deleteRecords(32);
    assertEndsTieringAt(32);
  }

  @Test
  void aBucketThatIsStillBeingCopiedDoesNotCostTheSkippedRecords() {
    start(KEEPS_ALL);
    replaceAllDisks();
    Map<String, ByteBuffer> all = tiered.bucket.content();
    tiered.keys("").forEach(tiered.bucket::remove);
    switchTieringOff();
    topic.pass(40);
    restartWith(all);
    assertEndsTieringAt(0);
  }

  /** The brokers restart with an empty bucket, or with another cluster's. */
  @ParameterizedTest
  @CsvSource({"false, not the bucket that the cluster has claimed", "true, to another cluster"})
  void aWrongBucketDoesNotCostTheSkippedRecords(boolean isForeign, String cause) {
    start(KEEPS_ALL);
    replaceAllDisks();
    Map<String, ByteBuffer> own = tiered.bucket.content();
    restartWith(isForeign ? Map.of("owner/1", UTF_8.encode("owner cluster\n")) : Map.of());
    try (Warnings warnings = new Warnings()) {
      switchTieringOff();
      topic.pass(30);
      assertThat(tiered.offset(-2)).isZero();
      assertThat(warnings.with("can't end tiering yet")).anyMatch(it -> it.contains(cause));
    }
    topic.produce(2);
    restartWith(own);
    assertEndsTieringAt(0);
  }

  private void restartWith(Map<String, ByteBuffer> objects) {
    topic.stop(1, 2, 3);
    tiered.bucket.content().keySet().forEach(tiered.bucket::remove);
    try (ObjectStore store = tiered.bucket.connect()) {
      objects.forEach((key, it) -> tiered.cluster.await(store.put(key, it).toCompletableFuture()));
    }
    topic.start(1, 2, 3);
    tiered.cluster.await(() -> topic.partition().isr().size() == 3);
  }

  @Test
  void oneLostObjectDoesNotCostTheOtherSkippedRecords() {
    start(KEEPS_ALL);
    replaceAllDisks();
    tiered.bucket.remove(tiered.keys(".log").getFirst());
    try (Warnings warnings = new Warnings()) {
      switchTieringOff();
      topic.pass(30);
      assertThat(warnings.with("can't end tiering yet"))
          .anyMatch(it -> it.contains("put the object back"));
    }
    assertThat(tiered.offset(-2)).isZero();
    tiered.deleteRecords(7);
    assertEndsTieringAt(7);
  }

  @Test
  void aFollowerTakesALostObjectsRecordsFromAnOlderLeader() {
    start(KEEPS_ALL);
    replaceDisk(3);
    tiered.bucket.remove(tiered.keys(".log").getFirst());
    switchTieringOff();
    assertEndsTieringAt(0);
  }

  @Test
  void followersStayInSyncWhileAnOlderLeaderWaitsForTheirDownloads() {
    start(KEEPS_ALL);
    replaceDisk(2);
    replaceDisk(3);
    int partitionEpoch = topic.partition().partitionEpoch();
    tiered.bucket.delay(500_000_000, 500_000_000);
    switchTieringOff();
    assertEndsTieringAt(0);
    assertThat(topic.partition().partitionEpoch()).isEqualTo(partitionEpoch);
  }

  @Test
  void aDownloadWaitsForDiskSpace() {
    start(KEEPS_ALL, "log.disk.reserve.bytes=0");
    topic.paddingBytes = 900_000;
    tiered.fill(20);
    for (int node = 1; node <= 3; node++) {
      replaceDisk(node);
    }
    var disk = topic.disk(topic.partition().leader());
    disk.setCapacity(disk.usedBytes() + 25_000_000);
    topic.pass(5);
    topic.paddingBytes = 0;
    try (Warnings warnings = new Warnings()) {
      switchTieringOff();
      assertThat(warnings.with("can't end tiering yet"))
          .anyMatch(it -> it.contains("free some space"));
    }
    topic.produce(1);
    disk.setCapacity(disk.usedBytes() + 1_000_000_000);
    assertEndsTieringAt(0);
  }

  /** All records but the first have one key. */
  @Test
  void compactionWaitsForTheDownload() {
    start(KEEPS_ALL, "log.cleaner.backoff.ms=500");
    replaceAllDisks();
    tiered.fill(20);
    tiered.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
    tiered.set(
        "remote.storage.enable=false",
        "remote.log.delete.on.disable=true",
        "cleanup.policy=compact");
    topic.pass(30);
    assertThat(topic.read(topic.partition().leader(), 32)).hasSize(20);
    tiered.bucket.calm();
    topic.pass(60);
    assertThat(topic.read(topic.partition().leader()))
        .hasSizeBetween(1, 6)
        .doesNotContain("value-0031");
  }

  /** The leader's disk fails from a given rename on, and then loses power. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
  void aPowerCutWhileSegmentsAreAddedLosesNothing(int moves) {
    start(KEEPS_ALL);
    replaceAllDisks();
    int leader = topic.partition().leader();
    var seen = new AtomicInteger();
    topic
        .disk(leader)
        .setFaults(
            it ->
                it.kind() == FaultPlan.Kind.MOVE && seen.incrementAndGet() >= moves
                    ? FaultPlan.Fault.FAIL
                    : FaultPlan.Fault.NONE);
    switchTieringOff();
    assertThat(seen).hasValueGreaterThanOrEqualTo(moves);
    topic.kill(leader);
    topic.disk(leader).setFaults(FaultPlan.NONE);
    topic.start(leader);
    assertEndsTieringAt(0);
  }

  @Test
  void aSlowBucketIsAwaitedIfTheLeaderHasOffloaded() {
    start("follower.fetch.last.tiered.offset.enable=false");
    tiered.bucket.delay(8_000_000_000L, 8_000_000_000L);
    replaceDisk(3);
    assertThat(tiered.localStart(3)).isPositive();
    tiered.bucket.delay(1_000_000, 1_000_000);
    assertLeadsAloneAndKnowsTheProducer(0);
  }

  @Test
  void aTopicThatNoLongerUploadsIsCopied() {
    start(KEEPS_ALL);
    tiered.set("remote.log.copy.disable=true", "local.retention.bytes=-2");
    replaceDisk(3);
    assertThat(tiered.localStart(3)).isZero();
  }

  @Test
  void aReplicaThatIsOnlyBehindKeepsItsRecords() {
    start(KEEPS_ALL);
    topic.kill(3);
    tiered.fill(20);
    topic.start(3);
    topic.assertHealed();
    assertThat(tiered.localStart(3)).isZero();
  }

  @Test
  void theBalancerCountsTheSizeThatMovedReplicasWillGrowTo() {
    start(KEEPS_ALL);
    List<String> names = IntStream.range(0, 20).mapToObj(it -> "single-" + it).toList();
    for (int i = 0; i < names.size(); i++) {
      createAndFill(names.get(i), 1 + i % 4);
    }
    tiered.setForCluster(
        "balancer.enable=true", "balancer.max.concurrent.moves=1", "balancer.interval.ms=200");
    topic.start(5);
    topic.pass(20);
    assertThat(names)
        .filteredOn(
            it ->
                topic.disk(5).fileSizes().keySet().stream()
                    .anyMatch(file -> file.toString().contains("/" + it + "-0/")))
        .hasSizeBetween(3, 5);
  }

  private void createAndFill(String name, int broker) {
    var created =
        new CreatableTopic()
            .name(name)
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(List.of(new CreatableReplicaAssignment().brokerIds(List.of(broker))))
            .configs(
                List.of(new CreatableTopicConfig().name("remote.storage.enable").value("true")));
    tiered.cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(created)));
    topic.pass(1);
    Topics client = new Topics(tiered.cluster.connect(broker));
    for (int i = 0; i < 3; i++) {
      client.produce(
          name,
          0,
          new RecordBatchBuilder()
              .add(tiered.cluster.world().wallMs(), null, ByteBuffer.allocate(1_000_000))
              .build());
    }
  }
}
