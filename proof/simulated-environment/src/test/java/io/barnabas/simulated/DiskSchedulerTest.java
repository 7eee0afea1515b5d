package io.barnabas.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.DiskLoad;
import io.barnabas.environment.DiskMeter;
import io.barnabas.environment.DiskScheduler;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Commits beside endless background work, on a simulated gp3 volume. */
class DiskSchedulerTest {
  private static final long MS_NS = 1_000_000;
  private static final long CAP = 125_000_000;

  private final SimulatedWorld world = new SimulatedWorld(1);
  private final SimulatedVolume volume = world.newVolume(Path.of("/data"));
  private final List<Shard> shards;
  private final DiskScheduler scheduler;
  private final List<Long> commitsNs = new ArrayList<>();

  DiskSchedulerTest() {
    volume.cap(new DiskCaps(CAP, 3_000, MS_NS));
    shards = List.copyOf(world.start(volume, 2).shards());
    scheduler = shards.getFirst().disk().scheduler(shards.getFirst().clock());
  }

  private DiskWork<Boolean> transfer(long bytes) {
    return _ -> {
      volume.device.transfer(bytes);
      return true;
    };
  }

  private void commitForEver() {
    Shard shard = shards.getFirst();
    DiskWork<Boolean> commit =
        it -> {
          long startNs = shard.clock().monotonicNs();
          scheduler.commit(it, 4_096, transfer(4_096));
          return commitsNs.add(shard.clock().monotonicNs() - startNs);
        };
    Stages.watch(
        Stages.repeat(
            shard,
            () -> Stages.after(shard, 10).thenCompose(_ -> shard.disk().lane(0).submit(commit))));
    world.runFor(500 * MS_NS);
  }

  private void flood(DiskUse use) {
    for (int key = 0; key < 32; key++) {
      Shard shard = shards.get(key % 2);
      Lane lane = shard.disk().lane(use, key);
      shard.execute(
          () ->
              Stages.watch(
                  Stages.repeat(shard, () -> lane.submit(transfer(DiskMeter.REQUEST_BYTES)))));
    }
  }

  private double shareOf(DiskUse use) {
    return scheduler.load().perSecond().get(use).bytes() / CAP;
  }

  @Test
  void commitsGoFirstThenReadersAndHousekeepingDoesNotStarve() {
    commitForEver();
    flood(DiskUse.COLD_READ);
    flood(DiskUse.COMPACTION);
    world.runFor(2_000 * MS_NS);
    commitsNs.clear();
    world.runFor(40_000 * MS_NS);

    assertThat(Collections.max(commitsNs)).isLessThan(15 * MS_NS);
    assertThat(shareOf(DiskUse.COLD_READ)).isBetween(0.8, 0.95);
    assertThat(shareOf(DiskUse.COMPACTION)).isBetween(0.05, 0.15);
  }

  @Test
  void housekeepingUsesAllSpareCapacityWhileTheCapChanges() {
    commitForEver();
    flood(DiskUse.UPLOAD);
    for (double factor : List.of(1.0, 3.0, 0.25)) {
      volume.cap(new DiskCaps((long) (factor * CAP), 3_000, MS_NS));
      world.runFor(60_000 * MS_NS);

      assertThat(shareOf(DiskUse.UPLOAD) / factor).isBetween(0.9, 1.1);
      assertThat(scheduler.load().shortage()).isEqualTo(DiskLoad.Shortage.NONE);
    }
  }

  @Test
  void aReplayGetsNearlyAllThatIsReadBesideTheScrub() {
    commitForEver();
    flood(DiskUse.COLD_READ);
    flood(DiskUse.SCRUB);
    world.runFor(60_000 * MS_NS);

    assertThat(shareOf(DiskUse.SCRUB)).isBetween(0.001, shareOf(DiskUse.COLD_READ) / 20);
  }

  private void needDeviceForAppends() {
    Shard shard = shards.getFirst();
    Stages.watch(
        Stages.repeat(
            shard,
            () ->
                Stages.after(shard, 100)
                    .thenRun(scheduler::noteUrgentRebuild)
                    .thenApply(_ -> true)));
  }

