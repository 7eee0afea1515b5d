package io.barnabas.mirror;

import static io.barnabas.protocol.mirror.MirrorCommand.Action.CUTOVER;
import static io.barnabas.protocol.mirror.MirrorCommand.Action.FAILOVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.barnabas.protocol.message.TxnOffsetCommitResponse;
import io.barnabas.protocol.mirror.MirrorPartition.End;
import io.barnabas.protocol.mirror.MirrorState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class CutoverTest {
  private final LinkedClusters both = new LinkedClusters();

  @BeforeEach
  void link() {
    both.create("in", 50);
    both.create("out", 0);
    both.link(".*", "mirror.sync.interval.ms=3600000");
  }

  @Test
  void aCutoverCopiesOffsetsAndSettingsOnceMoreAndNothingAfterwards() {
    assertThat(both.mirror("in").hasBegun(0)).isTrue();
    both.change(CUTOVER, "in");
    both.passMs(Cutover.QUIET_MS / 2);
    both.commit(both.source, "g", "in", 7);
    both.configure("in", "retention.ms", "-1");
    both.awaitPromoted("in");
    both.commit(both.source, "g", "in", 9);
    both.configure("in", "retention.ms", "999999999");
    assertThat(both.mirror("out").state()).isEqualTo(MirrorState.MIRRORING);
    both.change(CUTOVER);
    both.awaitPromoted("out");

    assertThat(both.offset("g", "in")).isEqualTo(7);
    assertThat(both.configs("in")).containsEntry("retention.ms", "-1");
    assertThat(both.mirror("in").partition(0).end()).isEqualTo(new End(50, 50, 0));
  }

  @Test
  void topicsWaitTogetherForASlowProducerAndThenForAConsumer() {
    both.change(CUTOVER);
    for (int i = 0; i < 10; i++) {
      both.produce("out", 1);
      both.passMs(1_000);
    }
    assertWaitsFor("partition out-0");
    for (int i = 1; i <= 10; i++) {
      both.commit(both.source, "g", "in", i);
      both.passMs(1_000);
    }
    assertWaitsFor("group g: it is still consuming");

    both.restartCoordinator();
    both.awaitPromoted("out");
    both.settle();
    assertThat(both.mirror("out").partition(0).end().offset()).isEqualTo(10);
    assertThat(both.offset("g", "in")).isEqualTo(10);
    assertThat(both.report().waitsFor()).isEmpty();
  }

  @Test
  void aCutoverWaitsForOffsetsInAnOpenTransaction() {
    both.commit(both.source, "g", "in", 1);
    var producer = new TransactionalProducer(both.cluster.world(), both.source, "copier");
    TxnOffsetCommitResponse response =
        both.source.ask(
            5,
            new TxnOffsetCommitRequest()
                .transactionalId("copier")
                .groupId("g")
                .producerId(producer.producerId())
                .producerEpoch(producer.epoch())
                .topics(
                    List.of(
                        new TxnOffsetCommitRequestTopic()
                            .name("in")
                            .partitions(
                                List.of(
                                    new TxnOffsetCommitRequestPartition().committedOffset(20))))));
    assertThat(response.topics().getFirst().partitions().getFirst().errorCode()).isZero();
    both.change(CUTOVER);
    both.settle();
    assertWaitsFor("group g: a transaction");

    producer.end(true);
    both.awaitPromoted("in");
    assertThat(both.offset("g", "in")).isEqualTo(20);
  }

  @Test
  void anOpenTransactionAndADeadSourceHoldACutoverButNoFailover() {
    new TransactionalProducer(both.cluster.world(), both.source, "copier").write("out", 0);
    both.change(CUTOVER);
    both.settle();
    assertWaitsFor("partition out-0: a transaction is open");
    both.killSource();
    both.passMs(40_000);
    assertWaitsFor("source broker 127.0.0.1:9000");
    assertThat(both.report().problem()).contains("127.0.0.1:9000");

    both.change(FAILOVER);
    both.awaitPromoted("out");
    assertThat(both.mirror("out").partition(0).end()).isEqualTo(new End(1, 1, 1));
  }

  @Test
  void aRecreatedSourceTopicHoldsACutover() {
    new Topics(both.source).delete("out");
    both.create("out", 0);
    both.change(CUTOVER);
    both.settle();
    assertWaitsFor("topic out: " + TopicSync.GONE);
  }

  private void assertWaitsFor(String start) {
    assertThat(both.mirror("in").state()).isEqualTo(MirrorState.DRAINING);
    assertThat(both.report().waitsFor()).anyMatch(it -> it.startsWith(start));
  }

  @ParameterizedTest
  @ValueSource(strings = {"later", "now"})
  void aScheduleTopicAndItsTargetAreOnlyCutOverTogether(String first) {
    var other = new LinkedClusters();
    other.create("now", 0);
    new Topics(other.source).create("later", 1, Map.of("schedule.target", "now"));
    other.link(".*");
    other.change(CUTOVER, first);
    other.settle();
    assertThat(other.report().toString()).contains("must be cut over together");
    assertThat(other.mirror(first).isPromoted()).isFalse();
    other.change(CUTOVER);
    other.awaitPromoted("later");
    other.awaitPromoted("now");
  }
}
