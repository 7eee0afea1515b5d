package io.barnabas.log.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.LogFixture;
import io.barnabas.log.StartPoint;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.segment.TailMemory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TailSweepTest {
  private static final int MEMORY_BYTES = 4 << 20;

  private final LogFixture fixture = new LogFixture(1, true, JournalTerms.DEFAULT, MEMORY_BYTES);
  private final PartitionLog log = fixture.open(LogFixture.CONFIG, StartPoint.UNKNOWN);
  private final TailMemory memory = fixture.journal().memory();

  @Test
  void aLightLoadNeverFillsTheMemory() {
    List<String> sent = new ArrayList<>();
    for (int second = 0; second < 100; second++) {
      sent.add(second + "x".repeat(50_000));
      fixture.append(log, LogFixture.batch(sent.getLast()));
      fixture.world.runFor(1_000_000_000L);
      assertThat(memory.usedBytes()).isLessThan(MEMORY_BYTES / 4);
    }

    log.advanceHighWatermark(log.writtenOffset());
    assertThat(fixture.readAll(log)).isEqualTo(sent);
  }

  @Test
  void aFewRecordsStayInMemoryForLateReaders() {
    fixture.append(log, LogFixture.batch("x".repeat(50_000)));
    fixture.world.runFor(60_000_000_000L);

    assertThat(memory.usedBytes()).isGreaterThan(50_000);
  }
}
