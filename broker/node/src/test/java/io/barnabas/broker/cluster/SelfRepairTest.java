package io.barnabas.broker.cluster;

import static io.barnabas.broker.cluster.ReplicatedTopic.FIRST_SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.simulated.FaultPlan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The log has three segments of ten 81-byte batches. Broker 1 is the last to stop and the first to
 * start.
 */
@Tag("slow")
class SelfRepairTest {
  private static ReplicatedTopic stopped(int minInSync, Map<String, String> settings) {
    ReplicatedTopic topic =
        new ReplicatedTopic(
            Map.of("min.insync.replicas", "" + minInSync, "segment.ms", "1000"), settings);
    for (int segment = 0; segment < 3; segment++) {
      topic.produce(10);
      topic.pass(2);
    }
    topic.stop(3, 2, 1);
    return topic;
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      t-0/00000000000000000000.log,       flip 75
      t-0/00000000000000000000.log,       delete
      t-0/00000000000000000010.log,       flip 88
      t-0/00000000000000000010.log,       flip 92
      t-0/00000000000000000010.log,       flip 96
      t-0/00000000000000000010.log,       truncate 162
      t-0/00000000000000000010.log,       delete
      t-0/00000000000000000020.log,       flip -3
      t-0/00000000000000000020.log,       flip -75
      t-0/00000000000000000020.log,       flip -74
      t-0/00000000000000000020.log,       flip -66
      t-0/00000000000000000020.log,       truncate -3
      t-0/00000000000000000020.log,       truncate -81
      t-0/00000000000000000020.log,       delete
      t-0/00000000000000000010.index,     delete
      t-0/00000000000000000030.snapshot,  flip 3
      t-0/leader-epoch-checkpoint,        flip 0
      t-0/leader-epoch-checkpoint,        flip 4
      t-0/leader-epoch-checkpoint,        delete
      t-0/partition.metadata,             flip 2
      t-0/partition.metadata,             flip -5
      t-0,                                delete
      meta.properties,                    flip 15
      meta.properties,                    truncate 20
      recovery-point-offset-checkpoint,   flip -3
      """)
  void damageToAFileOfTheLastLeaderHeals(String file, String how) throws IOException {
    for (int minInSync = 1; minInSync <= 2; minInSync++) {
      ReplicatedTopic topic = stopped(minInSync, Map.of());
      topic.damage(1, SimulatedBroker.LOG_DIR.resolve(file), how);

      topic.start(1, 2, 3);

      topic.assertHealed();
      assertThat(topic.quarantined(2)).isEmpty();
      assertThat(topic.quarantined(3)).isEmpty();
    }
  }

  @Test
  void aCorruptLogStartOffsetDeletesNothing() throws IOException {
    ReplicatedTopic topic = stopped(2, Map.of());
    topic
        .disk(1)
        .replace(
            SimulatedBroker.LOG_DIR.resolve("log-start-offset-checkpoint"),
            StandardCharsets.UTF_8.encode("0\n1\nt 0 25\n"));

    topic.start(1, 2, 3);

    topic.assertHealed();
  }

  @ParameterizedTest
  @ValueSource(strings = {"flip 480", "flip 412", "flip 405", "flip 420", "truncate 405"})
  void aCorruptBatchIsNotSentAndItsReplicaIsRepaired(String how) throws IOException {
    ReplicatedTopic topic = stopped(2, Map.of("log.scrub.bytes.per.second", "0"));
    topic.start(1, 2, 3);
    topic.cluster.await(() -> topic.partition().isr().size() == 3);
    topic.damage(1, FIRST_SEGMENT, how);
    ByteBuffer corrupt = topic.disk(1).readFully(FIRST_SEGMENT);

    assertThat(topic.read(1)).hasSizeLessThanOrEqualTo(5);
    topic.pass(2);

    assertThat(topic.read(topic.partition().leader())).isEqualTo(topic.acknowledged);
    topic.assertHealed();
    assertThat(
            topic
                .disk(1)
                .readFully(topic.quarantined(1).getFirst().resolve(FIRST_SEGMENT.getFileName())))
        .isEqualTo(corrupt);
  }

  @Test
  void aRepairWhoseFlushFailsLosesNothingThatOnlyTheJournalHas() throws IOException {
    ReplicatedTopic topic = stopped(2, Map.of());
    topic.start(1, 2, 3);
    topic.cluster.await(() -> topic.partition().isr().size() == 3);
    topic.produce(5);
    try (Warnings warnings = new Warnings()) {
      topic.damage(3, FIRST_SEGMENT.resolveSibling("00000000000000000010.log"), "delete");
      topic.disk(3).setFaults(segmentFailsOnce(FaultPlan.Kind.WRITE));
      topic.pass(30);
      assertThat(warnings.with("Replica of t-0 is corrupt")).isNotEmpty();
      assertThat(warnings.with("has lost records")).isEmpty();
    }
    topic.assertHealed();
  }

  private static FaultPlan segmentFailsOnce(FaultPlan.Kind kind) {
    return FaultPlan.onNth(
        1,
        it -> it.kind() == kind && it.path().toString().matches(".*/t-0/.*log"),
        FaultPlan.Fault.FAIL);
  }

  @Test
  void theScrubFindsWhatNobodyReadsAndOneQuarantineIsKept() throws IOException {
    ReplicatedTopic topic = stopped(2, Map.of());
    topic.start(1, 2, 3);
    try (Warnings warnings = new Warnings()) {
      for (int round = 1; round <= 2; round++) {
        topic.damage(3, FIRST_SEGMENT, "flip 75");
        topic.pass(20);
        assertThat(warnings.with("Replica of t-0 is corrupt")).hasSize(round);
        assertThat(topic.quarantined(3)).hasSize(1);
        topic.stop(3);
        topic.start(3);
      }
    }
    topic.assertHealed();
  }

  @ParameterizedTest
  @ValueSource(strings = {"flip -3", "flip -165"})
  void theLastCopyIsNeverCut(String how) throws IOException {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(1);
    topic.produce(5);
    topic.stop(2, 3);
    topic.produce(5);
    topic.stop(1);
    topic.damage(1, FIRST_SEGMENT, how);
    ByteBuffer corrupt = topic.disk(1).readFully(FIRST_SEGMENT);

    topic.start(1, 2, 3);
    topic.pass(40);

    assertThat(topic.partition().leader()).isEqualTo(1);
    assertThat(topic.disk(1).readFully(FIRST_SEGMENT)).isEqualTo(corrupt);
    assertThat(topic.fetch(1, 7).errorCode()).isNotZero();
  }

  /**
   * Leaves broker 2 as the last in-sync replica, and broker 1 with a longer log that diverges at
   * offset 5.
   */
  private static ReplicatedTopic diverged(String name) {
    ReplicatedTopic topic = new ReplicatedTopic(name, Map.of("segment.ms", "1000"), Map.of());
    topic.produce(5);
    topic.pass(2);
    topic.kill(3);
    topic.cluster.link(2, 1).cut();
    topic.cluster.link(1, 2).cut();
    WireClient client = topic.cluster.connect(1);
    for (int i = 0; i < 5; i++) {
      client.ask(9, Topics.request(1, name, Map.of(0, topic.nextBatch())));
    }
    topic.kill(1);
    topic.cluster.link(2, 1).heal();
    topic.cluster.link(1, 2).heal();
    topic.pass(1);
    topic.produce(3);
    topic.stop(2);
    return topic;
  }

  @Test
  void aLongerLogThatHasDivergedCostsNoCommittedRecord() throws IOException {
    ReplicatedTopic topic = diverged("t");
    topic.damage(2, FIRST_SEGMENT, "delete");

    topic.start(1, 2, 3);

    topic.assertHealed();
  }

  @ParameterizedTest
  @ValueSource(strings = {"t", "leader-epoch-checkpoint"})
  void aLongerLogThatHasDivergedDoesNotReplaceALastCopyThatDoesNotOpen(String name)
      throws IOException {
    ReplicatedTopic topic = diverged(name);
    topic.damage(
        2, SimulatedBroker.LOG_DIR.resolve(name + "-0/00000000000000000005.log"), "flip -3");

    topic.start(1, 2, 3);
    topic.pass(40);

    assertThat(topic.partition().leader()).isEqualTo(2);
    assertThat(topic.quarantined(2)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLostFirstSegmentIsNoticedWithoutOtherEvidence(boolean wasJustCompacted) throws IOException {
    ReplicatedTopic topic = stopped(2, Map.of());
    if (wasJustCompacted) {
      topic.disk(1).replace(Path.of(FIRST_SEGMENT + ".deleted"), ByteBuffer.allocate(0));
    } else {
      topic.damage(1, SimulatedBroker.LOG_DIR.resolve(".kafka_cleanshutdown"), "delete");
      topic.damage(
          1, SimulatedBroker.LOG_DIR.resolve("recovery-point-offset-checkpoint"), "delete");
    }
    topic.damage(1, FIRST_SEGMENT, "delete");
    topic.start(1, 2, 3);
    topic.assertHealed();
  }

  @Test
  void aFolderThatIsDeletedUnderARunningLeaderIsFetchedAgain() throws IOException {
    ReplicatedTopic topic = new ReplicatedTopic(Map.of("segment.ms", "1000"), Map.of());
    topic.produce(3);
    topic.pass(3);
    topic.damage(1, ReplicatedTopic.FOLDER, "delete");
    if (topic.tryProduce() == ErrorCode.NONE) {
      topic.acknowledged.add("value-0003");
    }

    topic.assertHealed();
  }

  @Test
  void metaPropertiesThatAreLostWhileRunningAreRestored() throws IOException {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(2);
    topic.produce(3);
    topic.damage(1, SimulatedBroker.LOG_DIR.resolve("meta.properties"), "delete");
    topic.assertHealed();
  }

  @Test
  void metaPropertiesOfASeparateMetadataDirectoryAreRestored() throws IOException {
    ReplicatedTopic topic = stopped(2, Map.of());
    Path file = SimulatedBroker.ROOT.resolve("metadata/meta.properties");
    ByteBuffer content =
        topic.disk(1).readFully(SimulatedBroker.LOG_DIR.resolve("meta.properties"));
    topic.disk(1).replace(file, content.duplicate());
    topic.start(1);
    topic.stop(1);
    topic.damage(1, file, "truncate 3");
    topic.start(1);
    assertThat(topic.disk(1).readFully(file)).isEqualTo(content);
  }

  @Test
  void aBrokerShutsDownThoughARepairWaitsForItsCheckpoints() throws IOException {
    ReplicatedTopic topic = stopped(2, Map.of());
    topic.start(1, 2, 3);
    topic
        .disk(3)
        .setFaults(
            operation ->
                operation.path().toString().contains("offset-checkpoint")
                    ? FaultPlan.Fault.FAIL
                    : FaultPlan.Fault.NONE);
    topic.damage(3, FIRST_SEGMENT, "flip 75");
    topic.pass(20);
    assertThat(topic.quarantined(3)).hasSize(1);
    topic.stop(3);
    topic.disk(3).setFaults(FaultPlan.NONE);
    topic.start(3);
    topic.assertHealed();
  }

  @Test
  void aNewMetadataDirectorySurvivesAnyPowerCut() {
    assertThat(
            ReplicatedTopic.withMinInSync(2)
                .disk(1)
                .sureFiles(SimulatedBroker.ROOT.resolve("metadata/__cluster_metadata-0")))
        .isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete", "truncate", "flip"})
  void aJournalThatIsDamagedBetweenItsScanAndItsReplayHeals(String how) throws IOException {
    ReplicatedTopic topic = ReplicatedTopic.withMinInSync(2);
    topic.produce(5);
    topic.kill(3, 2, 1);
    Path journal = SimulatedBroker.LOG_DIR.resolve("1.journal");
    int lastValue =
        new String(topic.disk(1).content(journal), StandardCharsets.ISO_8859_1)
            .lastIndexOf("value");
    topic
        .disk(1)
        .setFaults(
            operation ->
                operation.path().equals(ReplicatedTopic.FOLDER)
                    ? FaultPlan.Fault.FAIL
                    : FaultPlan.Fault.NONE);
    topic.start(1);
    topic.damage(1, journal, how.equals("delete") ? how : how + " " + lastValue);
    topic.disk(1).setFaults(FaultPlan.NONE);
    topic.start(2, 3);
    topic.assertHealed();
    assertThat(topic.quarantined(1)).hasSize(1);
  }
}
