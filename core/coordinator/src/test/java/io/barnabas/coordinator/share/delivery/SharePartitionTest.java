package io.barnabas.coordinator.share.delivery;

import static io.barnabas.coordinator.share.delivery.AckRange.Type.ACCEPT;
import static io.barnabas.coordinator.share.delivery.AckRange.Type.REJECT;
import static io.barnabas.coordinator.share.delivery.AckRange.Type.RELEASE;
import static io.barnabas.coordinator.share.delivery.AckRange.Type.RENEW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.coordinator.share.delivery.ShareSettings.Scheduling;
import io.barnabas.environment.DividedMemory;
import io.barnabas.environment.StateMemory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SharePartitionTest {
  private static final List<Long> FIRST = List.of(0L);

  private final SharePartitionFixture scene = new SharePartitionFixture(1);

  private void produce(int batches, int recordsEach) {
    List<String> keys = Collections.nCopies(recordsEach, "");
    scene.run(
        () ->
            IntStream.range(0, batches).forEach(_ -> scene.log.append(keys, scene.world.wallMs())));
  }

  private void produce(String... keys) {
    scene.run(() -> scene.log.append(List.of(keys), scene.world.wallMs()));
  }

  /** How long it takes until a waiting fetch is woken and gets something. */
  private long msUntilDelivery() {
    long beganMs = scene.nowMs();
    do {
      scene.await(() -> scene.partition().whenAvailable(this));
    } while (scene
        .await(() -> scene.partition().acquire(new Demand("a", 1, true, 1, true, 1)))
        .ranges()
        .isEmpty());
    return scene.nowMs() - beganMs;
  }

  @Test
  void anAcknowledgementIsAnsweredOnlyWhenItIsStored() {
    produce(1, 2);
    scene.fetch("a", 2);
    scene.stateFailures = 1;

    var answer =
        scene
            .get(() -> scene.partition().acknowledge("a", List.of(new AckRange(0, 0, ACCEPT))))
            .toCompletableFuture();
    scene.acknowledge("a", List.of(1L), RENEW);
    scene.pass(5_000);
    assertThat(answer).isNotDone();

    scene.stateFailures = 0;
    scene.pass(1_000);
    assertThat(answer).isCompleted();
    assertThat(scene.stored().startOffset()).isEqualTo(1);
  }

  @Test
  void anAcknowledgementFailsWhenTheCoordinatorStaysAway() {
    produce(1, 1);
    scene.fetch("a", 1);
    scene.stateFailures = 1;

    assertThatThrownBy(() -> scene.acknowledge("a", FIRST, ACCEPT))
        .hasMessageContaining("not stored");
  }

  @Test
  void aResponseThatCannotBeSentLeavesTheMembersOtherLocksAlone() {
    produce(1, 2);
    scene.fetch("a", 1);
    Acquired unsent =
        scene.await(() -> scene.partition().acquire(new Demand("a", 1, true, 1_000, true, 1)));

    scene.run(() -> scene.partition().giveBack("a", unsent.ranges()));
    scene.pass(100);
    assertThat(scene.fetch("a", 2)).containsExactly(1L);
    scene.run(() -> scene.partition().giveBack("a", unsent.ranges()));
    scene.pass(100);

    assertThat(scene.fetch("b", 2)).isEmpty();
  }

  @Test
  void aLockExpiresUnlessItIsRenewed() {
    produce(1, 2);
    scene.fetch("a", 2);
    scene.pass(600);
    scene.acknowledge("a", FIRST, RENEW);
    scene.pass(600);

    assertThat(scene.fetch("b", 2)).containsExactly(1L);
  }

  @Test
  void eachLockAndBackOffEndsOnTimeThoughNothingElseHappens() {
    scene.scheduling = new Scheduling(5_000, 5_000, 0, false, false);
    produce(1, 3);
    scene.acknowledge("a", scene.fetch("a", 1), RELEASE);
    scene.fetch("b", 1);
    scene.pass(500);
    scene.fetch("c", 1);

    scene.pass(700);
    assertThat(scene.counts()).isEqualTo(new ShareCounts(0, 1, 2, 0, false));
    scene.pass(500);
    assertThat(scene.counts()).isEqualTo(new ShareCounts(0, 0, 3, 0, false));
    assertThat(msUntilDelivery()).isBetween(3_150L, 3_300L);
  }

  @Test
  void theBackOffDoublesUpToItsMaximumAndSurvivesALeaderChange() {
    scene.scheduling = new Scheduling(2_000, 7_000, 0, false, false);
    produce(1, 1);
    scene.fetch("a", 1);
    List<Long> seconds = new ArrayList<>();
    for (int attempt = 1; attempt < SharePartitionFixture.DELIVERY_LIMIT; attempt++) {
      scene.acknowledge("a", FIRST, RELEASE);
      scene.pass(1_000);
      scene.run(scene::changeLeader);
      seconds.add(1 + Math.round(msUntilDelivery() / 1000.0));
    }
    assertThat(seconds).containsExactly(2L, 4L, 7L, 7L);
  }

  /** The stored count of a finished record must still override that of its last failure. */
  @Test
  void aJobOutlastsAnyNumberOfFailuresAndStaysDone() {
    scene.retriesForever = true;
    scene.scheduling = new Scheduling(1, 1, 0, false, false);
    produce(1, 2);
    scene.fetch("a", 2);
    for (int i = 0; i < 2 * Byte.MAX_VALUE; i++) {
      scene.acknowledge("a", List.of(0L), RENEW);
      scene.acknowledge("a", List.of(1L), RELEASE);
      assertThat(scene.fetch("a", 1)).containsExactly(1L);
    }
    scene.acknowledge("a", List.of(1L), ACCEPT);
    scene.run(scene::changeLeader);
    assertThat(scene.fetch("b", 2)).isEqualTo(FIRST);
    assertThat(scene.fetch("b", 2)).isEmpty();
  }

  @Test
  void aHeldJobIsRedeliveredIfItsDeadLetterTopicIsUnset() {
    scene.deadLetterFailures = 1;
    produce(1, 1);
    for (int i = 0; i < SharePartitionFixture.DELIVERY_LIMIT; i++) {
      scene.acknowledge("a", scene.fetch("a", 1), RELEASE);
    }
    scene.pass(5_000);
    assertThat(scene.counts().isBlocked()).isTrue();
    scene.deadLetterTopic = null;
    scene.retriesForever = true;
    scene.pass(10_000);
    assertThat(scene.fetch("a", 1)).isEqualTo(FIRST);
    assertThat(scene.counts().isBlocked()).isFalse();
  }

  @Test
  void aDelayCountsFromTheTimestampButNotFromOneInTheFuture() {
    scene.scheduling = new Scheduling(0, 0, 5_000, false, false);
    scene.run(() -> scene.log.append(List.of(""), scene.world.wallMs() - 3_000));
    assertThat(msUntilDelivery()).isBetween(1_990L, 2_050L);
    scene.acknowledge("a", FIRST, ACCEPT);

    scene.run(() -> scene.log.append(List.of(""), scene.world.wallMs() + 3_600_000));
    assertThat(msUntilDelivery()).isBetween(4_990L, 5_050L);
  }

  @Test
  void aRecordWaitsForTheOneBeforeItWithTheSameKeyThroughRetriesAndLeaders() {
    scene.scheduling = new Scheduling(500, 500, 0, true, false);
    produce("x", "y", "x", "", "", "y");
    assertThat(scene.fetch("a", 10)).containsExactly(0L, 1L, 3L, 4L);
    scene.acknowledge("a", FIRST, RELEASE);
    scene.acknowledge("a", List.of(1L, 3L, 4L), ACCEPT);
    scene.run(scene::changeLeader);

    assertThat(scene.fetch("b", 10)).containsExactly(5L);
    scene.pass(500);
    assertThat(scene.fetch("b", 10)).containsExactly(0L);
    scene.acknowledge("b", FIRST, REJECT);
    assertThat(scene.fetch("b", 10)).containsExactly(2L);
  }

  private long consumeBehindAHeldRecord() {
    produce(50, 100);
    scene.fetch("slow", 1);
    long consumed = 0;
    for (List<Long> got = scene.fetch("b", 50); !got.isEmpty(); got = scene.fetch("b", 50)) {
      scene.acknowledge("b", got.stream().filter(at -> at % 2 == 0).toList(), ACCEPT);
      scene.acknowledge("b", got.stream().filter(at -> at % 2 == 1).toList(), REJECT);
      scene.acknowledge("slow", FIRST, RENEW);
      consumed += got.size();
    }
    return consumed;
  }

  @Test
  void aHeldRecordStopsTheWindowAsInKafka() {
    assertThat(consumeBehindAHeldRecord()).isEqualTo(99);
  }

  @Test
  void withTheBypassTheRestFlowsOnAndTheStateStaysSmall() {
    scene.scheduling = new Scheduling(0, 0, 0, false, true);

    assertThat(consumeBehindAHeldRecord()).isEqualTo(4_999);
    assertThat(scene.stored().batches()).hasSize(1);
    assertThat(scene.stored().deliveryCompleteCount()).isEqualTo(4_999);
    scene.run(scene::changeLeader);
    assertThat(scene.fetch("b", 50)).containsExactly(0L);
  }

  @Test
  void aMillionWaitingRecordsTakeNoMoreMemoryThanAThousand() {
    assertThat(Stream.of(1, 1_000).map(SharePartitionTest::footprintOf).distinct()).hasSize(1);
  }

  /** The reserved bytes and the stored batches, when all records fail and wait for their retry. */
  private static List<Long> footprintOf(int thousands) {
    SharePartitionTest test = new SharePartitionTest();
    SharePartitionFixture scene = test.scene;
    scene.scheduling = new Scheduling(60_000, 60_000, 0, true, false);
    test.produce(thousands, 1_000);
    for (List<Long> got = scene.fetch("a", 10); !got.isEmpty(); got = scene.fetch("a", 10)) {
      scene.acknowledge("a", got, RELEASE);
    }
    assertThat(scene.counts())
        .isEqualTo(new ShareCounts(thousands * 1_000L - 100, 0, 100, 0, false));
    return List.of(scene.memory.usedBytes(), (long) scene.stored().batches().size());
  }

  @Test
  void withoutMemoryTheWindowShrinksButMovesOn() {
    scene.memory = new LockMemory(StateMemory.fixed(2_560), new DividedMemory(0, 1).newPart());
    produce(1, 100);

    List<Long> got = scene.fetch("a", 100);
    assertThat(got).hasSize(LockMemory.GUARANTEED_RECORDS);
    scene.acknowledge("a", got, ACCEPT);
    assertThat(scene.fetch("a", 100)).hasSize(LockMemory.GUARANTEED_RECORDS);
    assertThatThrownBy(scene.memory::addPartition).hasMessageContaining("raise the heap");
  }

  @Test
  void aLastAttemptGoesAloneAndEndsAsAWholeDeadLetter() {
    produce("x", "y");
    for (int attempt = 1; attempt < SharePartitionFixture.DELIVERY_LIMIT; attempt++) {
      scene.acknowledge("a", scene.fetch("a", 2), RELEASE);
    }
    assertThat(scene.fetch("a", 2)).containsExactly(0L);
    scene.pass(2 * SharePartitionFixture.LOCK_MS);

    var letter = scene.deadLetters.getFirst();
    assertThat(
            List.of(
                SharePartitionFixture.text(letter.key()),
                SharePartitionFixture.text(letter.value())))
        .containsExactly("x", "v0");
    assertThat(
            letter.headers().stream()
                .map(it -> it.key() + "=" + SharePartitionFixture.text(it.value())))
        .containsExactly(
            "own=h0",
            "__dlq.errors.topic=topic",
            "__dlq.errors.partition=0",
            "__dlq.errors.offset=0",
            "__dlq.errors.group=group",
            "__dlq.errors.delivery.count=5",
            "__dlq.errors.message=Offset delivery count exceeded the threshold.");
  }

  @Test
  void aDeadLetterWithoutACopyNamesItsTopicId() {
    scene.deadLetterTopic = new ShareSettings.DeadLetters("dlq", false);
    produce(1, 1);
    scene.acknowledge("a", scene.fetch("a", 1), REJECT);
    scene.pass(1_000);

    assertThat(SharePartitionFixture.header(scene.deadLetters.getFirst(), "__dlq.errors.topic.id"))
        .isEqualTo(SharePartitionFixture.KEY.topicId().toString());
  }

  @Test
  void aNewLeaderCopiesARecordOnlyWhenItsHighWatermarkHasPassedIt() {
    scene.deadLetterFailures = 1;
    produce(1, 1);
    scene.acknowledge("a", scene.fetch("a", 1), REJECT);
    scene.run(scene::changeLeader);
    scene.pass(1_000);
    scene.deadLetterFailures = 0;
    scene.log.endOffset = 0;
    scene.run(scene::partition);
    scene.pass(1_000);

    scene.log.endOffset = 1;
    scene.pass(10_000);

    assertThat(scene.deadLetters)
        .map(it -> SharePartitionFixture.text(it.value()))
        .containsExactly("v0");
  }

  @Test
  void aDeadLetterThatCannotBeWrittenIsHeldAcrossLeaders() {
    scene.deadLetterFailures = 1;
    produce(1, 1);
    scene.acknowledge("a", scene.fetch("a", 1), REJECT);
    scene.run(scene::changeLeader);
    assertThat(scene.fetch("a", 1)).isEmpty();
    scene.pass(60_000);
    assertThat(scene.counts()).isEqualTo(new ShareCounts(0, 0, 0, 1, true));

    scene.deadLetterFailures = 0;
    scene.pass(10_000);
    assertThat(scene.deadOffsets()).containsExactly(0L);
    assertThat(scene.counts()).isEqualTo(new ShareCounts(0, 0, 0, 0, false));
  }

  @Test
  void aDeadLetterThatIsTooLargeHoldsNoOtherUp() {
    scene.maxDeadLetterBytes = 500;
    produce("x".repeat(1_000), "y", "z");
    scene.acknowledge("a", scene.fetch("a", 3), REJECT);
    scene.pass(10_000);

    assertThat(scene.deadOffsets()).containsExactly(1L, 2L);
    assertThat(scene.counts().isBlocked()).isTrue();
  }

  @Test
  void aCorruptBatchIsAnErrorAndIsNotSkipped() {
    produce(3, 1);
    scene.log.corrupt(1);

    assertThat(scene.fetch("a", 3)).containsExactly(0L);
    assertThatThrownBy(() -> scene.fetch("a", 3)).hasMessageContaining("checksum");
    assertThat(scene.counts().waiting()).isEqualTo(2);
  }

  @Test
  void theFirstStartOffsetIsKeptThoughNothingWasAcknowledged() {
    scene.reset = new ShareSettings.Reset.Latest();
    produce(1, 3);
    assertThat(scene.fetch("a", 9)).isEmpty();
    produce(1, 1);
    scene.run(scene::changeLeader);

    assertThat(scene.fetch("a", 9)).containsExactly(3L);
  }

  @Test
  void aGroupMayStartSomeTimeAgo() {
    scene.reset = new ShareSettings.Reset.ByDuration(5_000);
    produce(1, 1);
    scene.pass(10_000);
    produce(1, 1);

    assertThat(scene.fetch("a", 9)).containsExactly(1L);
  }

  @Test
  void aNewSessionSeesThatTheOffsetsWereReset() {
    produce(1, 2);
    scene.acknowledge("a", scene.fetch("a", 2), ACCEPT);
    scene.resetOffsets(2, 1);

    scene.run(() -> scene.partition().verify());
    scene.pass(20);

    assertThat(scene.fetch("b", 2)).containsExactly(1L);
  }
}
