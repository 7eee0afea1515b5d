package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.EndTxnResponse;
import io.barnabas.protocol.message.OffsetForLeaderEpochRequest;
import io.barnabas.protocol.message.OffsetForLeaderEpochResponse;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a partition whose only replica loses its folder, and is refilled from a bucket that lacks
 * the last records.
 */
@Tag("slow")
class RefilledReplicaTest {
  private static final Path FOLDER = SimulatedBroker.LOG_DIR.resolve("t-0");

  private final BackedUpNode node = new BackedUpNode().start();

  private Uuid backUp(int records) {
    Uuid id = node.topics.create("t", 1);
    node.startCoordinators(id);
    node.fill("t", records);
    node.awaitBackup();
    return id;
  }

  private void stopBackup() {
    node.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
  }

  private void refill(Path... others) throws IOException {
    node.lose(FOLDER);
    for (Path folder : others) {
      node.start().lose(folder);
    }
    node.bucket.calm();
    node.start().awaitBackup();
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 0})
  void groupsAndShareGroupsReadAllNewRecords(int saved) throws IOException {
    Uuid id = backUp(saved);
    stopBackup();
    node.fill("t", 50);
    node.commit("ahead", saved + 50);
    node.commit("behind", saved / 2);
    node.startSharesAt(id, saved + 50);

    refill();
    node.fill("t", 80);

    assertThat(node.read("t", node.committed("ahead"))).hasSize(80);
    assertThat(node.read("t", node.shareStart(id))).hasSize(80);
    assertThat(node.committed("behind")).isEqualTo(saved / 2);
  }

  @Test
  void aTieredTopicWithoutBackupRewindsGroupsToItsUploadedEnd() throws IOException {
    node.broker
        .set("remote.backup.enable", "false")
        .set("remote.log.manager.task.interval.ms", "500")
        .crash();
    node.start().createTopic("t", true);
    node.startCoordinators(node.image.topics().find("t").id());
    node.fill("t", 9);
    node.awaitBackup();
    stopBackup();
    node.fill("t", 5);
    node.commit("g", 14);

    refill();
    node.fill("t", 8);

    assertThat(node.read("t", node.committed("g"))).hasSize(8);
  }

  @Test
  void aCoordinatorThatIsRefilledTooHoldsNothingUp() throws IOException {
    backUp(100);
    node.commit("g", 90);
    node.awaitBackup();
    stopBackup();
    node.fill("t", 50);
    node.commit("g", 150);

    refill(SimulatedBroker.LOG_DIR.resolve("__consumer_offsets-0"));
    node.fill("t", 80);

    assertThat(node.read("t", node.committed("g"))).hasSize(90);
  }

  /** The consumer finds the truncation offset by its leader epoch (KIP-320). */
  @Test
  void aRunningConsumerDetectsTheTruncation() throws IOException {
    backUp(100);
    stopBackup();
    node.fill("t", 50);
    int epoch = node.image.topics().findPartition("t", 0).leaderEpoch();

    refill();
    node.fill("t", 80);

    var wanted =
        new OffsetForLeaderEpochRequest.OffsetForLeaderTopic()
            .topic("t")
            .partitions(
                List.of(
                    new OffsetForLeaderEpochRequest.OffsetForLeaderPartition().leaderEpoch(epoch)));
    OffsetForLeaderEpochResponse response =
        node.client.ask(3, new OffsetForLeaderEpochRequest().topics(List.of(wanted)));
    assertThat(response.topics().getFirst().partitions().getFirst().endOffset()).isEqualTo(100);
  }

  private ErrorCode commit(String id, TransactionalProducer producer) {
    EndTxnResponse response =
        node.client.ask(
            5,
            new EndTxnRequest()
                .transactionalId(id)
                .producerId(producer.producerId())
                .producerEpoch(producer.epoch())
                .committed(true));
    return ErrorCode.forCode(response.errorCode());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTransactionThatHasLostRecordsCannotCommitAndOthersCan(boolean isInPoint)
      throws IOException {
    backUp(3);
    node.topics.create("u", 1);
    var torn = new TransactionalProducer(node.broker, "torn");
    var whole = new TransactionalProducer(node.broker, "whole");
    if (isInPoint) {
      torn.write("t", 0);
      node.awaitBackup();
    }
    stopBackup();
    torn.write("t", 0);
    torn.write("u", 0);
    whole.write("u", 0);

    refill();

    assertThat(commit("torn", torn)).isNotEqualTo(ErrorCode.NONE);
    assertThat(commit("whole", whole)).isEqualTo(ErrorCode.NONE);
    var next = new TransactionalProducer(node.broker, "torn");
    assertThat(next.write("t", 0)).isEqualTo(ErrorCode.NONE);
    next.end(true);
    node.awaitBackup();
    assertThat(node.read("u", 0)).containsOnlyKeys(1L);
    assertThat(node.read("t", 3)).hasSize(1);
  }

  @Test
  void anOffsetInAnOpenTransactionIsRewoundOnceItCommits() throws IOException {
    backUp(100);
    stopBackup();
    node.fill("t", 50);
    var producer = new TransactionalProducer(node.broker, "job");
    var topic =
        new TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic()
            .name("t")
            .partitions(
                List.of(
                    new TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition()
                        .committedOffset(150)));
    node.client.ask(
        5,
        new TxnOffsetCommitRequest()
            .transactionalId("job")
            .producerId(producer.producerId())
            .producerEpoch(producer.epoch())
            .groupId("g")
            .topics(List.of(topic)));

    refill();
    assertThat(commit("job", producer)).isEqualTo(ErrorCode.NONE);
    node.awaitMerge();
    node.fill("t", 80);

    assertThat(node.read("t", node.committed("g"))).hasSize(80);
  }

  /**
   * Kafka behaves the same after an unclean election. The Java producer then bumps its epoch
   * (KIP-360).
   */
  @Test
  void anIdempotentProducerHearsOfTheGapAndGoesOnInANewEpoch() throws IOException {
    backUp(0);
    node.topics.produce("t", 0, Topics.batch(7, 0));
    node.awaitBackup();
    stopBackup();
    node.topics.produce("t", 0, Topics.batch(7, 1));

    refill();

    assertThat(Topics.error(node.topics.produce("t", 0, Topics.batch(7, 2))))
        .isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
    ByteBuffer anew = new RecordBatchBuilder().producer(7, (short) 1, 0).add(0, null, null).build();
    assertThat(node.topics.produce("t", 0, anew).baseOffset()).isEqualTo(1);
  }

  @Test
  void anOrdinaryCrashMovesNoOffsetAndAbortsNoTransaction() {
    backUp(0);
    node.topics.create("u", 1);
    node.commit("g", 150);
    var producer = new TransactionalProducer(node.broker, "open");
    producer.write("u", 0);

    node.broker.crash();
    node.start().fill("t", 1);

    assertThat(node.committed("g")).isEqualTo(150);
    assertThat(commit("open", producer)).isEqualTo(ErrorCode.NONE);
  }
}
