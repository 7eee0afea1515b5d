package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.backup.ClusterRestore.Mode;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.TransactionalProducer;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.protocol.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the safeguards of backup and tiering do not get in the way in ordinary situations
 * that work on Kafka.
 */
@Tag("slow")
class OrdinaryDaysTest {
  private final BackedUpNode node = new BackedUpNode();

  private void takeStoreDown() {
    node.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, Long.MAX_VALUE);
  }

  /** Safeguard under test: a replica that may have lost its folder waits for the bucket. */
  @ParameterizedTest
  @CsvSource({"false,false,0", "false,true,5000", "true,true,5000"})
  void partitionsWithoutRecordsServeAfterARestartWhileTheStoreIsDown(
      boolean isTiered, boolean crashes, int ageMs) {
    node.start().awaitBackup();
    node.createTopic("t", isTiered);
    node.broker.runForMs(ageMs);
    takeStoreDown();
    if (!crashes) {
      node.broker.stop();
    }
    node.broker.crash();

    node.start().createTopic("new", isTiered);
    node.fill("t", 1);
    node.fill("new", 1);

    assertThat(node.read("t", 0)).hasSize(1);
  }

  /** Safeguard under test: after a crash, a log is compared with the bucket. */
  @ParameterizedTest
  @CsvSource({"false,false,100", "false,true,100", "true,false,100", "true,true,2100"})
  void aRestartWaitsForTheStoreOnlyAfterACrashAndBriefly(
      boolean crashes, boolean hangs, long limitMs) {
    node.start().createTopic("t", true);
    node.fill("t", 5);
    node.awaitBackup();
    if (!crashes) {
      node.broker.stop();
    }
    node.broker.crash();
    if (hangs) {
      node.bucket.delay(60_000_000_000L, 61_000_000_000L);
    } else {
      takeStoreDown();
    }
    node.broker.start();
    long beganMs = node.broker.world().wallMs();
    node.topics = new Topics(node.broker.connect());
    node.fill("t", 1);
    assertThat(node.broker.world().wallMs() - beganMs).isLessThan(limitMs);
  }

  @Test
  void aCrashDoesNotUndoARestoreToAnEarlierTime() throws IOException {
    node.start().createTopic("t", false);
    node.fill("t", 3);
    node.awaitBackup();
    node.chooseNow();
    node.fill("t", 3);
    node.awaitBackup();
    node.restore().start().broker.crash();
    node.start().awaitBackup();
    assertThat(node.read("t", 0)).hasSize(3);
  }

  /** A folder that was not yet durable looks the same as a deleted folder that held records. */
  @Test
  void aTopicThatWasCreatedAtThePowerCutServesAsSoonAsTheStoreAnswers() {
    node.start().awaitBackup();
    node.createTopic("t", false);
    node.broker.crash();

    node.start().fill("t", 1);

    assertThat(node.read("t", 0)).hasSize(1);
  }

  /** Safeguard under test: commits and deletions wait while a restore point is taken. */
  @Test
  void aSlowStoreHoldsUpNoCommitAndNoDeletionForLong() {
    node.start().topics.create("t", 1);
    var producer = new TransactionalProducer(node.broker, "p");
    node.bucket.delay(1_500_000_000, 1_900_000_000);

    for (int round = 1; round <= 100; round++) {
      long beganMs = node.broker.world().wallMs();
      assertThat(producer.write("t", 0)).isEqualTo(ErrorCode.NONE);
      producer.end(true);
      assertThat(node.broker.world().wallMs() - beganMs).isLessThan(300);
      node.broker.runForMs(300);
      node.deleteRecords("t", 2L * round);
      assertThat(node.broker.world().wallMs() - beganMs).isLessThan(6_000);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void retentionAndCompactionGoOnWhileTheBackupCannot(boolean isSlow) {
    node.start().createTopic("t", false);
    node.configure("t", "retention.bytes", "400");
    node.topics.create(
        "keyed",
        1,
        Map.of("cleanup.policy", "compact", "segment.ms", "200", "min.cleanable.dirty.ratio", "0"));
    node.awaitBackup();
    if (isSlow) {
      node.configure("", "remote.log.manager.copy.max.bytes.per.second", "1");
    } else {
      takeStoreDown();
    }

    for (int i = 0; i < 100; i++) {
      node.fill("t", 1);
      node.fill("keyed", 1);
      node.broker.runForMs(500);
    }

    assertThat(node.fetch("t", 75).errorCode()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
    assertThat(node.read("keyed", 0)).hasSizeLessThan(30);
  }

  /** Safeguard under test: a restore rejects a wrong key. */
  @Test
  void aNewKeyGoesOnWithTheSameBucket() throws IOException {
    node.start().topics.create("t", 1);
    node.fill("t", 1);
    node.awaitBackup();
    node.broker.set("remote.backup.key", "Q".repeat(43)).crash();
    node.start().fill("t", 1);
    node.awaitMerge();

    assertThat(node.troubles()).isEmpty();
    assertThat(node.restore().start().read("t", 0)).hasSize(2);
  }

  /** Safeguard under test: a new cluster refuses to start on a bucket that holds a backup. */
  @Test
  void otherProgramsObjectsDoNotPassForABackup() {
    for (String key : List.of("metadata/00000-table.metadata.json", "backup/dump.sql")) {
      node.await(node.store().put(key, ByteBuffer.allocate(1)));
    }

    node.start().awaitBackup();

    assertThat(node.troubles()).isEmpty();
    assertThat(node.points()).isNotEmpty();
  }

  /** Safeguard under test: a restore is refused while the bucket's owner is writing. */
  @ParameterizedTest
  @ValueSource(longs = {-3_600_000, 0, 3_600_000})
  void aRestoreTellsALiveOwnerFromADeadOneWhateverItsOwnClockSays(long skewMs) throws IOException {
    node.start().topics.create("t", 1);
    node.fill("t", 1);
    node.awaitBackup();
    node.operatorMachine.jumpWallClock(skewMs);

    assertThatThrownBy(() -> node.plan(Mode.RESTORE)).hasMessageContaining("is running");
    assertThat(node.restore().start().read("t", 0)).hasSize(1);
  }

  /**
   * Safeguards under test: a restore rejects a partial point, and an open transaction stops segment
   * uploads.
   */
  @Test
  void aLongTransactionAndAnIdleTopicLeaveThePointsComplete() {
    node.start().createTopic("t", true);
    node.topics.create("idle", 3);
    node.awaitBackup();
    var producer = new TransactionalProducer(node.broker, "p");
    for (int i = 0; i < 50; i++) {
      producer.write("t", 0);
      node.broker.runForMs(1_000);
    }

    assertThat(node.points()).isNotEmpty().allMatch(RestorePoint.Name::isComplete);
    assertThat(node.troubles()).isEmpty();
  }
}
