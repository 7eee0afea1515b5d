package io.barnabas.broker.cluster;

import static io.barnabas.broker.cluster.ReplicatedTopic.FIRST_SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.protocol.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a replica with a lost or corrupt journal neither leads nor makes other replicas
 * truncate.
 */
@Tag("slow")
class LostJournalTest {
  private static final Path JOURNAL = SimulatedBroker.LOG_DIR.resolve("1.journal");

  /** Each of the 20 records occupies one journal block. */
  static Stream<Arguments> damages() {
    return Stream.of(
            "flip 12",
            "flip 4100",
            "flip 41100",
            "flip 81930",
            "flip 82060",
            "truncate 0",
            "truncate 4096",
            "truncate 40960",
            "truncate 41000",
            "delete")
        .flatMap(how -> Stream.of(Arguments.of(how, 1), Arguments.of(how, 2)));
  }

  @ParameterizedTest
  @MethodSource("damages")
  void theLastLeadersJournalCostsNoRecord(String how, int minInSync) throws IOException {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(minInSync);
    topic.produce(10);
    topic.kill(3);
    topic.produce(10);
    topic.kill(2, 1);
    topic.damage(1, JOURNAL, how);

    topic.start(1, 3);
    topic.pass(10);
    topic.start(2);

    topic.assertHealed();
    assertThat(topic.quarantined(2)).isEmpty();
  }

  @Test
  void aSecondCrashDoesNotHideTheLoss() throws IOException {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(1);
    topic.produce(20);
    topic.kill(3, 2, 1);
    topic.damage(1, JOURNAL, "delete");
    topic.start(1);
    topic.pass(10);
    topic.kill(1);
    topic.start(1);
    topic.pass(60);
    assertThat(topic.tryProduce()).isNotEqualTo(ErrorCode.NONE);

    topic.start(2, 3);
    topic.assertHealed();
    assertThat(topic.disk(1).exists(SimulatedBroker.LOG_DIR.resolve("possible-data-loss")))
        .isFalse();
  }

  @Test
  void aWipedLastLeaderYieldsToTheLongestLog() {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(1);
    topic.produce(5);
    topic.kill(2);
    topic.produce(5);
    topic.kill(3);
    topic.cluster.wipe(1);

    topic.start(1, 2, 3);

    topic.assertHealed();
  }

  @Test
  void anIntactJournalLeadsAtOnce() {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(1);
    topic.produce(20);
    topic.kill(3, 2, 1);
    topic.start(1);
    topic.pass(1);

    assertThat(topic.read(1)).isEqualTo(topic.acknowledged);
  }

  /**
   * The leader's disk shows no sign of the loss, and the leader commits new records before a
   * follower can reveal it.
   */
  @ParameterizedTest
  @ValueSource(strings = {"false", "true"})
  void aFollowerKeepsCommittedRecordsAside(String unclean) throws IOException {
    ReplicatedTopic topic =
        new ReplicatedTopic(Map.of("unclean.leader.election.enable", unclean), Map.of());
    topic.produce(20);
    topic.pass(1);
    topic.stop(3, 2, 1);
    ByteBuffer committed = topic.disk(2).readFully(FIRST_SEGMENT);
    topic.damage(1, FIRST_SEGMENT, "truncate 0");
    topic.damage(1, SimulatedBroker.LOG_DIR.resolve("recovery-point-offset-checkpoint"), "delete");
    topic.damage(1, SimulatedBroker.LOG_DIR.resolve("replication-offset-checkpoint"), "delete");

    topic.start(1);
    topic.pass(1);
    topic.acknowledged.clear();
    topic.produce(21);
    topic.start(2, 3);
    topic.assertHealed();

    assertThat(topic.quarantined(2)).hasSize(1);
    for (Path folder : topic.quarantined(2)) {
      assertThat(topic.disk(2).readFully(folder.resolve(FIRST_SEGMENT.getFileName())))
          .isEqualTo(committed);
    }
  }

  @Test
  void aReplicaThatCopiedACompactedLogReopens() throws IOException {
    ReplicatedTopic topic =
        new ReplicatedTopic(
            Map.of("cleanup.policy", "compact", "segment.ms", "1000"),
            Map.of("log.cleaner.backoff.ms", "500"));
    topic.kill(3);
    topic.produce(20);
    topic.pass(2);
    topic.produce(1);
    topic.cluster.await(() -> topic.read(1).size() == 2);
    topic.start(3);
    topic.cluster.await(() -> topic.partition().isr().size() == 3);

    topic.kill(1, 2, 3);
    topic.start(3);
    topic.pass(1);

    assertThat(topic.read(3)).containsExactly("value-0019", "value-0020");
    assertThat(topic.quarantined(3)).isEmpty();
  }
}
