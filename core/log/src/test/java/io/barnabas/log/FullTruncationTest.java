package io.barnabas.log;

import static io.barnabas.log.LogFixture.IDENTITY;
import static io.barnabas.log.LogFixture.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Stages;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.FaultPlan.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The disk fills at each step in turn, and the broker restarts with its old checkpoints. */
@Tag("slow")
class FullTruncationTest implements LogListener {
  private static final int STEPS = 80;
  private LogFixture fixture;
  private PartitionLog log;
  private StartPoint checkpointed;
  private final List<Corruption> reported = new ArrayList<>();

  @Override
  public void onCorruption(PartitionLog corrupt, Corruption found) {
    reported.add(found);
  }

  private void fillAt(int step) {
    fixture = new LogFixture(step, true);
    log = fixture.open(LogFixture.segmentsOf(300), StartPoint.UNKNOWN);
    for (int i = 0; i < 10; i++) {
      log = i == 6 ? fixture.restart(log) : log;
      fixture.append(log, batch("a"));
    }
    checkpointed = new StartPoint(0, log.recoveryPoint(), false);
    long full = fixture.volume.operations() + step;
    fixture.volume.setFaults(
        it -> it.number() > full && it.kind() == Kind.WRITE ? Fault.FAIL : Fault.NONE);
  }

  private void restart() {
    fixture.process.crash();
    fixture.volume.setFaults(FaultPlan.NONE);
    fixture.process = fixture.world.start(fixture.volume, 1);
    log = fixture.open(log.config(), checkpointed, this);
    assertThat(reported).isEmpty();
  }

  @Test
  void aLogThatBeganAnewOpensAtItsNewStart() {
    for (int step = 0; step < STEPS; step++) {
      fillAt(step);
      fixture.await(log.delete());
      StartPoint start = new StartPoint(100, 100, false);
      fixture.await(
          Stages.settled(
              PartitionLog.open(
                  fixture.shard(), IDENTITY, log.config(), start, this, fixture.journal())));
      restart();
      assertThat(log.logEndOffset()).as("step %d", step).isEqualTo(100);
    }
  }

  @Test
  void deletedSegmentsAreNotMissed() {
    for (int step = 0; step < STEPS; step++) {
      fillAt(step);
      fixture.await(Stages.settled(log.deleteRecordsBefore(10)));
      if (log.unavailable().isPresent()) {
        fixture.await(Stages.settled(log.reopen()));
      }
      restart();
      assertThat(log.logEndOffset()).as("step %d", step).isEqualTo(10);
    }
  }
}
