package io.barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.ShareAcknowledgeRequest;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareFetchResponse;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.protocol.mirror.MirrorCommand.Action;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Consumers that move before the cutover. The group "g" has read 10 of 100 records at the source.
 */
@Tag("slow")
class EarlyConsumersTest {
  private final LinkedClusters both = new LinkedClusters();

  @BeforeEach
  void link() {
    both.create("orders", 100);
    both.commit(both.source, "g", "orders", 10);
    both.link(".*");
  }

  /**
   * A consumer that assigns itself the partition and commits as Flink does, without member id or
   * leader epoch.
   */
  private final class Job {
    private final String clientId;
    private final WireClient leader = both.leaderOf("orders");

    Job(String clientId) {
      this.clientId = clientId;
    }

    Job read(long offset) {
      var partition =
          new FetchRequest.FetchPartition().fetchOffset(offset).partitionMaxBytes(1_000);
      var topic =
          new FetchRequest.FetchTopic()
              .topicId(both.mirror("orders").topic().id())
              .partitions(List.of(partition));
      FetchResponse response = ask(leader, 13, new FetchRequest().topics(List.of(topic)));
      assertThat(response.responses().getFirst().partitions().getFirst().errorCode()).isZero();
      return this;
    }

    Job commit(String group, long offset) {
      OffsetCommitRequest request = both.commitOf(group, "orders", offset);
      request.topics().getFirst().partitions().getFirst().committedLeaderEpoch(-1);
      both.cluster.await(
          () ->
              LinkedClusters.error(ask(both.coordinator(both.destination, group), 8, request))
                  == ErrorCode.NONE);
      both.passMs(100);
      return this;
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // same signature as WireClient.ask
    private <R extends Message> R ask(WireClient broker, int version, Message request) {
      broker.send(WireClient.frame(version, clientId, request));
      return broker.receive(version, request);
    }
  }

  private void assertCutOver(String group, long offset) {
    assertThat(both.differences()).allMatch(it -> it.startsWith("REMARK"));
    both.change(Action.CUTOVER);
    both.awaitPromoted("orders");
    assertThat(both.offset(group, "orders")).isEqualTo(offset);
  }

  private void assertRefused() {
    both.change(Action.CUTOVER);
    both.settle();
    assertThat(both.mirror("orders").state()).isEqualTo(MirrorState.DRAINING);
    assertThat(both.report().alerts()).singleElement().asString().contains("may skip records");
  }

  /**
   * The two groups have their coordinators on different brokers. A job that starts from a savepoint
   * does not fetch its committed offset.
   */
  @ParameterizedTest
  @CsvSource({"a, true", "b, true", "a, false", "b, false"})
  void aJobThatReadsOnFromTheCopyIsCutOver(String group, boolean asksForOffset) {
    both.commit(both.source, group, "orders", 10);
    both.settle();
    long start = asksForOffset ? both.offset(group, "orders") : 10;

    new Job("flink-0").read(start).read(40).commit(group, 40).read(100).commit(group, 100);

    assertCutOver(group, 100);
  }

  @Test
  void aJobThatHasMovedStaysProvenThroughRestarts() {
    new Job("flink-0").read(10).commit("g", 40);
    both.restartBrokers();
    both.settle();

    new Job("flink-1").commit("g", 50).read(60).commit("g", 100);

    assertCutOver("g", 100);
  }

  @Test
  void aJobMayGoOnFromWhatAnEarlierConsumerCommittedHere() {
    both.commit(both.destination, "g", "orders", both.offset("g", "orders") + 40);

    new Job("flink-0").read(50).commit("g", 100);

    assertCutOver("g", 100);
  }

  @Test
  void aJobMayBeAheadOfTheCopyOfItsLastCommit() {
    Job job = new Job("flink-0").read(30).commit("g", 100);
    both.commit(both.source, "g", "orders", 30);
    both.settle();
    job.commit("g", 100);

    assertCutOver("g", 100);
  }

  @Test
  void aCopyThatClosesAJobsGapKeepsItsOpenTransaction() {
    new Job("flink-0").read(12).commit("g", 20);
    var producer = both.beginCommit("g", "orders", 30);
    both.commit(both.source, "g", "orders", 12);
    both.settle();
    both.assertListed("group g: an open transaction");
    both.change(Action.CUTOVER);
    both.settle();
    assertThat(both.report().alerts()).isEmpty();

    producer.end(true);
    both.awaitPromoted("orders");

    assertThat(both.offset("g", "orders")).isEqualTo(30);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 30})
  void aConsumerThatFoundNoCopyHasSkippedNothingIfItBeganEarlyEnough(long start) {
    assertThat(both.offset("new", "orders")).isEqualTo(-1);
    new Job("app").read(start).commit("new", 100);
    both.commit(both.source, "new", "orders", 30);
    both.settle();

    assertCutOver("new", 100);
  }

  @ParameterizedTest
  @ValueSource(longs = {11, 100})
  void aJobThatBeganBehindTheCopyIsRefused(long start) {
    assertThat(both.offset("g", "orders")).isEqualTo(10);

    new Job("flink-0").read(start).commit("g", 99).commit("g", 100);

    assertRefused();
  }

  @Test
  void aResetDoesNotHideAJobThatKeepsRunning() {
    Job job = new Job("flink-0").read(90).commit("g", 95);
    new Job("tool").commit("g", 10);
    job.commit("g", 100);

    assertRefused();
  }