  @ParameterizedTest
  @EnumSource(names = {"APPEND", "COLD_READ", "REBUILD"})
  void allHousekeepingTogetherStaysWithinItsShare(DiskUse beside) {
    List<DiskUse> uses = List.of(DiskUse.UPLOAD, DiskUse.COMPACTION);
    commitForEver();
    if (beside == DiskUse.APPEND) {
      needDeviceForAppends();
    } else {
      flood(beside);
    }
    uses.forEach(this::flood);

    world.runFor(200_000 * MS_NS);
    assertThat(uses.stream().mapToDouble(this::shareOf).sum()).isBetween(0.1, 0.21);
    scheduler.noteRoom(20, 100);
    world.runFor(60_000 * MS_NS);
    assertThat(uses.stream().mapToDouble(this::shareOf).sum()).isBetween(0.25, 0.5);
  }

  @ParameterizedTest
  @EnumSource(names = {"UPLOAD", "COMPACTION", "MOVE"})
  void housekeepingGetsMoreTimeAsItFallsBehindAndAsTheDiskFills(DiskUse use) {
    commitForEver();
    needDeviceForAppends();
    flood(use);

    world.runFor(25_000 * MS_NS);
    assertThat(shareOf(use)).isLessThan(0.1);
    world.runFor(600_000 * MS_NS);
    double withRoom = shareOf(use);
    assertThat(withRoom).isBetween(0.1, 0.2);
    scheduler.noteRoom(20, 100);
    world.runFor(30_000 * MS_NS);
    assertThat(shareOf(use)).isBetween(1.5 * withRoom, 0.5);
  }

  /** As after an outage of the bucket or a restart, when the backlog is older than the work. */
  @ParameterizedTest
  @CsvSource({"UPLOAD, 10, 60", "UPLOAD, 0, 30", "COMPACTION, 5, 30", "MOVE, 5, 30"})
  void housekeepingGetsItsShareSoonerTheLessRoomIsLeft(DiskUse use, int room, int seconds) {
    commitForEver();
    needDeviceForAppends();
    scheduler.noteRoom(room, 100);
    flood(use);

    world.runFor(seconds * 1_000L * MS_NS);
    assertThat(shareOf(use)).isBetween(0.15, 0.5);
  }

  @Test
  void aShortCompactionLeavesProducersAloneOnADiskThatIsFourFifthsFull() {
    commitForEver();
    needDeviceForAppends();
    scheduler.noteRoom(20, 100);
    flood(DiskUse.COMPACTION);

    world.runFor(25_000 * MS_NS);
    assertThat(shareOf(DiskUse.COMPACTION)).isLessThan(0.1);
  }

  private void hangAllTurns() {
    for (int i = 0; i < 100; i++) {
      Stages.watch(
          scheduler.turn(shards.getFirst(), DiskUse.COLD_READ).run(CompletableFuture::new));
    }
  }

  @Test
  void hungWorkDelaysOtherClassesOnlyBriefly() {
    hangAllTurns();
    var flush =
        scheduler.turn(shards.getFirst(), DiskUse.FLUSH).run(Stages::done).toCompletableFuture();

    assertThat(world.runUntil(flush::isDone, 100 * MS_NS)).isFalse();
    assertThat(world.runUntil(flush::isDone, 1_000 * MS_NS)).isTrue();
  }

  @Test
  void aHurriedTurnStartsAtOnce() {
    hangAllTurns();
    DiskScheduler.Turn turn = scheduler.turn(shards.getFirst(), DiskUse.FLUSH);
    var flush = turn.run(Stages::done).toCompletableFuture();

    turn.hurry();

    assertThat(world.runUntil(flush::isDone, 10 * MS_NS)).isTrue();
  }

  @Test
  void aLaneKeepsItsOrderWhileOtherShardsCompete() {
    commitForEver();
    flood(DiskUse.COLD_READ);
    List<Integer> done = new ArrayList<>();
    Lane lane = shards.getFirst().disk().lane(DiskUse.COLD_READ, 99);
    IntStream.range(0, 500).forEach(it -> Stages.watch(lane.submit(_ -> done.add(it))));
    world.runFor(10_000 * MS_NS);

    assertThat(done).hasSize(500).isSorted();
  }
}
