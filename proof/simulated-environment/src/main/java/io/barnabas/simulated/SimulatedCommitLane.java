package io.barnabas.simulated;

import io.barnabas.environment.CommitLane;
import io.barnabas.environment.CommitWork;
import io.barnabas.environment.Shard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Commits what waits some time after the first of it came; each shard hears of it in order. */
final class SimulatedCommitLane<E, R> implements CommitLane<E, R> {
  private final SimulatedProcess process;
  private final CommitWork<E, R> work;
  private final LaneThread thread;
  private final OrderedWay turns = new OrderedWay();
  private final Map<Shard, OrderedWay> results = new HashMap<>();
  private List<Waiting<E, R>> waiting = new ArrayList<>();
  private long endedNs;
  private boolean closed;

  SimulatedCommitLane(SimulatedProcess process, CommitWork<E, R> work) {
    this.process = process;
    this.work = work;
    this.thread = new LanePool(process).thread(0);
  }

  private record Waiting<E, R>(SimulatedShard caller, E entry, CompletableFuture<R> stage) {}

  @Override
  public CompletionStage<R> submit(Shard caller, E entry) {
    Waiting<E, R> added = new Waiting<>((SimulatedShard) caller, entry, new CompletableFuture<>());
    if (closed) {
      IOException ended = new IOException("The lane has ended");
      deliver(added, () -> added.stage().completeExceptionally(ended));
      return added.stage();
    }
    waiting.add(added);
    if (waiting.size() == 1) {
      commitSoon();
    }
    return added.stage();
  }

  private void commitSoon() {
    turns.closeUntil(process.syncsStalledUntilNs());
    turns.closeUntil(process.quietAtNs());
    process.world().add(arrivalNs(turns), process, "commit", () -> thread.run(this::commit));
  }

  @Override
  public void close() {
    closed = true;
  }

  private void commit() {
    long startNs = process.nowNs();
    List<Waiting<E, R>> group = waiting;
    waiting = new ArrayList<>();
    Predicate<E> isChosen = work.choose(() -> group.stream().map(Waiting::entry).iterator());
    if (isChosen != null) {
      group.removeIf(it -> !isChosen.test(it.entry()) && waiting.add(it));
    }
    try {
      List<R> told = work.commit(process.volume(), group.stream().map(Waiting::entry).toList());
      for (int i = 0; i < group.size(); i++) {
        Waiting<E, R> entry = group.get(i);
        R result = told.get(i);
        deliver(entry, () -> entry.stage().complete(result));
      }
    } catch (CrashedException e) {
      throw e;
    } catch (Throwable e) {
      group.forEach(entry -> deliver(entry, () -> entry.stage().completeExceptionally(e)));
    }
    long pauseNs = startNs - endedNs;
    endedNs = process.nowNs();
    if (!waiting.isEmpty()) {
      commitSoon();
    }
    if (CommitWork.leavesTime(pauseNs, endedNs - startNs)) {
      thread.run(this::prepare);
    }
  }

  private void prepare() {
    if (waiting.isEmpty()) {
      work.prepare(process.volume());
    }
  }

  private void deliver(Waiting<E, R> entry, Runnable completion) {
    OrderedWay way = results.computeIfAbsent(entry.caller(), ignored -> new OrderedWay());
    thread.handOn(() -> entry.caller().executeAt(arrivalNs(way), "commit result", completion));
  }

  private long arrivalNs(OrderedWay way) {
    SimulatedWorld world = process.world();
    return way.arrivalNs(process.nowNs(), world.delays().disk(world.randomness()));
  }
}