  @Test
  void anotherClientsReadingDoesNotVouchForAReset() {
    new Job("flink-0").read(10).read(100);

    new Job("tool").commit("g", 100);

    assertRefused();
  }

  @Test
  void anEarlierConsumerWithTheSameClientIdDoesNotVouchForALaterOne() {
    new Job("console-consumer").read(0).read(100);

    new Job("console-consumer").read(100).commit("g", 100);

    assertRefused();
  }

  @Test
  void aLookAtTheTopicUnderTheSameClientIdDoesNotVouchForAJobThatHasSkipped() {
    Job job = new Job("rdkafka").read(90);
    new Job("rdkafka").read(0).read(100);
    job.commit("g", 100);

    assertRefused();
  }

  @Test
  void aNamesakeAtTheEndOfTheLogHoldsNoJobBack() {
    Job job = new Job("rdkafka").read(10);
    new Job("rdkafka").read(100);
    job.commit("g", 50).read(50).commit("g", 100);

    assertCutOver("g", 100);
  }

  @Test
  void aRefusedJobIsCutOverOnceItWasResetAndHasReadTheRecords() {
    new Job("flink-0").read(100).commit("g", 100);
    assertRefused();
    both.change(Action.CANCEL_CUTOVER);

    new Job("tool").commit("g", 10);
    new Job("flink-0").read(10).commit("g", 100);

    assertCutOver("g", 100);
  }

  @Test
  void aMemberKeepsTheCopyOfAnIdlePartitionThatHasExpiredAtTheSource() {
    both.join("g", "orders");
    both.deleteGroup(both.source, "g");
    both.settle();

    assertCutOver("g", 10);
  }

  /** Joins a share group at the destination, and accepts ten records. */
  private void work(String group) {
    var join =
        new ShareGroupHeartbeatRequest()
            .groupId(group)
            .memberId("m")
            .subscribedTopicNames(List.of("orders"));
    assertThat(
            both.coordinator(both.destination, group)
                .<ShareGroupHeartbeatResponse>ask(1, join)
                .errorCode())
        .isZero();
    Uuid id = both.mirror("orders").topic().id();
    WireClient leader = both.leaderOf("orders");
    var wanted =
        new ShareFetchRequest.FetchTopic()
            .topicId(id)
            .partitions(List.of(new ShareFetchRequest.FetchPartition()));
    ShareFetchResponse fetched =
        leader.ask(
            1,
            new ShareFetchRequest()
                .groupId(group)
                .memberId("m")
                .maxWaitMs(1_000)
                .minBytes(1)
                .maxBytes(1 << 20)
                .maxRecords(10)
                .batchSize(10)
                .topics(List.of(wanted)));
    var batches =
        fetched.responses().getFirst().partitions().getFirst().acquiredRecords().stream()
            .map(
                it ->
                    new ShareAcknowledgeRequest.AcknowledgementBatch()
                        .firstOffset(it.firstOffset())
                        .lastOffset(it.lastOffset())
                        .acknowledgeTypes(List.of((byte) 1)))
            .toList();
    var partition =
        new ShareAcknowledgeRequest.AcknowledgePartition().acknowledgementBatches(batches);
    var topic =
        new ShareAcknowledgeRequest.AcknowledgeTopic().topicId(id).partitions(List.of(partition));
    leader.ask(
        1,
        new ShareAcknowledgeRequest()
            .groupId(group)
            .memberId("m")
            .shareSessionEpoch(-1)
            .topics(List.of(topic)));
    both.passMs(1_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"q", "r", "s"})
  void aShareGroupThatWorksOnFromTheCopyIsCutOver(String group) {
    both.setShareStart(both.source, group, "orders", 20);
    both.settle();
    work(group);
    both.restartBrokers();
    both.settle();

    assertThat(both.shareStart(group)).isEqualTo(30);
    assertThat(both.report().notCopied()).isEmpty();
    assertCutOver("g", 10);
    assertThat(both.shareStart(group)).isEqualTo(30);
  }

  @Test
  void aShareGroupThatWorksOnFromAResetIsRefused() {
    both.setShareStart(both.source, "q", "orders", 20);
    both.settle();
    both.setShareStart(both.destination, "q", "orders", 50);
    work("q");

    assertRefused();
  }

  @Test
  void aCutoverWaitsForShareMembersThatAreBehindTheSource() {
    both.setShareStart(both.source, "q", "orders", 20);
    both.settle();
    work("q");
    both.setShareStart(both.source, "q", "orders", 35);

    assertThat(both.differences()).singleElement().asString().startsWith("PASSING share group q");
  }

  @Test
  void anIdleConsumerAtTheSourceHoldsNoCutover() {
    both.change(Action.CUTOVER);
    for (int i = 0; i < 20 && !both.mirror("orders").isPromoted(); i++) {
      OffsetCommitRequest request = both.commitOf("g", "orders", 10);
      request.topics().getFirst().partitions().getFirst().committedMetadata("at " + i);
      assertThat(LinkedClusters.error(both.source.ask(8, request))).isEqualTo(ErrorCode.NONE);
      both.passMs(500);
    }

    assertThat(both.mirror("orders").isPromoted()).isTrue();
  }
}
