package io.barnabas.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorCommand.Action;
import io.barnabas.protocol.mirror.MirrorDescription;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.replication.LogBound;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class SourceLockTest {
  private LinkedClusters both;

  private void start(Map<String, String> source, String... link) {
    both = new LinkedClusters(source, Map.of());
    both.create("orders", 3);
    both.create("other", 0);
    both.link(".*", link);
  }

  private void cutOver() {
    both.change(Action.CUTOVER, "orders");
    both.awaitPromoted("orders");
  }

  private ErrorCode writeAtSource(String topic) {
    return Topics.error(new Topics(both.source).produce(topic, 0, Topics.batch(3)));
  }

  @Test
  void aLockedTopicRefusesDeleteRecordsUntilItIsUnlocked() {
    start(Map.of());
    cutOver();

    assertThat(new Topics(both.source).deleteRecords("orders", 3).errorCode())
        .isEqualTo(ErrorCode.POLICY_VIOLATION.code());
    both.configure("orders", "read.only", null);
    assertThat(new Topics(both.source).deleteRecords("orders", 1).lowWatermark()).isOne();
  }

  @Test
  void aLockedMirrorStillFollowsTheSourcesDeletionsAndRetention() {
    start(Map.of());
    var lock =
        new AlterConfigsResource()
            .resourceType(ConfigResource.Type.TOPIC.id())
            .resourceName("orders")
            .configs(List.of(new AlterableConfig().name("read.only").value("true")));
    both.destination.ask(1, new IncrementalAlterConfigsRequest().resources(List.of(lock)));
    new Topics(both.source).deleteRecords("orders", 2);
    both.configure("orders", "retention.bytes", "1000000");
    both.settle();

    assertThat(both.configs("orders"))
        .containsEntry("read.only", "true")
        .containsEntry("retention.bytes", "1000000");
    var earliest = LogBound.EARLIEST.request(Set.of(new TopicPartition("orders", 0)), _ -> -1);
    ListOffsetsResponse start = both.leaderOf("orders").ask(5, earliest);
    assertThat(start.topics().getFirst().partitions().getFirst().offset()).isEqualTo(2);
  }

  @Test
  void aCutoverLocksItsTopicsUntilTheOperatorUndoesThat() {
    start(Map.of());
    cutOver();

    var refused = new Topics(both.source).produce("orders", 0, Topics.batch(3));
    assertThat(Topics.error(refused)).isEqualTo(ErrorCode.POLICY_VIOLATION);
    assertThat(refused.errorMessage()).contains("--delete-config read.only");
    assertThat(writeAtSource("other")).isEqualTo(ErrorCode.NONE);
    both.commit(both.source, "g", "other", 1);
    both.settle(); // waits for the offsets topic to be created; the real tool would retry
    assertThat(both.verified())
        .containsExactly(
            "REMARK source: it refuses writes to orders. To undo that, delete the topics' setting read.only there");
    assertThat(both.configs("orders")).doesNotContainKey("read.only");

    both.configure("orders", "read.only", null);
    both.restartCoordinator();
    both.settle();
    assertThat(both.verified()).singleElement().asString().contains("still takes writes to orders");
    assertThat(writeAtSource("orders")).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void aCutoverThatWaitsOrIsCalledOffLocksNothingNorDoesAFailover() {
    start(Map.of());
    var producer = new TransactionalProducer(both.cluster.world(), both.source, "p");
    producer.write("orders", 0);
    both.change(Action.CUTOVER);
    both.settle();
    assertThat(writeAtSource("orders")).isEqualTo(ErrorCode.NONE);

    both.change(Action.CANCEL_CUTOVER);
    producer.end(true);
    both.settle();
    both.change(Action.FAILOVER);
    both.awaitPromoted("orders");
    both.settle();

    assertThat(both.verified()).isEmpty();
    assertThat(writeAtSource("orders")).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void aLinkMayLeaveItsSourceWritable() {
    start(Map.of(), "mirror.source.lock.enable=false");
    cutOver();

    assertThat(both.verified())
        .singleElement()
        .asString()
        .startsWith("REMARK")
        .contains("still takes writes to orders", "mirror.source.lock.enable=false");
    assertThat(writeAtSource("orders")).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void aLockOnThisSideHidesNoStrandedRecords() {
    start(Map.of(), "mirror.source.lock.enable=false");
    cutOver();
    both.produce("orders", 1);

    var lock = new AlterableConfig().name("read.only").value("true");
    var topic =
        new AlterConfigsResource()
            .resourceType(ConfigResource.Type.TOPIC.id())
            .resourceName("orders")
            .configs(List.of(lock));
    both.destination.ask(1, new IncrementalAlterConfigsRequest().resources(List.of(topic)));
    both.settle();

    assertThat(both.configs("orders")).containsEntry("read.only", "true");
    assertThat(both.report().alerts()).singleElement().asString().contains("stranded");
  }

  @ParameterizedTest
  @CsvSource({
    "DENY User:* ALTER_CONFIGS TOPIC orders, still takes writes to orders",
    "DENY User:* DESCRIBE_CONFIGS TOPIC orders, may still take writes to orders"
  })
  void aUserWithoutTheRightCutsOverAtOnceAndIsTold(String denial, String remark) {
    start(LinkedClusters.AUTHORIZER);
    both.addAcls(both.source, "ALLOW User:* ALL TOPIC orders", denial);

    both.change(Action.CUTOVER, "orders");
    both.passMs(Cutover.QUIET_MS + 2_000);

    assertThat(both.mirror("orders").isPromoted()).isTrue();
    assertThat(both.verified()).singleElement().asString().startsWith("REMARK").contains(remark);
    assertThat(writeAtSource("orders")).isEqualTo(ErrorCode.NONE);
  }

  @Test
  void aSuccessorLocksTheSourceIfTheCoordinatorDiesFirst() {
    start(Map.of());
    both.change(Action.PAUSE, "other");
    stop();
    both.restartCoordinator();
    both.awaitPromoted("orders");

    assertThat(writeAtSource("orders")).isEqualTo(ErrorCode.POLICY_VIOLATION);
  }

  @Test
  void aSourceThatDiesAtTheLastMomentDelaysThePromotionOnlyBriefly() {
    start(Map.of());
    stop();
    both.killSource();

    both.change(Action.FAILOVER, "other");
    both.passMs(2_000);
    assertThat(both.mirror("other").isPromoted()).isTrue();
    both.passMs(10_000);
    assertThat(both.mirror("orders").isPromoted()).isTrue();
  }

  /** Starts a cutover, and returns as soon as it can no longer be cancelled. */
  private void stop() {
    both.change(Action.CUTOVER, "orders");
    both.cluster.await(() -> both.mirror("orders").state() == MirrorState.STOPPING);
  }

  @Test
  void theAbortMarkerOfARefusedProducerIsNoStrandedRecord() {
    start(Map.of());
    cutOver();
    var producer = new TransactionalProducer(both.cluster.world(), both.source, "p");
    var added =
        new AddPartitionsToTxnRequest.AddPartitionsToTxnTopic()
            .name("orders")
            .partitions(List.of(0));
    both.source.ask(
        3,
        new AddPartitionsToTxnRequest()
            .v3AndBelowTransactionalId("p")
            .v3AndBelowProducerId(producer.producerId())
            .v3AndBelowProducerEpoch(producer.epoch())
            .v3AndBelowTopics(List.of(added)));
    assertThat(producer.write(TransactionalProducer.OLD_PRODUCE_VERSION, "p", "orders", 0))
        .isEqualTo(ErrorCode.POLICY_VIOLATION);
    producer.end(false);
    both.settle();
    assertThat(both.report().alerts()).isEmpty();
    assertThat(both.differences()).isEmpty();

    both.configure("orders", "read.only", "false");
    both.produce("orders", 1);
    both.settle();
    assertThat(both.report().alerts()).singleElement().asString().contains("3 to 4 are stranded");
  }

  @Test
  void aLockedTopicFailsBackAndTakesWritesAfterItsOwnCutover() {
    var topic = new FailedOverTopic(1, 3);
    topic.produce(topic.leader(), "first", 3);
    for (int round = 0; round < 2; round++) {
      move(topic, FailedOverTopic.STANDBY, 1);
      topic.produce(FailedOverTopic.STANDBY, "away", 2);
      topic.failBack(1);
      move(topic, 1, FailedOverTopic.STANDBY);
      topic.produce(topic.leader(), "back", 2);
      topic.pass(3);
      var report = MirrorWire.describe("link", MirrorDescription.Part.REPORTS);
      assertThat(
              MirrorWire.description(topic.cluster.connect(FailedOverTopic.STANDBY).ask(4, report))
                  .reports())
          .singleElement()
          .satisfies(it -> assertThat(it.alerts()).isEmpty());
      topic.failBack(FailedOverTopic.STANDBY);
      topic.assertEqualLogs();
    }
  }

  private static void move(FailedOverTopic topic, int to, int from) {
    topic.command(to, new MirrorCommand.Alter(Map.of("mirror.topics.include", "t"), List.of()));
    topic.command(to, new MirrorCommand.Change(Action.CUTOVER, List.of()));
    topic.cluster.await(() -> topic.mirror(to).isPromoted());
    topic.pass(1);
    assertThat(topic.image(from).configs(ConfigResource.ofTopic("t")))
        .containsEntry("read.only", "true");
  }
}
