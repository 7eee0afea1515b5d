package io.barnabas.log;

import static io.barnabas.log.LogFixture.batch;
import static io.barnabas.log.LogFixture.segmentsOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.partition.PartitionLog;
import io.barnabas.protocol.ErrorCode;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** CORRUPT_MESSAGE stops consumers, so a file that the log itself deleted must not cause it. */
class OvertakenReadTest {
  @Test
  void aReadThatADeletionOvertakesIsSentElsewhere() {
    assertThat(outcomes(log -> log.read(8, 1000, 10, true), PartitionLog::delete))
        .containsOnly(ErrorCode.NONE, ErrorCode.NOT_LEADER_OR_FOLLOWER);
  }

  @Test
  void aReadThatATruncationOvertakesIsSentElsewhere() {
    assertThat(outcomes(log -> log.read(8, 1000, 10, true), log -> log.truncateTo(1)))
        .containsOnly(ErrorCode.NONE, ErrorCode.NOT_LEADER_OR_FOLLOWER);
  }

  @Test
  void aLookUpByTimeThatADeletionOvertakesIsSentElsewhere() {
    assertThat(outcomes(log -> log.offsetForTimestamp(0), PartitionLog::delete))
        .containsOnly(ErrorCode.NONE, ErrorCode.NOT_LEADER_OR_FOLLOWER);
  }

  private static Set<ErrorCode> outcomes(
      Function<PartitionLog, CompletionStage<?>> read,
      Function<PartitionLog, CompletionStage<?>> change) {
    Set<ErrorCode> outcomes = new HashSet<>();
    for (long seed = 0; seed < 40; seed++) {
      LogFixture fixture = new LogFixture(seed);
      PartitionLog written = fixture.open(segmentsOf(200), StartPoint.UNKNOWN);
      for (int i = 0; i < 20; i++) {
        fixture.append(written, batch("value " + i));
      }
      PartitionLog log = fixture.restart(written);
      // Queue other reads ahead on the lane.
      for (int i = 0; i < seed; i++) {
        log.read(0, 1000, 10, true);
      }
      CompletionStage<?> reading = read.apply(log);
      fixture.await(change.apply(log));
      try {
        fixture.await(reading);
        outcomes.add(ErrorCode.NONE);
      } catch (LogException e) {
        outcomes.add(e.error());
      }
    }
    return outcomes;
  }
}
