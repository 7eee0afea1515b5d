package io.barnabas.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStoreException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests restores after the broker's wall clock has been wrong for a while. */
@Tag("slow")
class ClockJumpTest {
  private static final long HOUR_MS = 3_600_000;
  private static final long YEAR_MS = 365 * 24 * HOUR_MS;

  private final BackedUpNode node = new BackedUpNode().start();

  static LongStream jumps() {
    return LongStream.of(-YEAR_MS, -HOUR_MS, -10_000, HOUR_MS, YEAR_MS);
  }

  @BeforeEach
  void backUp() {
    node.topics.create("t", 1, Map.of("message.timestamp.after.max.ms", "" + Long.MAX_VALUE));
    node.fill("t", 100);
    node.awaitBackup();
  }

  private void deleteRecordsDuringJump(long byMs) {
    node.broker.jumpClock(byMs);
    node.deleteRecords("t", 100);
    node.broker.runForMs(4_000);
    node.broker.jumpClock(-byMs);
    node.awaitBackup();
  }

  private void assertTimesAreTrue() {
    List<RestorePoint.Name> points = node.points();
    assertThat(points).extracting(RestorePoint.Name::timeMs).isSorted().doesNotHaveDuplicates();
    assertThat(points).allMatch(it -> Math.abs(it.timeMs() - it.storedMs()) < 1_000);
  }

  @ParameterizedTest
  @MethodSource("jumps")
  void aListedTimeGivesTheListedPoint(long byMs) throws IOException {
    node.choice = new RestorePoints.Choice(Optional.of(node.points().getLast().time()), false);
    deleteRecordsDuringJump(byMs);

    assertThat(node.restore().start().read("t", 0)).hasSize(100);
  }

  @ParameterizedTest
  @MethodSource("jumps")
  void theTimeBeforeAnAccidentGivesAPointBeforeIt(long byMs) throws IOException {
    node.chooseNow();
    deleteRecordsDuringJump(byMs);

    assertTimesAreTrue();
    assertThat(node.restore().start().read("t", 0)).hasSize(100);
  }

  @ParameterizedTest
  @ValueSource(longs = {-YEAR_MS, -HOUR_MS, HOUR_MS, YEAR_MS})
  void aBrokerThatStartsWithAWrongClockDatesItsPointsByTheStore(long byMs) {
    node.broker.crash();
    node.bucket.refuse(ObjectStoreException.Reason.UNAVAILABLE, 2_000_000_000L);
    node.broker.start();
    node.broker.jumpClock(byMs);
    node.broker.runForMs(2 * BackedUpNode.LAG_MS);

    assertTimesAreTrue();
    assertThat(node.points().getLast().timeMs())
        .isGreaterThan(node.broker.world().wallMs() - 3_000);
  }

  @ParameterizedTest
  @MethodSource("jumps")
  void aClockThatStaysWrongNeitherHidesNorInventsALag(long byMs) {
    node.broker.jumpClock(byMs);
    node.awaitBackup();
    assertThat(node.troubles()).isEmpty();

    node.configure("", "remote.log.manager.copy.max.bytes.per.second", "1");
    node.put("t", "k", "v".repeat(10_000));
    node.awaitBackup();
    node.fill("t", 1);
    node.awaitMerge();
    assertThat(node.troubles())
        .singleElement()
        .asString()
        .matches("the backup is \\d\\d s behind.*");
  }

  @ParameterizedTest
  @MethodSource("jumps")
  void pointsExpireInTimeWhileTheClockStaysWrong(long byMs) {
    node.broker.jumpClock(byMs);
    node.broker.runForMs(3 * BackedUpNode.WINDOW_MS);

    assertThat(node.broker.world().wallMs() - node.points().getFirst().storedMs())
        .isBetween((long) BackedUpNode.WINDOW_MS, 2L * BackedUpNode.WINDOW_MS);
  }
}
