package io.barnabas.log;

import static io.barnabas.log.LogFixture.CONFIG;
import static io.barnabas.log.LogFixture.DATA;
import static io.barnabas.log.LogFixture.IDENTITY;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.FaultPlan.Kind;
import io.barnabas.simulated.SeededRandomness;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs must not wait for syncs one after another, which would take minutes with many logs. */
@Tag("slow")
class ManyLogsTest {
  private static final long SYNC_NS = 1_000_000_000;

  private final List<String> values = new ArrayList<>();

  private void append(LogFixture fixture, PartitionLog log, int count) {
    for (int i = 0; i < count; i++) {
      String value = values.size() + "x".repeat(values.size() % 7 * 10);
      fixture.append(log, LogFixture.batchAt(1_000 + values.size(), value));
      values.add(value);
    }
  }

  private static PartitionLog killAndOpen(LogFixture fixture, PartitionLog log) {
    fixture.process.kill();
    fixture.process = fixture.world.start(fixture.volume, 1);
    return fixture.open(log.config(), new StartPoint(0, log.recoveryPoint(), false));
  }

  @ParameterizedTest
  @CsvSource({"1,journal", "20,journal", "1,flushed", "20,flushed", "1,closed", "20,closed"})
  void anIntactLogOpensAfterAKillWithoutASync(int batches, String state) {
    LogFixture fixture = new LogFixture(1, true);
    PartitionLog log = fixture.open(LogFixture.segmentsOf(1 << 20), StartPoint.UNKNOWN);
    append(fixture, log, batches);
    if (state.equals("flushed")) {
      fixture.await(log.flush());
    } else if (state.equals("closed")) {
      log = fixture.restart(log);
    }
    List<Path> synced = new ArrayList<>();
    fixture.volume.setFaults(
        operation -> {
          if (operation.kind() == Kind.SYNC || operation.kind() == Kind.SYNC_FOLDER) {
            synced.add(operation.path());
          }
          return Fault.NONE;
        });

    assertThat(killAndOpen(fixture, log).logEndOffset()).isEqualTo(batches);
    assertThat(synced).noneMatch(path -> path.startsWith(IDENTITY.folder()));
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 1 << 20})
  void whatAnOpeningLeavesUnsyncedSurvivesPowerCuts(int segmentBytes) {
    for (int seed = 0; seed < 40; seed++) {
      values.clear();
      SeededRandomness chance = new SeededRandomness(seed);
      LogFixture fixture = LogFixture.forModel(seed, true);
      PartitionLog log = fixture.open(LogFixture.segmentsOf(segmentBytes), StartPoint.UNKNOWN);
      for (int round = 0; round < 10; round++) {
        append(fixture, log, chance.nextInt(5));
        log = killAndOpen(fixture, log);
        switch (chance.nextInt(5)) {
          case 0 -> log = fixture.restart(log);
          case 1 -> fixture.await(log.flush());
          case 2 -> append(fixture, log, 1);
          default -> {}
        }
        log = fixture.crash(log);
        assertAllFound(fixture, log);
      }
    }
  }

  private void assertAllFound(LogFixture fixture, PartitionLog log) {
    log.advanceHighWatermark(log.writtenOffset());
    assertThat(fixture.readAll(log)).isEqualTo(values);
    for (long offset = 0; offset < values.size(); offset++) {
      assertThat(fixture.await(log.offsetForTimestamp(1_000 + offset)))
          .map(TimestampedOffset::offset)
          .contains(offset);
    }
  }

  @Test
  void firstAppendsDoNotWaitForTheSyncsOfOtherLogs() {
    LogFixture fixture = new LogFixture(1);
    fixture.world.useDiskThreads(Integer.MAX_VALUE); // only a shared lane can make them wait
    List<PartitionLog> logs = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      TopicPartition name = new TopicPartition("topic", i);
      var identity = new LogIdentity(DATA.resolve(name.toString()), name, IDENTITY.topicId());
      logs.add(
          fixture.await(
              PartitionLog.open(
                  fixture.shard(),
                  identity,
                  CONFIG,
                  StartPoint.UNKNOWN,
                  new LogListener() {},
                  null)));
    }
    fixture.volume.slowSyncsBy(SYNC_NS);

    long nowMs = fixture.shard().clock().wallMs();
    logs.forEach(log -> log.append(LogFixture.batchAt(nowMs, "a"), 0, AppendOrigin.CLIENT));
    fixture.world.runFor(4 * SYNC_NS);

    assertThat(logs).allMatch(log -> log.writtenOffset() == 1);
  }
}
