package io.barnabas.environment;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits and counts the work of one device, for all shards and log directories. Work that an
 * acknowledgement waits for starts at once. Background work waits for a <em>turn</em>, in which it
 * keeps at most one {@linkplain DiskMeter#pieceBytes piece} at the device. Thread-safe.
 */
public final class DiskScheduler {
  private static final long REST_CHECK_MS = 100;

  /** Longer than the pause between two writes of a rebuild. */
  private static final long URGENT_NS = 1_000_000_000;

  private final Clock clock;
  private final Executor exclusive;
  private final DeviceModel device;
  private final CommitTimes commitTimes = new CommitTimes();
  private final AdmissionQueue<Turn> queue = new AdmissionQueue<>();
  private final WriteBacklog backlog = new WriteBacklog();

  /** Turns that their shards have yet to start, in the order of their admission. */
  private final List<Turn> admitted = new ArrayList<>();

  /** The work under way, other than commits and copies to the page cache. */
  private int working;

  private long updatedNs;
  private long urgentUntilNs;
  private volatile int pieceBytes = DiskMeter.REQUEST_BYTES;
  private volatile long restingNs;
  private volatile boolean isSlow;
  private volatile int partsWritingOnce;
  private volatile boolean isBacklogTooLong;

  /**
   * @param exclusive runs a task within the call, and never two at once
   */
  public DiskScheduler(Clock clock, Executor exclusive) {
    this.clock = clock;
    this.exclusive = exclusive;
    updatedNs = clock.monotonicNs();
    urgentUntilNs = updatedNs;
    device = new DeviceModel(updatedNs);
  }

  private void update(LongConsumer change) {
    exclusive.execute(
        () -> {
          // Simulated disk work runs ahead of the shards' time.
          long nowNs = Math.max(updatedNs, clock.monotonicNs());
          if (working > 0) {
            device.noteBusy(updatedNs, nowNs);
          }
          if (queue.isFull()) {
            device.noteWaiting(nowNs - updatedNs);
          }
          updatedNs = nowNs;
          change.accept(nowNs);
          backlog.advance(nowNs, queue.hasWaiting(DiskUse.WRITE_BACK));
          partsWritingOnce = backlog.partsWritingOnce();
          isBacklogTooLong = backlog.isTooLong();
          queue.noteNeededByAppends(writesOnce() || isUrgent(nowNs));
          if (device.advance(nowNs, writesOnce())) {
            pieceBytes = device.pieceBytes();
            restingNs = device.restingNs();
          }
          isSlow = pieceBytes == DiskMeter.REQUEST_BYTES && queue.hasMissedGoal(nowNs);
        });
  }

  /** Notes a journal on the device, with the size of its files. */
  public void noteJournal(long fileBytes) {
    update(unused -> backlog.noteJournal(fileBytes));
  }

  /** Notes a write of an urgent rebuild, which needs the device as appends do. */
  public void noteUrgentRebuild() {
    update(nowNs -> urgentUntilNs = nowNs + URGENT_NS);
  }

  /** Notes how much of the disk producers may still fill. */
  public void noteRoom(long allowedBytes, long totalBytes) {
    exclusive.execute(() -> queue.noteRoom((double) allowedBytes / totalBytes));
  }

  private boolean isUrgent(long nowNs) {
    return nowNs - urgentUntilNs < 0;
  }

  /** Whether any log {@linkplain #writesOnce(int) writes once}. */
  public boolean writesOnce() {
    return partsWritingOnce > 0;
  }

  /** Whether a log's small appends too should bypass the journal, because second copies lag. */
  public boolean writesOnce(int logHash) {
    return WriteBacklog.partOf(logHash) < partsWritingOnce;
  }

  /** Whether journaled appends should wait for the write-back. */
  public boolean isBacklogTooLong() {
    return isBacklogTooLong;
  }

  /** Whether commits have lately had to queue at a device that moves few bytes. */
  public boolean isSlow() {
    return isSlow;
  }

  /** How long a small write takes on the device at rest. */
  public long restingNs() {
    return restingNs;
  }

  public DiskLoad load() {
    List<DiskLoad> result = new ArrayList<>(1);
    update(unused -> {});
    exclusive.execute(() -> result.add(device.load(updatedNs)));
    return result.getFirst();
  }

  /** Returns a copy. */
  public CommitTimes commitTimes() {
    List<CommitTimes> result = new ArrayList<>(1);
    exclusive.execute(() -> result.add(commitTimes.copy()));
    return result.getFirst();
  }

  public DiskMeter meter(DiskUse use) {
    return new DiskMeter() {
      @Override
      public void count(long bytes) {
        update(
            nowNs -> {
              device.count(use, bytes);
              backlog.count(
                  use == DiskUse.REBUILD && isUrgent(nowNs) ? DiskUse.APPEND : use, bytes);
            });
      }

      @Override
      public int pieceBytes() {
        return pieceBytes;
      }
    };
  }

  /** The same work, counted for a class. */
  public <T> DiskWork<T> metered(DiskUse use, DiskWork<T> work) {
    return volume -> volume.metered(meter(use), work);
  }

  /** Does a journal's commit, and learns from its latency. Blocking. */
  public void commit(Volume volume, long bytes, DiskWork<?> work) throws IOException {
    long startNs = clock.monotonicNs();
    volume.metered(meter(DiskUse.JOURNAL), work);
    long tookNs = clock.monotonicNs() - startNs;

    update(
        nowNs -> {
          commitTimes.add(tookNs);
          backlog.noteCommit(bytes);
          queue.noteCommit(device.noteCommit(bytes, tookNs, nowNs), nowNs);
        });
  }

  /** Does work that needs no turn, and that keeps the device busy. Blocking. */
  public <T> T runAtOnce(Volume volume, DiskUse use, DiskWork<T> work) throws IOException {
    update(unused -> working++);
    try {
      return volume.metered(meter(use), work);
    } finally {
      update(unused -> working--);
    }
  }

  /** A lane whose work is counted, and waits for a turn if its class has to. */
  public Lane lane(Shard shard, DiskUse use, Lane thread) {
    return new Lane() {
      @Override
      public <T> CompletionStage<T> submit(DiskWork<T> work) {
        DiskWork<T> metered = metered(use, work);
        return use.weight == 0
            ? thread.submit(metered)
            : turn(shard, use).run(() -> thread.submit(metered));
      }
    };
  }

  /** Creates a turn, to be used once, on the given shard. */
  public Turn turn(Shard shard, DiskUse use) {
    return new Turn(shard, use);
  }

  /** Makes a change on a shard, and starts the turns that may start after it. */
  private void dispatch(Shard shard, LongConsumer change) {
    List<Turn> others = new ArrayList<>(0);
    update(
        nowNs -> {
          change.accept(nowNs);
          for (Turn next = queue.poll(nowNs); next != null; next = queue.poll(nowNs)) {
            admitted.add(next);
            if (!next.shard.equals(shard)) {
              others.add(next);
            }
          }
        });
    others.forEach(Turn::wakeShard);
    startAdmitted(shard);
  }

  /** Takes one at a time, because a start may submit more work, which must not overtake. */
  private void startAdmitted(Shard shard) {
    List<Turn> next = new ArrayList<>(1);
    do {
      next.clear();
      update(
          unused -> {
            admitted.stream().filter(it -> it.shard.equals(shard)).findFirst().ifPresent(next::add);
            admitted.removeAll(next);
            working += next.size();
          });
      next.forEach(it -> it.started.complete(null));
    } while (!next.isEmpty());
  }

  /** The permission for one piece of work. A shard's turns of one class start in order. */
  public final class Turn {
    private final Shard shard;
    private final DiskUse use;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private Timers.@Nullable Timer retry;

    private Turn(Shard shard, DiskUse use) {
      this.shard = shard;
      this.use = use;
    }

    /**
     * Starts the work once it is admitted, which may be within this call. The turn ends with it.
     */
    public <T> CompletionStage<T> run(Supplier<CompletionStage<T>> work) {
      CompletableFuture<T> result = new CompletableFuture<>();
      Stages.runAfter(started, () -> start(work, result));
      dispatch(
          shard,
          use.weight == 0 ? unused -> admitted.add(this) : nowNs -> queue.add(use, this, nowNs));
      retryLater();
      return result;
    }

    /** Starts the work now, because something urgent has come to depend on it. */
    public void hurry() {
      dispatch(
          shard,
          unused -> {
            if (queue.withdraw(use, this)) {
              admitted.add(this);
            }
          });
    }

    /** If its class rests or all running work hangs, no end of a turn admits this one. */
    private void retryLater() {
      if (!started.isDone()) {
        retry =
            shard
                .timers()
                .schedule(
                    use.canWait() ? REST_CHECK_MS : AdmissionQueue.MAX_TURN_MS,
                    () -> {
                      dispatch(shard, unused -> {});
                      retryLater();
                    });
      }
    }

    private <T> void start(Supplier<CompletionStage<T>> work, CompletableFuture<T> result) {
      if (retry != null) {
        retry.cancel();
      }
      CompletableFuture<T> done = Stages.attempt(work).toCompletableFuture();
      Runnable end =
          () ->
              Stages.whenDone(
                  done,
                  (value, failure) -> {
                    // First, so that the next step of the same job competes for the freed place.
                    Stages.complete(result, value, failure);
                    dispatch(
                        shard,
                        nowNs -> {
                          working--;
                          queue.end(this, nowNs);
                        });
                  });
      if (done.isDone()) {
        shard.execute(end); // or a long queue of such turns would recurse
      } else {
        end.run();
      }
    }

    private void wakeShard() {
      try {
        shard.execute(() -> startAdmitted(shard));
      } catch (RejectedExecutionException shutDown) {
        update(unused -> admitted.remove(this));
      }
    }
  }
}
