package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests tiered storage in simulated time. Three records fill a segment. */
@Tag("slow")
class TieringTest {
  private TieredTopic tiered;
  private ReplicatedTopic topic;

  private void start(int records, String... settings) {
    tiered = new TieredTopic(settings).fill(records);
    topic = tiered.topic;
  }

  private void takeStoreDown() {
    tiered.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
  }

  @Test
  void everyReplicaServesWhatHasLeftItsDisk() {
    start(31);
    assertThat(IntStream.of(1, 2, 3).mapToObj(tiered::localStart)).containsOnly(21L);
    assertThat(Stream.of(-2, -4, -5, -6, -1, -3, 0).map(it -> tiered.offset(it)))
        .containsExactly(0L, 21L, 29L, 30L, 31L, 30L, 0L);
    long timeMs = RecordBatch.at(topic.fetch(1, 7).records().bytes().slice(), 0).maxTimestamp();
    assertThat(tiered.offset(timeMs)).isEqualTo(7);
    topic.assertHealed();
  }

  @Test
  void anIdlePartitionMakesNoRequest() {
    start(31);
    long before = tiered.bucket.requests();
    topic.pass(30);
    assertThat(tiered.bucket.requests()).isEqualTo(before);
  }

  @Test
  void anOutageDeletesNothingAndStopsOnlyRemoteReads() {
    start(31);
    takeStoreDown();
    topic.kill(3, 2, 1);
    topic.start(1, 2, 3);
    topic.pass(5);
    tiered.fill(30);
    assertThat(IntStream.of(1, 2, 3).mapToObj(tiered::localStart)).containsOnly(21L);
    assertThat(tiered.offset(-2)).isZero();
    assertThat(topic.read(1, 21)).hasSize(40);
    assertThat(topic.fetch(1, 0).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
    tiered.bucket.calm();
    topic.assertHealed();
    assertThat(tiered.localStart(2)).isGreaterThan(50);
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 25, 31})
  void deletedRecordsStayDeletedThoughTheBucketNeverHeardOfIt(int offset) {
    start(31);
    takeStoreDown();
    tiered.deleteRecords(offset);
    topic.kill(1);
    topic.pass(1); // the new leader may learn of its election last
    tiered.bucket.calm();
    tiered.fill(30).assertStartsAt(offset);
    assertThat(tiered.offset(-5)).isGreaterThan(55);
    assertThat(tiered.keys("00000.log")).isEmpty();
  }

  @Test
  void retentionCountsEachByteOnce() {
    start(31);
    tiered.set("retention.bytes=5000");
    tiered.assertStartsAt(12);
    assertThat(tiered.keys(".manifest")).hasSize(6);
    assertThat(tiered.keys("/catalog/")).hasSize(1);
  }

