package io.barnabas.environment.real;

import io.barnabas.environment.CommitLane;
import io.barnabas.environment.CommitWork;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Volume;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One thread that commits what waits, again and again. Each shard hears of a commit once. */
final class CommitThread<E, R> implements CommitLane<E, R>, Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(CommitThread.class);

  /** The map of a commit's callers takes so many without growing. */
  private static final int MANY_SHARDS = 64;

  private final Volume volume;
  private final CommitWork<E, R> work;

  private final CallClock clock = new CallClock();
  private final List<CallClock> clocks;
  private final Thread thread;
  private final Inbox<Waiting<E, R>> inbox = new Inbox<>();
  private volatile boolean finishing;

  /** Set before the last look at the inbox, so whoever finds it unset need wake nobody. */
  private volatile boolean isIdle;

  /** A shard that will wake the thread after its turn, once for all its entries. */
  private volatile @Nullable Shard waker;

  private CommitThread(String name, Volume volume, CommitWork<E, R> work, List<CallClock> clocks) {
    this.volume = volume;
    this.clocks = clocks;
    this.work = work;

    thread =
        Thread.ofPlatform()
            .name(name)
            .daemon()
            .uncaughtExceptionHandler((ended, e) -> Defects.report(e))
            .unstarted(this);
    inbox.takenBy(thread);
  }

  static <E, R> CommitThread<E, R> start(
      String name, Volume volume, CommitWork<E, R> work, List<CallClock> clocks) {
    CommitThread<E, R> started = new CommitThread<>(name, volume, work, clocks);
    started.thread.start();
    return started;
  }

  private record Waiting<E, R>(Shard caller, E entry, CompletableFuture<R> stage) {}

  @Override
  @SuppressWarnings("ReferenceEquality")
  public CompletionStage<R> submit(Shard caller, E entry) {
    Waiting<E, R> waiting = new Waiting<>(caller, entry, new CompletableFuture<>());
    if (!inbox.putQuietly(waiting)) {
      caller.execute(
          () -> waiting.stage().completeExceptionally(new IOException("The lane has ended")));
    } else if (isIdle && waker != caller) {
      wakeAfterTurn(caller);
    }
    return waiting.stage();
  }

  /** Woken at once, it would commit a request's first partition alone, and cost it two syncs. */
  private void wakeAfterTurn(Shard caller) {
    try {
      waker = caller;
      caller.signalWhenQuiet(this::wake);
    } catch (RejectedExecutionException e) {
      wake();
    }
  }

  private void wake() {
    // Of the shards that one request has reached, the first to come here wakes for all.
    if (waker != null) {
      waker = null;
      inbox.wake();
    }
  }

  @Override
  public void close() {
    finishing = true;
    inbox.wake();
  }

  @Override
  public void run() {
    TransferBuffer.reserve();
    clock.attach();
    clocks.add(clock);
    List<Waiting<E, R>> group = new ArrayList<>();
    long endedNs = System.nanoTime();
    boolean isQuiet = false;
    while (true) {
      if (inbox.drain(group::add) || !group.isEmpty()) {
        long startNs = System.nanoTime();
        long pauseNs = startNs - endedNs;
        List<Waiting<E, R>> later = postpone(group);
        clock.start();
        commit(group);
        clock.stop();
        endedNs = System.nanoTime();
        isQuiet = CommitWork.leavesTime(pauseNs, endedNs - startNs);
        group = later;
      } else if (isQuiet) {
        isQuiet = false;
        prepare();
      } else if (!finishing) {
        isIdle = true;
        inbox.await(Long.MAX_VALUE);
        isIdle = false;
      } else if (inbox.closeIfEmpty()) {
        clocks.remove(clock);
        return;
      }
    }
  }

  /** Removes and returns the entries that have to wait for a later commit. */
  private List<Waiting<E, R>> postpone(List<Waiting<E, R>> group) {
    List<Waiting<E, R>> later = new ArrayList<>();
    Predicate<E> isChosen = work.choose(() -> group.stream().map(Waiting::entry).iterator());
    if (isChosen != null) {
      group.removeIf(it -> !isChosen.test(it.entry()) && later.add(it));
    }
    return later;
  }

  private void prepare() {
    clock.start();
    try {
      work.prepare(volume);
    } catch (Throwable e) {
      LOG.error("Preparing the next commit failed: {}", Defects.check(e).toString());
    }
    clock.stop();
  }

  /** Nothing that the work throws may end the thread. */
  private void commit(List<Waiting<E, R>> group) {
    List<E> entries = new ArrayList<>(group.size());
    var byCaller = new IdentityHashMap<Shard, List<Integer>>(Math.min(group.size(), MANY_SHARDS));
    for (Waiting<E, R> waiting : group) {
      byCaller.computeIfAbsent(waiting.caller(), caller -> new ArrayList<>(2)).add(entries.size());
      entries.add(waiting.entry());
    }

    Consumer<Integer> complete;
    try {
      List<R> results = work.commit(volume, entries);
      Objects.checkIndex(group.size() - 1, results.size());
      complete = i -> group.get(i).stage().complete(results.get(i));
    } catch (Throwable e) {
      Defects.check(e);
      complete = i -> group.get(i).stage().completeExceptionally(e);
    }
    for (Map.Entry<Shard, List<Integer>> caller : byCaller.entrySet()) {
      handOver(caller.getKey(), caller.getValue(), complete);
    }
    byCaller.keySet().forEach(Shard::wake);
  }

  private static void handOver(Shard shard, List<Integer> indexes, Consumer<Integer> complete) {
    try {
      shard.post(() -> indexes.forEach(complete));
    } catch (RejectedExecutionException e) {
      LOG.warn("Shard {} has shut down; its commit results are dropped", shard.index());
    }
  }
}
