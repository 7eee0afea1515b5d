package io.barnabas.broker.cluster;

import static io.barnabas.broker.cluster.ReplicatedTopic.FIRST_SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Combines corruption with further corruption, or with lagging replicas. */
@Tag("slow")
class TwoFaultsTest {
  /** Broker 3 has every record, but left the ISR first and is not eligible. */
  @ParameterizedTest
  @CsvSource({
    "false, t-0/00000000000000000000.log, flip -3, t-0/00000000000000000000.log, flip -3",
    "false, t-0/00000000000000000000.log, flip 75, t-0, delete",
    "true, 1.journal, delete, 1.journal, delete",
    "true, 1.journal, flip 12400, 1.journal, delete"
  })
  void oneIntactReplicaIsEnough(
      boolean kills, String first, String firstHow, String second, String secondHow)
      throws IOException {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(2);
    topic.produce(5);
    if (kills) {
      topic.kill(3, 2, 1);
    } else {
      topic.stop(3, 2, 1);
    }
    topic.damage(1, SimulatedBroker.LOG_DIR.resolve(first), firstHow);
    topic.damage(2, SimulatedBroker.LOG_DIR.resolve(second), secondHow);

    topic.start(1, 2, 3);

    topic.assertHealed();
  }

  @ParameterizedTest
  @EnumSource(names = {"MOVE", "SYNC_FOLDER"})
  void aFollowerBehindTheLeadersStartCatchesUpThoughItsDiskFailedToDeleteItsLog(
      FaultPlan.Kind failing) {
    ReplicatedTopic topic =
        new ReplicatedTopic(
            Map.of("segment.ms", "1000", "retention.bytes", "1"),
            Map.of("log.retention.check.interval.ms", "500"));
    topic.stop(3);
    topic.produce(5);
    topic.pass(2);
    topic.produce(1);
    topic.pass(2);
    topic.cluster.link(3, 1).cut();
    topic.start(3);
    topic.pass(1);
    topic.disk(3).setFaults(it -> it.kind() == failing ? Fault.FAIL : Fault.NONE);
    topic.cluster.link(3, 1).heal();
    try (Warnings warnings = new Warnings()) {
      topic.cluster.await(() -> !warnings.with("Full truncation of t-0 failed").isEmpty());
    }

    topic.disk(3).setFaults(FaultPlan.NONE);

    topic.cluster.await(() -> topic.partition().isr().size() == 3);
  }

  /**
   * The other replicas are not eligible to lead, but have the segment. Consumers do not retry
   * CORRUPT_MESSAGE.
   */
  @Test
  void readersOfACorruptLastCopyRetryWhileAPeerMayReturn() throws IOException {
    ReplicatedTopic topic = new ReplicatedTopic(Map.of("segment.ms", "1000"), Map.of());
    topic.produce(5);
    topic.pass(2);
    topic.produce(1);
    topic.stop(3, 2, 1);
    topic.start(1);
    topic.pass(1);
    topic.damage(1, FIRST_SEGMENT, "flip 75");

    assertThat(topic.fetch(1, 0).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
    topic.pass(29);
    assertThat(topic.fetch(1, 0).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
    topic.pass(2);
    assertThat(topic.fetch(1, 0).errorCode()).isEqualTo(ErrorCode.CORRUPT_MESSAGE.code());

    topic.start(2, 3);
    topic.assertHealed();
  }

  /** Broker 2 has all committed records, and they end within the lost segment. */
  @ParameterizedTest
  @ValueSource(ints = {2, 40})
  void aLastCopyThatLostItsFirstSegmentHandsOverToAnEligibleReplica(int secondsAlone)
      throws IOException {
    ReplicatedTopic topic =
        new ReplicatedTopic(Map.of("segment.ms", "10000", "min.insync.replicas", "2"), Map.of());
    topic.stop(3);
    topic.produce(5);
    topic.stop(2);
    writeUncommitted(topic);
    topic.pass(11);
    writeUncommitted(topic);
    topic.stop(1);
    topic.damage(1, FIRST_SEGMENT, "delete");
    topic.start(1);
    topic.pass(secondsAlone);
    assertThat(topic.partition().leader()).isOne();

    topic.start(2);
    topic.pass(secondsAlone / 4);
    topic.start(3);

    topic.assertHealed();
  }

  @Test
  void anEligibleReplicaWhoseRetentionWentFurtherTakesOverToo() throws IOException {
    ReplicatedTopic topic =
        new ReplicatedTopic(Map.of("segment.ms", "10000", "min.insync.replicas", "2"), Map.of());
    topic.stop(2);
    topic.set("log.retention.bytes", "390");
    topic.set("log.retention.check.interval.ms", "1000");
    topic.set("log.initial.task.delay.ms", "0");
    topic.start(2);
    topic.pass(5);
    topic.set("log.retention.bytes", "-1");
    topic.stop(3);
    topic.produce(5);
    topic.pass(11);
    topic.produce(5);
    topic.pass(4);
    assertThat(topic.fetch(2, 9).logStartOffset()).isEqualTo(5);
    var kept = topic.read(2, 5);
    topic.stop(2);
    writeUncommitted(topic);
    topic.pass(11);
    writeUncommitted(topic);
    topic.stop(1);
    topic.damage(1, FIRST_SEGMENT, "delete");
    topic.damage(1, ReplicatedTopic.FOLDER.resolve("00000000000000000005.log"), "delete");
    topic.start(1);
    topic.pass(2);

    topic.start(2, 3);
    topic.pass(10);

    for (int node = 1; node <= 3; node++) {
      assertThat(topic.read(node, 5)).hasSize(5).isEqualTo(kept);
    }
  }

  private static void writeUncommitted(ReplicatedTopic topic) {
    ProduceResponse response =
        topic.cluster.connect(1).ask(9, Topics.request(1, "t", Map.of(0, topic.nextBatch())));
    assertThat(response.responses().getFirst().partitionResponses().getFirst().errorCode())
        .isZero();
  }

  /** Broker 3 is still empty. It must not lead with a log that starts after the lost segment. */
  @Test
  void aLastCopyThatLostItsFirstSegmentDoesNotHaveFollowersDeleteTheirs() throws IOException {
    ReplicatedTopic topic = new ReplicatedTopic(Map.of("segment.ms", "1000"), Map.of());
    topic.stop(3);
    topic.produce(5);
    topic.pass(2);
    topic.stop(2);
    topic.produce(5);
    topic.stop(1);
    topic.damage(1, FIRST_SEGMENT, "delete");

    topic.start(1, 3, 2);

    topic.assertHealed();
  }
}
