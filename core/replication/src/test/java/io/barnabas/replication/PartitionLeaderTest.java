package io.barnabas.replication;

import static io.barnabas.replication.Assignment.alone;
import static io.barnabas.replication.Reader.CONSUMER;
import static io.barnabas.replication.ScriptedCluster.SELF;
import static io.barnabas.replication.ScriptedCluster.batch;
import static io.barnabas.replication.ScriptedCluster.from;
import static io.barnabas.replication.ScriptedCluster.terms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.AppendResult;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class PartitionLeaderTest {
  private static final int EPOCH = 5;

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Replica replica = cluster.open(terms(alone(SELF, EPOCH), 1));
  private final PartitionLeader leader = Objects.requireNonNull(replica.leader());

  private CompletionStage<AppendResult> append(RequiredAcks acks) {
    return leader.append(batch(), Acknowledgement.of(acks));
  }

  private CompletionStage<ReplicaRead> read(FetchPartition wanted) {
    return leader.read(wanted, Reading.AS_STORED, CONSUMER);
  }

  private static void assertRefused(CompletionStage<?> stage, ErrorCode error) {
    assertThatThrownBy(() -> stage.toCompletableFuture().join())
        .isInstanceOf(CompletionException.class)
        .cause()
        .isInstanceOfSatisfying(
            RefusedException.class, refused -> assertThat(refused.error()).isEqualTo(error));
  }

  @Test
  void what_is_appended_is_committed_and_can_be_read() {
    cluster.await(append(RequiredAcks.ALL));

    assertThat(leader.log().highWatermark()).isEqualTo(1);
    ReplicaRead read = cluster.await(read(from(0, -1, -1)));
    assertThat(read.highWatermark()).isEqualTo(1);
    assertThat(read.data().isEmpty()).isFalse();
  }

  @Test
  void the_end_of_a_transaction_is_a_marker() {
    cluster.await(leader.appendMarker(new TransactionMarker(7, (short) 2, true, 3, false)));

    ByteBuffer read = cluster.await(leader.log().readBytes(0, 1 << 20, 1, true));
    RecordBatch marker = RecordBatch.at(read, 0);
    assertThat(marker.isControl()).isTrue();
    assertThat(marker.producerId()).isEqualTo(7);
    assertThat(EndTransactionMarker.of(marker.records(1 << 20).iterator().next()))
        .isEqualTo(new EndTransactionMarker(true, 3));
  }

  @Test
  void the_end_of_a_transaction_fires_the_subscriptions() {
    CompletableFuture<Long> news = new CompletableFuture<>();
    leader.watch(
        new Subscription() {
          @Override
          protected void onNews() {
            news.complete(leader.log().lastStableOffset());
          }
        });
    cluster.await(leader.appendMarker(new TransactionMarker(7, (short) 2, true, 3, false)));

    assertThat(news).isCompletedWithValue(1L);
  }

  @Test
  void what_was_written_alone_is_not_acknowledged_when_another_leads_meanwhile() {
    CompletionStage<AppendResult> append = append(RequiredAcks.ALL);

    replica.apply(terms(new Assignment(2, EPOCH + 1, 1, List.of(2), List.of(2)), 1));
    cluster.passMs(1_000);

    assertRefused(append, ErrorCode.NOT_LEADER_OR_FOLLOWER);
  }

  @Test
  void a_reader_with_another_epoch_is_refused() {
    assertRefused(read(from(0, EPOCH - 1, -1)), ErrorCode.FENCED_LEADER_EPOCH);
    assertRefused(read(from(0, EPOCH + 1, -1)), ErrorCode.UNKNOWN_LEADER_EPOCH);
    assertRefused(leader.endOfEpoch(EPOCH, EPOCH - 1), ErrorCode.FENCED_LEADER_EPOCH);
    assertRefused(leader.inEpoch(EPOCH + 1), ErrorCode.UNKNOWN_LEADER_EPOCH);
  }

  @Test
  void a_reader_whose_log_parted_is_told_where() {
    cluster.await(append(RequiredAcks.LEADER));

    ReplicaRead read = cluster.await(read(from(3, EPOCH, EPOCH)));

    assertThat(read.data().isEmpty()).isTrue();
    assertThat(read.diverging()).isNotNull();
    assertThat(read.diverging().epoch()).isEqualTo(EPOCH);
    assertThat(read.diverging().endOffset()).isEqualTo(1);
  }

  @Test
  void the_current_epoch_ends_at_the_end_of_the_log_and_a_later_one_is_unknown() {
    cluster.await(append(RequiredAcks.LEADER));

    assertThat(cluster.await(leader.endOfEpoch(EPOCH, -1)).endOffset()).isEqualTo(1);
    assertThat(cluster.await(leader.endOfEpoch(EPOCH + 3, -1)).endOffset()).isEqualTo(-1);
  }

  @Test
  void a_topic_can_want_no_more_replicas_than_there_are() {
    replica.apply(terms(alone(SELF, EPOCH), 2));

    assertThat(cluster.await(append(RequiredAcks.ALL)).baseOffset()).isZero();
    assertThat(leader.log().highWatermark()).isEqualTo(1);
  }
}
