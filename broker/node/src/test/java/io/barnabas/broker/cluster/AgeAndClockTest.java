package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.replication.LogBound;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that neither a producer's clock nor the broker's deletes anything alone. Time is simulated.
 */
class AgeAndClockTest {
  private static final long MINUTE_MS = 60_000;
  private static final long HOUR_MS = 60 * MINUTE_MS;
  private static final long DAY_MS = 24 * HOUR_MS;

  private final SimulatedBroker broker =
      new SimulatedBroker(1).set("offsets.topic.num.partitions", "1");

  private void start(long retentionMs) {
    broker.start();
    new Topics(broker.connect()).create("t", 1, Map.of("retention.ms", "" + retentionMs));
  }

  private void produce(long timestampMs) {
    ByteBuffer batch =
        new RecordBatchBuilder().add(timestampMs, null, ByteBuffer.allocate(1)).build();
    assertThat(Topics.error(new Topics(broker.connect()).produce("t", 0, batch)))
        .isEqualTo(ErrorCode.NONE);
  }

  private long nowMs() {
    return broker.wallMs();
  }

  private long logStart() {
    var request = LogBound.EARLIEST.request(List.of(new TopicPartition("t", 0)), _ -> -1);
    ListOffsetsResponse response = broker.connect().ask(5, request);
    return response.topics().getFirst().partitions().getFirst().offset();
  }

  private ErrorCode commit(String group) {
    broker.connect().ask(3, new FindCoordinatorRequest().key(group));
    var topic =
        new OffsetCommitRequestTopic()
            .name("t")
            .partitions(List.of(new OffsetCommitRequestPartition().committedOffset(0)));
    OffsetCommitResponse response =
        broker.connect().ask(7, new OffsetCommitRequest().groupId(group).topics(List.of(topic)));
    return ErrorCode.forCode(response.topics().getFirst().partitions().getFirst().errorCode());
  }

  private long committed() {
    var topic = new OffsetFetchRequestTopic().name("t").partitionIndexes(List.of(0));
    OffsetFetchResponse response =
        broker.connect().ask(5, new OffsetFetchRequest().groupId("g").topics(List.of(topic)));
    return response.topics().getFirst().partitions().getFirst().committedOffset();
  }

  @ParameterizedTest
  @CsvSource({"1000, false", "1000, true", "2, true"})
  void recordsWithOldTimestampsGetTheirRetentionFromTheirArrival(int divisor, boolean crashes) {
    start(HOUR_MS);
    produce(nowMs() / divisor);
    if (crashes) {
      broker.crash();
      broker.start();
    }

    broker.runForMs(55 * MINUTE_MS);
    assertThat(logStart()).isZero();
    broker.runForMs(20 * MINUTE_MS);
    assertThat(logStart()).isOne();
  }

  @Test
  void aReplicaThatCopiedLateRecordsKeepsThemAsLeader() {
    ReplicatedTopic topic =
        new ReplicatedTopic(Map.of(), Map.of("log.retention.check.interval.ms", "1000"));
    topic.stop(3);
    topic.produce(3); // stamped in 1970
    topic.start(3);
    topic.assertHealed();
    topic.stop(1, 2);

    topic.setRetentionMs(HOUR_MS);
    topic.pass(40);

    assertThat(topic.read(3)).isEqualTo(topic.acknowledged);
  }

  @ParameterizedTest
  @ValueSource(longs = {30 * DAY_MS, 3 * HOUR_MS, -30 * DAY_MS})
  void aLeapOfTheClockAndItsCorrectionDeleteNothing(long leapMs) {
    broker.set("offsets.retention.minutes", "60");
    start(HOUR_MS);
    produce(nowMs());
    assertThat(commitWhenLoaded()).isEqualTo(ErrorCode.NONE);

    broker.jumpClock(leapMs);
    produce(nowMs());
    commit("g");
    broker.runForMs(11 * MINUTE_MS);
    broker.jumpClock(-leapMs);
    broker.runForMs(11 * MINUTE_MS);

    assertThat(logStart()).isZero();
    assertThat(committed()).isZero();
  }

