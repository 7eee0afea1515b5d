package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedCluster;
import io.barnabas.broker.simulated.Warnings;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.Extent;
import io.barnabas.remotelog.catalog.RemotePartition;
import io.barnabas.simulated.FaultPlan;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a tiered partition against competing leaders and delayed requests. Three records fill a
 * segment.
 */
@Tag("slow")
class TieringRacesTest {
  private final TieredTopic tiered = new TieredTopic().fill(19);
  private final ReplicatedTopic topic = tiered.topic;
  private final String key = tiered.keys("/catalog/").getFirst();
  private final Catalog catalog = Catalog.decode(key, tiered.bucket.content().get(key));
  private final RemotePartition objects =
      new RemotePartition(tiered.bucket.connect(), key.substring(0, key.indexOf("catalog/")));

  private Catalog.Author rival(long number) {
    Catalog.Author last = catalog.author();
    return new Catalog.Author(new Attempt(number, 7), last.generation(), last.leaderEpoch(), 0);
  }

  /**
   * A reader that trusted the late catalog would treat the committed objects of that number as
   * orphans, and delete them.
   */
  @Test
  void aLateWriteOfAFreedNumberIsNotTakenForTheCatalog() {
    Catalog next = catalog.by(rival(catalog.number() + 1));
    tiered.bucket.delay(1_800_000_000, 1_800_000_000);
    CompletionStage<Catalog> read = objects.latest();
    topic.pass(1);
    tiered.bucket.delay(1_000, 1_000);
    CompletionStage<Boolean> late =
        objects.commit(next).thenCompose(_ -> objects.commit(catalog.by(rival(catalog.number()))));
    topic.pass(2);
    assertThat(late).isCompletedWithValue(false);
    assertThat(read).isCompletedWithValue(next);
  }

  @Test
  void aSegmentThatWasEmptiedWhileActiveLeavesTheDisk() {
    tiered.deleteRecords(19);
    topic.pass(2);
    assertThat(Stream.of(1, 2, 3).map(tiered::localStart)).containsOnly(19L);
  }

  @Test
  void deletedRecordsStayDeletedWithoutTheDirectorysCheckpoints() throws IOException {
    tiered.set("min.insync.replicas=2");
    tiered.deleteRecords(14);
    topic.kill(3, 2, 1);
    for (String name : List.of("log-start-offset-checkpoint", "replication-offset-checkpoint")) {
      topic.damage(1, ReplicatedTopic.FOLDER.resolveSibling(name), "delete");
    }
    topic.start(1);
    tiered.cluster.await(() -> topic.partition().leader() == 1);
    topic.pass(1);
    assertThat(tiered.offset(-2)).isEqualTo(14);
  }

  @Test
  void aReplicaThatLostTheSegmentInWhichAnEpochBeganDoesNotCutTheCatalog() throws IOException {
    tiered.set("local.retention.bytes=-1");
    topic.stop(1);
    topic.pass(2);
    tiered.fill(12);
    topic.stop(3);
    while (tiered.localStart(3) < 24) {
      topic.damage(
          3, ReplicatedTopic.FOLDER.resolve("%020d.log".formatted(tiered.localStart(3))), "delete");
    }
    tiered.set("local.retention.bytes=500");
    topic.start(3, 1);
    topic.pass(10);
    topic.stop(1, 2);
    topic.pass(3);
    assertThat(tiered.keys(".diverged")).isEmpty();
    tiered.assertStartsAt(0);
  }

  @Test
  void whatAnotherLeaderHasExpiredIsNoCorruption() {
    List<Extent> kept = catalog.extents().stream().skip(1).toList();
    objects.commit(
        new Catalog(
            rival(catalog.number() + 1),
            3,
            catalog.endOffset(),
            kept.getFirst().attempt().number() - 1,
            catalog.epochs(),
            kept));
    topic.pass(1);
    tiered.keys("00000.").forEach(tiered.bucket::remove);
    assertThat(topic.fetch(1, 0).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
    topic.pass(2);
    tiered.assertStartsAt(3);
  }

  @Test
  void aCrashDuringAFullTruncationOnAFullDiskIsNoCorruption() throws IOException {
    topic.stop(3);
    topic.start(3);
    topic.assertHealed(); // the journal now starts in the middle of the log
    tiered.cluster.link(3, 1).cut();
    tiered.cluster.link(3, SimulatedCluster.CONTROLLER).cut();
    topic.pass(10);
    tiered.fill(30);
    topic
        .disk(3)
        .setFaults(
            it ->
                it.kind() == FaultPlan.Kind.WRITE
                        && it.path().toString().matches(".*(\\.journal|/t-0/.*)")
                    ? FaultPlan.Fault.FAIL
                    : FaultPlan.Fault.NONE);
    try (Warnings warnings = new Warnings()) {
      tiered.cluster.link(3, 1).heal();
      tiered.cluster.link(3, SimulatedCluster.CONTROLLER).heal();
      topic.pass(5);
      assertThat(warnings.with("Full truncation of t-0 failed")).isNotEmpty();
      topic.kill(3);
      topic.disk(3).setFaults(FaultPlan.NONE);
      topic.start(3);

      topic.assertHealed();
      assertThat(warnings.with("Replica of t-0")).noneMatch(it -> it.contains("ERROR"));
    }
    assertThat(topic.quarantined(3)).isEmpty();
  }
}