  @Test
  void uploadsGoOnAfterEverythingHasExpired() {
    start(31);
    tiered.set("retention.ms=1");
    tiered.assertStartsAt(31);
    assertThat(tiered.keys("/data/")).isEmpty();
    tiered.set("retention.ms=-1");
    tiered.fill(30).assertStartsAt(31);
    assertThat(tiered.localStart(2)).isGreaterThan(45);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void localRetentionByTimeEmptiesTheDisks(boolean isOfBroker) {
    start(10, "log.local.retention.ms=" + (isOfBroker ? 1 : -2));
    tiered.set(isOfBroker ? "retention.ms=-1" : "local.retention.ms=1");
    assertThat(IntStream.of(1, 2, 3).mapToObj(tiered::localStart)).containsOnly(10L);
    topic.kill(1, 2, 3);
    topic.start(3, 2, 1);
    topic.assertHealed();
  }

  @Test
  void pagedSegmentsAreReadAndExpire() {
    start(0);
    tiered.set("segment.index.bytes=12");
    tiered.bucket.delay(1_000, 2_000);
    tiered.fill(530).assertStartsAt(0);
    assertThat(tiered.keys(".page")).hasSize(2);
    tiered.deleteRecords(300);
    tiered.fill(1).assertStartsAt(300);
    assertThat(tiered.keys(".manifest")).hasSize(230);
  }

  @ParameterizedTest
  @CsvSource({"3.log, true", "3.log, false", "3.manifest, true"})
  void aLostObjectIsAnErrorAndNoGap(String name, boolean isRemoved) {
    start(31);
    tiered.keys("000" + name).forEach(isRemoved ? tiered.bucket::remove : tiered.bucket::corrupt);
    assertThat(topic.read(1)).hasSize(3);
    assertThat(topic.fetch(1, 3).errorCode()).isEqualTo(ErrorCode.CORRUPT_MESSAGE.code());
    assertThat(topic.read(1, 6)).hasSize(25);
  }

  @Test
  void aLostCatalogStopsDeletionsUntilAReplicasCopyIsPutBack() throws IOException {
    start(31);
    String key = tiered.keys("/catalog/").getFirst();
    topic.kill(3, 2, 1);
    tiered.bucket.remove(key);
    topic.start(1, 2, 3);
    topic.pass(5);
    tiered.fill(15).assertStartsAt(0);
    assertThat(tiered.localStart(1)).isEqualTo(21);
    tiered
        .bucket
        .connect()
        .put(
            key,
            ByteBuffer.wrap(
                topic.disk(1).content(ReplicatedTopic.FOLDER.resolve(LocalTier.CHECKPOINT_FILE))));
    topic.assertHealed();
    assertThat(tiered.localStart(1)).isGreaterThan(30);
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete", "flip 40", "flip -3"})
  void lostCheckpointsAreReadFromTheBucketAgain(String how) throws IOException {
    start(31);
    topic.stop(3, 2, 1);
    for (int node = 1; node <= 3; node++) {
      topic.damage(node, ReplicatedTopic.FOLDER.resolve(LocalTier.CHECKPOINT_FILE), how);
    }
    topic.start(1, 2, 3);
    topic.assertHealed();
  }

  @Test
  void anUncleanElectionCutsTheCatalog() {
    start(11);
    topic.kill(3);
    tiered.fill(30);
    topic.kill(2, 1);
    tiered.set("unclean.leader.election.enable=true");
    topic.start(3);
    tiered.cluster.await(() -> topic.partition().leader() == 3);
    topic.acknowledged.subList(11, 41).clear();
    topic.paddingBytes = 300;
    topic.pass(2);
    tiered.fill(20);
    topic.start(1, 2);
    topic.assertHealed();
    assertThat(tiered.keys(".diverged")).hasSize(1);
    assertThat(
            RecordBatch.at(topic.fetch(1, 11).records().bytes().slice(), 0).partitionLeaderEpoch())
        .isPositive();
  }

  @Test
  void retentionDoesNotCountWhatWasCutOff() {
    start(10);
    topic.kill(3);
    topic.paddingBytes = 5_000;
    tiered.fill(6);
    topic.kill(2, 1);
    tiered.set("unclean.leader.election.enable=true", "retention.bytes=5000");
    topic.start(3);
    tiered.cluster.await(() -> !tiered.keys(".diverged").isEmpty());
    topic.pass(3);
    assertThat(tiered.offset(-2)).isZero();
  }

  @Test
  void copyingCanBeStoppedAndTieringSwitchedOffAndOn() {
    start(31);
    tiered.set("remote.log.copy.disable=true", "local.retention.bytes=-2");
    tiered.fill(15).assertStartsAt(0);
    assertThat(tiered.offset(-5)).isEqualTo(29);
    tiered.set("remote.storage.enable=false", "remote.log.delete.on.disable=true");
    tiered.assertStartsAt(21);
    assertThat(tiered.keys("/data/")).isEmpty();
    tiered.set(
        "remote.storage.enable=true",
        "remote.log.copy.disable=false",
        "local.retention.bytes=2000");
    tiered.assertStartsAt(21);
    assertThat(tiered.localStart(3)).isEqualTo(36);
  }

  @Test
  void theCopyLagHoldsUploadsBack() {
    start(31, "log.remote.copy.lag.ms=-1", "log.remote.copy.lag.bytes=1500");
    assertThat(tiered.offset(-6)).isEqualTo(24);
    tiered.set("remote.copy.lag.bytes=1000");
    assertThat(tiered.offset(-6)).isEqualTo(27);
    tiered.set("remote.copy.lag.ms=1");
    assertThat(tiered.offset(-6)).isEqualTo(30);
  }

  @Test
  void uploadsAndReadsAreThrottled() {
    start(
        31,
        "remote.log.manager.copy.max.bytes.per.second=800",
        "remote.log.manager.fetch.max.bytes.per.second=100");
    assertThat(tiered.offset(-6)).isBetween(9L, 21L);
    assertThat(topic.read(1)).hasSize(3);
    topic.pass(10);
    assertThat(tiered.offset(-6)).isEqualTo(30);
    assertThat(topic.read(1, 3)).hasSize(3);
  }

  @Test
  void aFetchWaitsForASlowStoreButNotForItsMinimumSize() {
    start(31, "remote.fetch.max.wait.ms=50");
    tiered.bucket.delay(150_000_000, 150_000_000);
    var wanted =
        new FetchRequest.FetchTopic()
            .topic("t")
            .partitions(List.of(new FetchRequest.FetchPartition().partitionMaxBytes(1 << 20)));
    long startMs = tiered.cluster.world().wallMs();
    FetchResponse response =
        tiered
            .leader()
            .ask(11, new FetchRequest().minBytes(1 << 20).maxWaitMs(5_000).topics(List.of(wanted)));
    assertThat(response.responses().getFirst().partitions().getFirst().records().sizeBytes())
        .isPositive();
    assertThat(tiered.cluster.world().wallMs() - startMs).isLessThan(1_000);
  }

  @Test
  void requestsDoNotWaitForASlowStore() {
    start(31, "remote.fetch.max.wait.ms=50", "remote.list.offsets.request.timeout.ms=100");
    tiered.bucket.delay(150_000_000, 150_000_000);
    assertThat(topic.fetch(1, 0).records().sizeBytes()).isZero();
    assertThat(tiered.listOffset(0).errorCode()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT.code());
    topic.pass(1);
    assertThat(topic.fetch(1, 0).records().sizeBytes()).isPositive();
  }

  @Test
  void objectsThatHaveLostAllTheirCatalogsAreKept() throws IOException {
    start(31);
    topic.stop(3, 2, 1);
    tiered.keys("/catalog/").forEach(tiered.bucket::remove);
    for (int node = 1; node <= 3; node++) {
      topic.damage(node, ReplicatedTopic.FOLDER.resolve(LocalTier.CHECKPOINT_FILE), "delete");
    }
    List<String> objects = tiered.keys("/data/");
    topic.start(1, 2, 3);
    topic.pass(5);
    tiered.fill(6);
    assertThat(tiered.keys("/data/")).isEqualTo(objects);
    assertThat(topic.fetch(1, 0).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "3, 7", "8, 13", "14, 40", "41, 41"})
  void theLargestTimestampIsNotOfADeletedRecord(int start, long expected) {
    start(0, "log.local.retention.bytes=300");
    Map<Integer, Integer> late = Map.of(0, 900, 2, 800, 7, 700, 13, 700, 40, 600, 41, 500);
    Topics client = new Topics(tiered.leader());
    for (int offset = 0; offset < 43; offset++) {
      client.produce(
          "t",
          0,
          new RecordBatchBuilder().add(late.getOrDefault(offset, offset), null, null).build());
    }
    topic.pass(6);
    assertThat(tiered.localStart(1)).isBetween(15L, 40L);
    tiered.deleteRecords(start);
    assertThat(tiered.offset(-3)).isEqualTo(expected);
  }

  @Test
  void theLastTieredOffsetOutlivesItsSegment() {
    start(0);
    assertThat(tiered.listOffset(-2).leaderEpoch()).isZero();
    assertThat(tiered.offset(-6)).isEqualTo(-1);
    assertThat(tiered.fill(1).offset(-6)).isZero();
    tiered.fill(31).deleteRecords(31);
    topic.pass(3);
    assertThat(tiered.keys("/data/")).isEmpty();
    assertThat(Stream.of(-5, -6).map(it -> tiered.offset(it))).containsExactly(29L, 31L);
  }
}