  @Test
  void aNewBrokerWhoseClockIsAheadKeepsWhatItCopies() {
    SimulatedCluster cluster = new SimulatedCluster(3).withShards(1);
    cluster.start(1);
    var topic = new CreatableTopic().name("t").numPartitions(1).replicationFactor((short) -1);
    cluster.connect(1).ask(7, new CreateTopicsRequest().topics(List.of(topic)));
    cluster.world().runFor(ReplicatedTopic.SECOND_NS);
    ByteBuffer batch =
        new RecordBatchBuilder()
            .add(cluster.world().wallMs(), null, ByteBuffer.allocate(1))
            .build();
    assertThat(Topics.error(new Topics(cluster.connect(1)).produce("t", 0, batch)))
        .isEqualTo(ErrorCode.NONE);

    var started = cluster.begin(2, Map.of("log.retention.check.interval.ms", "1000"));
    cluster.process(2).startWithWrongClock(30 * DAY_MS);
    cluster.await(started);
    cluster.world().runFor(60 * ReplicatedTopic.SECOND_NS);
    cluster.stop(1);

    var request = LogBound.EARLIEST.request(List.of(new TopicPartition("t", 0)), _ -> -1);
    ListOffsetsResponse response = cluster.connect(2).ask(5, request);
    assertThat(response.topics().getFirst().partitions().getFirst().offset()).isZero();
  }

  private ErrorCode commitWhenLoaded() {
    commit("g");
    broker.runForMs(1_000);
    return commit("g");
  }

  @Test
  void recordsStillExpireAfterALeapThatLasts() {
    start(HOUR_MS);
    produce(nowMs());

    broker.jumpClock(30 * DAY_MS);
    broker.runForMs(55 * MINUTE_MS);
    assertThat(logStart()).isZero();
    broker.runForMs(15 * MINUTE_MS);
    assertThat(logStart()).isOne();
  }

  @Test
  void anUnusedOffsetStaysForAsLongAsItsRecord() {
    start(30 * DAY_MS);
    produce(nowMs());
    assertThat(commitWhenLoaded()).isEqualTo(ErrorCode.NONE);

    restartAfter(8 * DAY_MS);
    assertThat(committed()).isZero();
    restartAfter(31 * DAY_MS);
    assertThat(logStart()).isOne();
    assertThat(committed()).isEqualTo(-1);
  }

  private void restartAfter(long pauseMs) {
    broker.crash();
    broker.runForMs(pauseMs);
    broker.start();
    broker.runForMs(35 * MINUTE_MS);
  }

  @Test
  void offsetsBeyondTheirRetentionMakeRoomForNewGroups() {
    broker.world().useBudget(new ResourceBudget(32 << 20, 64 << 20, 65_536, 1));
    start(30 * DAY_MS);
    produce(nowMs());
    commitWhenLoaded();
    String padding = "x".repeat(30_000);
    int groups = 0;
    while (commit(groups + padding) == ErrorCode.NONE) {
      groups++;
    }

    restartAfter(8 * DAY_MS);

    assertThat(commit(groups + padding)).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void deletedRecordsStayDeletedAfterACrashThatLosesTheCheckpoint() throws IOException {
    start(-1);
    for (int i = 0; i < 5; i++) {
      produce(nowMs());
    }
    new Topics(broker.connect()).deleteRecords("t", 3);

    broker.crash();
    if (broker.volume().isCrashed()) {
      broker.volume().restart();
    }
    assertThat(
            broker.volume().delete(SimulatedBroker.LOG_DIR.resolve("log-start-offset-checkpoint")))
        .isTrue();
    broker.volume().syncDirectory(SimulatedBroker.LOG_DIR);
    broker.start();

    assertThat(logStart()).isEqualTo(3);
  }
}
