package io.barnabas.broker.cluster;

import static io.barnabas.broker.cluster.ReplicatedTopic.FIRST_SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.protocol.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the tail of a log is not mistaken for a torn write when it has left the journal but
 * is not yet in a checkpoint.
 */
@Tag("slow")
class FlushedEndTest {
  private static final Path FLUSHED = SimulatedBroker.LOG_DIR.resolve("journal-flushed-offsets");

  private final ReplicatedTopic topic =
      new ReplicatedTopic(
          Map.of("min.insync.replicas", "1"),
          Map.of(
              "log.journal.file.bytes",
              "1048576",
              "log.journal.files",
              "2",
              "log.journal.bypass.bytes",
              "2000000"));

  @BeforeEach
  void pushTheRecordsOutOfTheJournal() {
    Topics others = new Topics(topic.cluster.connect(1));
    others.create("busy", 4);
    topic.pass(1);
    topic.produce(20);
    for (int round = 0; round < 12; round++) {
      assertThat(others.produce("busy", topic.partitionLedBy("busy", 1), Topics.batch(400_000)))
          .extracting(Topics::error)
          .isEqualTo(ErrorCode.NONE);
    }
    topic.kill(3, 2, 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"flip 70", "flip -3", "truncate 0", "truncate -1", "delete"})
  void theLastLeaderYieldsToAReplicaThatHasIt(String how) throws IOException {
    topic.damage(1, FIRST_SEGMENT, how);

    topic.start(1);
    topic.pass(2);
    topic.start(2, 3);

    topic.assertHealed();
    assertThat(topic.quarantined(2)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"flip 1", "flip 30", "truncate 0", "truncate -1", "delete"})
  void anIntactLogLeadsAtOnceWhateverBecameOfTheOffsets(String how) throws IOException {
    topic.damage(1, FLUSHED, how);

    topic.start(1);
    topic.pass(1);

    assertThat(topic.read(1)).isEqualTo(topic.acknowledged);
  }
}
