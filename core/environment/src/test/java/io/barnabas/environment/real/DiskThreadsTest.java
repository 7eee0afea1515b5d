package io.barnabas.environment.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.CommitLane;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Disk;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Lane;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class DiskThreadsTest {
  private final DiskThreads threads = new DiskThreads(new NioVolume(), 3);
  private final ThreadShard first = new ThreadShard(0, threads);
  private final ThreadShard second = new ThreadShard(1, threads);

  @AfterEach
  void end() {
    threads.close();
    first.close();
    second.close();
  }

  @Test
  void workOfALaneIsDoneAndCompletedInOrderOnItsShard() throws Exception {
    int count = 20_000;
    List<Integer> done = new ArrayList<>();
    List<Integer> completed = new ArrayList<>();
    CompletableFuture<Void> end = new CompletableFuture<>();
    first.execute(
        () -> {
          Lane lane = first.disk().lane(7);
          for (int i = 0; i < count; i++) {
            int number = i;
            CompletionStage<Boolean> stage = lane.submit(volume -> done.add(number));
            stage.thenAccept(ignored -> noteOn(first, number, completed, count, end));
          }
        });
    end.get();
    List<Integer> expected = IntStream.range(0, count).boxed().toList();
    assertThat(done).isEqualTo(expected);
    assertThat(completed).isEqualTo(expected);
  }

  @Test
  void workGoesToTheStandInOfAThreadThatTheSystemRefuses() throws Exception {
    ThreadFactory refused =
        task ->
            new Thread(task, "refused") {
              @Override
              public void start() {
                throw new OutOfMemoryError("unable to create native thread");
              }
            };
    DiskThread standIn =
        new DiskThread(
            Thread.ofPlatform().name("stand-in").factory(), new NioVolume(), new CallClock(), null);
    DiskThread thread = new DiskThread(refused, new NioVolume(), new CallClock(), standIn);
    standIn.start();
    try {
      Lane lane = new ShardLane(first, thread);
      for (int i = 0; i < 2; i++) {
        assertThat(lane.submit(_ -> Thread.currentThread().getName()).toCompletableFuture().get())
            .isEqualTo("stand-in");
      }
    } finally {
      thread.finish();
      standIn.finish();
      thread.awaitEnd();
      standIn.awaitEnd();
    }
  }

  @Test
  void blockedLanesHoldNeitherAnotherDirectoryNorTheWriteLane() throws Exception {
    Path bad = Path.of("bad");
    Path good = Path.of("good");
    Path metadata = Path.of("metadata");
    CompletableFuture<Void> device = new CompletableFuture<>();
    try (DiskThreads own = DiskThreads.of(new NioVolume(), 2, 1, List.of(bad, good), metadata)) {
      Disk disk = own.diskOf(first);
      try {
        for (int key = 0; key < 16; key++) {
          var _ = disk.of(bad).lane(key).submit(_ -> device.join());
          var _ =
              disk.of(bad.toAbsolutePath()).lane(DiskUse.COLD_READ, key).submit(_ -> device.join());
        }
        for (Disk other : List.of(disk, disk.of(good), disk.of(metadata))) {
          assertThat(other.longestCallMs()).isZero();
          other.lane(0).submit(_ -> true).toCompletableFuture().get();
          other.lane(DiskUse.COLD_READ, 0).submit(_ -> true).toCompletableFuture().get();
        }
        disk.of(bad).lane(DiskUse.APPEND, 0).submit(_ -> true).toCompletableFuture().get();
      } finally {
        device.complete(null);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"8,1,1, 1,7,2", "8,5,1, 5,8,2", "8,63,1, 63,8,16", "8,63,12, 6,8,2", "1,4,1, 0,1,2"})
  void theThreadsFollowTheMachine(
      int ioThreads, int shards, int directories, int writers, int others, int coldReaders) {
    assertThat(DiskThreads.Counts.of(ioThreads, shards, directories))
        .isEqualTo(new DiskThreads.Counts(writers, others, coldReaders));
  }

  @Test
  void theWriteLanesOfManyShardsDoNotWaitForOtherWork() throws Exception {
    Path directory = Path.of("data");
    CompletableFuture<Void> device = new CompletableFuture<>();
    try (DiskThreads own = DiskThreads.of(new NioVolume(), 8, 15, List.of(directory), directory)) {
      Disk disk = own.diskOf(first);
      try {
        for (int key = 0; key < 64; key++) {
          var _ = disk.lane(key).submit(_ -> device.join());
        }
        var _ = disk.lane(DiskUse.APPEND, 0).submit(_ -> device.join());
        assertThat(disk.lane(DiskUse.APPEND, 14).submit(_ -> true).toCompletableFuture().get())
            .isTrue();
      } finally {
        device.complete(null);
      }
    }
  }

  @Test
  void theFurtherThreadsOfALargeMachineStartWithTheirFirstTask() throws Exception {
    Path data = Path.of("data");
    Disk disk;
    try (DiskThreads own = DiskThreads.of(new NioVolume(), 8, 63, List.of(data), data)) {
      disk = own.diskOf(first);
      assertThat(Thread.getAllStackTraces().keySet())
          .noneMatch(it -> it.getName().equals("disk-62"));
      assertThat(disk.lane(DiskUse.APPEND, 62).submit(_ -> Thread.currentThread().getName()))
          .succeedsWithin(Duration.ofSeconds(30))
          .isEqualTo("disk-62");
    }
    assertThatThrownBy(
            () -> disk.lane(DiskUse.APPEND, 61).submit(_ -> true).toCompletableFuture().get())
        .hasMessageContaining("shut down");
  }

  /** Work that waits behind others, however long, makes no call look slow. */
  @Test
  void onlyTheCallUnderWayIsTimed() throws Exception {
    assertThat(first.disk().longestCallMs()).isZero();
    CompletableFuture<Void> device = new CompletableFuture<>();
    CompletableFuture<Long> releasedNs = new CompletableFuture<>();
    CompletableFuture<Boolean> isTimedAnew = new CompletableFuture<>();
    first.execute(
        () -> {
          Lane lane = first.disk().lane(7);
          CompletionStage<Void> _ = lane.submit(_ -> device.join());
          CompletionStage<Boolean> _ =
              lane.submit(
                  _ ->
                      isTimedAnew.complete(
                          first.disk().longestCallMs()
                              <= (System.nanoTime() - releasedNs.join()) / 1_000_000));
        });
    while (second.disk().longestCallMs() < 50) {
      Thread.onSpinWait();
    }
    releasedNs.complete(System.nanoTime());
    device.complete(null);
    assertThat(isTimedAnew.get()).isTrue();
  }

  @Test
  void coldReadsThatWaitHoldUpNothingElse() throws Exception {
    CompletableFuture<Void> device = new CompletableFuture<>();
    CompletableFuture<Void> others = new CompletableFuture<>();
    List<CompletableFuture<Void>> cold = new ArrayList<>();
    first.execute(
        () -> {
          for (int key = 0; key < 20; key++) {
            cold.add(
                first
                    .disk()
                    .lane(DiskUse.COLD_READ, key)
                    .submit(_ -> device.join())
                    .toCompletableFuture());
          }
          List<CompletableFuture<Boolean>> work = new ArrayList<>();
          for (int key = 0; key < 20; key++) {
            work.add(first.disk().lane(key).submit(_ -> true).toCompletableFuture());
          }
          CompletableFuture.allOf(work.toArray(CompletableFuture<?>[]::new))
              .thenRun(() -> others.complete(null));
        });
    others.get();
    assertThat(cold).noneMatch(CompletableFuture::isDone);
    device.complete(null);
    CompletableFuture.allOf(cold.toArray(CompletableFuture<?>[]::new)).get();
  }

  private static void noteOn(
      ThreadShard shard, int number, List<Integer> seen, int count, CompletableFuture<Void> end) {
    if (!shard.isCurrent()) {
      end.completeExceptionally(new AssertionError("Completed off its shard"));
    }
    seen.add(number);
    if (seen.size() == count) {
      end.complete(null);
    }
  }

  @Test
  void shardsShareTheThreadsAndGetTheirOwnResults() throws Exception {
    List<CompletableFuture<Boolean>> results = new ArrayList<>();
    for (ThreadShard shard : List.of(first, second)) {
      for (int key = 0; key < 500; key++) {
        results.add(completesOnItsShard(shard, key));
      }
    }
    for (CompletableFuture<Boolean> onItsShard : results) {
      assertThat(onItsShard.get()).isTrue();
    }
  }

  private static CompletableFuture<Boolean> completesOnItsShard(ThreadShard shard, int key) {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    shard.execute(
        () ->
            shard
                .disk()
                .lane(key)
                .submit(volume -> null)
                .thenRun(() -> result.complete(shard.isCurrent())));
    return result;
  }

  @Test
  void equalKeysShareALaneAndDifferentKeysSpread() {
    assertThat(first.disk().lane(5)).isSameAs(first.disk().lane(5));
    long lanes = IntStream.range(0, 100).mapToObj(first.disk()::lane).distinct().count();
    assertThat(lanes).isEqualTo(3);
  }

  @Test
  void whatWorkThrowsComesThroughAndTheLaneGoesOn() throws Exception {
    Lane lane = first.disk().lane(-3);
    CompletionStage<Void> failing =
        lane.submit(
            volume -> {
              throw new IOException("no disk");
            });
    CompletionStage<Void> worse =
        lane.submit(
            volume -> {
              throw new StackOverflowError();
            });
    CompletionStage<String> fine = lane.submit(volume -> "fine");
    assertThat(fine.toCompletableFuture().get()).isEqualTo("fine");
    assertThatThrownBy(() -> failing.toCompletableFuture().get())
        .isInstanceOf(ExecutionException.class)
        .cause()
        .isInstanceOf(IOException.class)
        .hasMessage("no disk");
    assertThat(worse.toCompletableFuture()).isCompletedExceptionally();
    assertThat(Defects.drain()).singleElement().isInstanceOf(StackOverflowError.class);
  }

  @Test
  void aSleepingThreadWakesForWork() throws Exception {
    Lane lane = first.disk().lane(1);
    for (int round = 0; round < 2_000; round++) {
      int number = round;
      assertThat(lane.submit(volume -> number).toCompletableFuture().get()).isEqualTo(number);
    }
  }

  @Test
  void closingDoesTheWorkThatWaitsAndRefusesLaterWork() throws Exception {
    CompletableFuture<Void> gate = new CompletableFuture<>();
    Lane lane = first.disk().lane(1);
    lane.submit(volume -> gate.join());
    List<CompletableFuture<Integer>> waiting = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      int number = i;
      waiting.add(lane.submit(volume -> number).toCompletableFuture());
    }
    Thread closer = Thread.ofPlatform().start(threads::close);
    gate.complete(null);
    closer.join();
    for (CompletableFuture<Integer> stage : waiting) {
      assertThat(stage.get()).isNotNegative();
    }
    assertThatThrownBy(() -> lane.submit(volume -> 1).toCompletableFuture().get())
        .hasRootCauseInstanceOf(IOException.class);
  }

  @Test
  void aDiskNeedsAThread() {
    assertThatThrownBy(() -> new DiskThreads(new NioVolume(), 0))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void anIdleCommitLaneWaitsForTheRestOfTheTurn() throws Exception {
    CompletableFuture<Thread> committer = new CompletableFuture<>();
    CommitLane<Integer, Integer> lane =
        first
            .disk()
            .commitLane(
                (_, entries) -> {
                  committer.complete(Thread.currentThread());
                  return Collections.nCopies(entries.size(), entries.size());
                });
    CompletableFuture<Integer> woken = new CompletableFuture<>();
    first.execute(() -> lane.submit(first, 0).thenAccept(woken::complete));
    woken.get();
    int count = 20_000;
    int largest = 0;
    // A thread may wake for no reason, so one whole turn among several is enough.
    for (int turn = 0; turn < 20 && largest < count; turn++) {
      while (committer.get().getState() != Thread.State.TIMED_WAITING) {
        Thread.onSpinWait();
      }
      CompletableFuture<Integer> last = new CompletableFuture<>();
      first.execute(
          () ->
              IntStream.range(0, count)
                  .mapToObj(i -> lane.submit(first, i))
                  .toList()
                  .getLast()
                  .thenAccept(last::complete));
      largest = last.get();
    }
    lane.close();

    assertThat(largest).isEqualTo(count);
  }

  @Test
  void neighbouringPartitionsSyncOnDifferentThreadsAndReadOnOthers() {
    Disk disk = first.disk();
    for (int key = -1024; key < -800; key += 2) {
      assertThat(List.of(disk.lane(key + 1), disk.lane(key + 3), disk.lane(key + 5)))
          .doesNotHaveDuplicates();
      assertThat(disk.lane(key)).isNotSameAs(disk.lane(key + 1));
    }
  }
}
