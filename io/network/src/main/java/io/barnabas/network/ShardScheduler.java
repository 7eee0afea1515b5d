package io.barnabas.network;

import io.barnabas.environment.Defects;
import io.barnabas.environment.real.Threads;
import io.barnabas.environment.real.Watchdog;
import io.netty.util.concurrent.Ticker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the shards on as many worker threads as the load needs (decision 63). A turn is one
 * iteration of a shard's event loop, and any worker may run it. An idle worker waits in the poller
 * if no other worker is polling, and parks otherwise. Thread-safe.
 *
 * <p>Three invariants ensure that queued work always runs:
 *
 * <ul>
 *   <li>A worker decrements {@link #running} before it checks the queues for the last time. A
 *       thread that adds to a queue reads {@link #running} afterwards. At least one of the two
 *       therefore sees the other's write.
 *   <li>While no worker is running, one worker waits in the poller, at most until the next timer is
 *       due.
 *   <li>While any worker is running, the watchdog is armed. It replaces workers that are in a long
 *       turn.
 * </ul>
 */
final class ShardScheduler implements AutoCloseable {
  /** Busy workers look at sockets, timers and deferred actions this often. */
  static final long QUANTUM_NS = 1_000_000;

  /** How often busy workers are checked. */
  private static final long WATCHDOG_NS = 4_000_000;

  /** While workers get hardly any CPU, the watchdog would use as much as they do. */
  private static final int STARVED_PERIODS = 8;

  /** After a turn has run this long, another worker takes over the waiting shards. */
  private static final long SLOW_NS = 3_500_000;

  /**
   * After a turn has run this long, its worker counts as blocked. Each blocked worker gets its own
   * replacement.
   */
  private static final long BLOCKED_NS = 100_000_000;

  private static final Logger LOG = LoggerFactory.getLogger(ShardScheduler.class);

  /** Waits for the sockets of all shards. One thread at a time polls. */
  interface Poller {
    /**
     * Collects the shards whose sockets are ready.
     *
     * @param untilNs how long to wait for the first; may be {@link ShardTurns#NEVER}
     */
    void poll(long untilNs, List<ShardTurns> ready);

    /** Ends the current wait, or the next. Thread-safe. */
    void wake();
  }

  private enum Poll {
    VACANT,
    /** The poller is held by a worker that counts as running. */
    TAKEN,
    /** An idle worker is waiting in the poller. */
    SLEEPING
  }

  private final Poller poller;
  private final ShardDeadlines deadlines;
  private final List<Worker> workers = new ArrayList<>();
  private final WorkerLoad load;
  private final Watchdog watchdog;
  private final Queue<ShardTurns> runnable = new ConcurrentLinkedQueue<>();
  private final Queue<Runnable> deferred = new ConcurrentLinkedQueue<>();
  private volatile long polledNs;

  // Guarded by this.
  /** The last to park is the first to be woken, so that few stacks and buffer caches are in use. */
  private final ArrayDeque<Worker> parked = new ArrayDeque<>();

  private Poll poll = Poll.VACANT;
  private long sleepsUntilNs;
  private boolean isClosed;

  /** Workers that will look at the queues again before they sleep. Read without the lock. */
  private volatile int running;

  /** A scheduler with one worker for each shard. Workers are started when they are first needed. */
  ShardScheduler(int shards, Poller poller, ThreadFactory threads, WorkerLoad load) {
    this.poller = poller;
    deadlines = new ShardDeadlines(shards);
    for (int index = 0; index < shards; index++) {
      // Created here, so that no worker inherits the class loader of a plugin's thread.
      workers.add(new Worker(threads));
    }
    parked.addAll(workers);
    this.load = load;
    watchdog = new Watchdog("shard-watchdog", WATCHDOG_NS, this::checkWorkers);
  }

  /** Reads the clock used for deadlines, which is also the clock of Netty's timers. */
  static long nowNs() {
    return Ticker.systemTicker().nanoTime();
  }

  /** Adds a shard; before {@link #start}. */
  ShardTurns add(ShardTurns.Body body) {
    return deadlines.add(index -> new ShardTurns(index, body, deadlines, runnable));
  }

  void start() {
    addWorker(1);
  }

  /** Without the watchdog, the number of workers does not follow the load. */
  void startWatchdog() {
    watchdog.start();
  }

  /** Wakes a worker if work is queued and fewer workers are running than the load needs. */
  void wake() {
    int width = load.width();
    if (running < width && hasWork()) {
      addWorker(width);
    }
  }

  /** Runs an action on a worker when no shard waits for a turn, or after about a quantum. */
  void defer(Runnable action) {
    deferred.add(action);
    if (running == 0) {
      addWorker(1);
    }
  }

  private boolean hasWork() {
    return !runnable.isEmpty() || !deferred.isEmpty();
  }

  /** Wakes or starts one worker if fewer than {@code limit} are running. */
  private void addWorker(int limit) {
    Worker chosen;
    synchronized (this) {
      boolean isSleeping = poll == Poll.SLEEPING;
      if (running >= limit || isClosed || (parked.isEmpty() && !isSleeping)) {
        return;
      }
      // Under light load the polling worker does everything itself.
      chosen = isSleeping && (running == 0 || parked.isEmpty()) ? null : parked.pop();
      if (chosen == null) {
        poll = Poll.TAKEN;
      }
      changeRunning(1);
    }
    if (chosen == null) {
      poller.wake();
    } else {
      chosen.resume();
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // under the lock
  private void changeRunning(int by) {
    running += by;
  }

  private void armWatchdog() {
    if (watchdog.setArmed(true)) {
      load.onFirstWorker(nowNs());
    }
  }

  /** The watchdog's periodic check: measures the load, and adds a worker if needed. */
  private void checkWorkers() {
    long nowNs = nowNs();
    load.measure(nowNs, stalledWorkers(nowNs), !runnable.isEmpty());
    watchdog.stretch(load.isStarved() ? STARVED_PERIODS : 1);
    boolean isNeeded;
    synchronized (this) {
      isNeeded = running > 0 && (poll == Poll.VACANT || hasWork() || deadlines.first() <= nowNs);
    }
    if (isNeeded) {
      addWorker(load.width());
    }
  }

  /**
   * Counts the stalled workers. All short stalls together count as one, because those workers may
   * only be waiting for a CPU, and more workers would make that worse. If long tasks are the cause,
   * the load measurement soon adds workers.
   */
  private int stalledWorkers(long nowNs) {
    int blocked = 0;
    boolean isAnySlow = false;
    for (Worker worker : workers) {
      long beganNs = worker.turnBeganNs;
      if (beganNs < nowNs - BLOCKED_NS) {
        blocked++;
      } else {
        isAnySlow |= beganNs < nowNs - SLOW_NS;
      }
    }
    return blocked + (isAnySlow ? 1 : 0);
  }

  /** Runs the queued work and stops the threads. Must not be called from a shard. */
  @Override
  public void close() {
    List<Worker> idle;
    synchronized (this) {
      isClosed = true;
      idle = parked.stream().filter(it -> it.thread.isAlive()).toList();
      parked.clear();
      changeRunning(idle.size());
    }
    idle.forEach(Worker::resume);
    poller.wake();
    workers.forEach(Worker::awaitEnd);
    watchdog.close();
  }

  private final class Worker implements Runnable {
    private final Thread thread;
    private final List<ShardTurns> ready = new ArrayList<>();
    private volatile boolean isParked;

    /** When this worker's latest turn started. Reset when the worker goes to sleep. */
    private volatile long turnBeganNs = ShardTurns.NEVER;

    Worker(ThreadFactory threads) {
      thread = threads.newThread(this);
    }

    /** Called by whoever has taken this worker from {@link #parked}, and counted it as running. */
    void resume() {
      if (isParked) {
        isParked = false;
        LockSupport.unpark(thread);
        return;
      }
      try {
        thread.start();
      } catch (OutOfMemoryError e) {
        LOG.warn(
            "Can't start the thread {}; the others do its work: {}",
            thread.getName(),
            e.toString());
        synchronized (ShardScheduler.this) {
          changeRunning(-1);
        }
        wake();
      }
    }

    void awaitEnd() {
      Threads.joinUninterrupted(thread);
    }

    @Override
    public void run() {
      onResumed();
      while (true) {
        ShardTurns next = runnable.poll();
        if (next != null) {
          long nowNs = nowNs();
          turnBeganNs = nowNs;
          pollIfOverdue(nowNs);
          next.take(nowNs);
        } else if (!runDeferred() && !sleep()) {
          return;
        }
      }
    }

    private boolean runDeferred() {
      boolean hasRun = false;
      for (Runnable it = deferred.poll(); it != null; it = deferred.poll()) {
        Defects.guard(it);
        hasRun = true;
      }
      return hasRun;
    }

    /**
     * Polls once per quantum, so that busy shards do not starve other shards' sockets and timers.
     */
    private void pollIfOverdue(long nowNs) {
      if (nowNs - polledNs < QUANTUM_NS) {
        return;
      }
      polledNs = nowNs;
      if (takeVacantPoll()) {
        pollUntil(0);
      }
      deadlines.signalDue(nowNs);
      runDeferred();
      wake();
    }

    private boolean takeVacantPoll() {
      synchronized (ShardScheduler.this) {
        boolean isVacant = poll == Poll.VACANT && !isClosed;
        if (isVacant) {
          poll = Poll.TAKEN;
        }
        return isVacant;
      }
    }

    private void pollUntil(long untilNs) {
      try {
        poller.poll(untilNs, ready);
      } catch (Throwable e) {
        Defects.report(e);
      }
      synchronized (ShardScheduler.this) {
        if (poll == Poll.SLEEPING) {
          changeRunning(1);
        }
        poll = Poll.VACANT;
        armWatchdog();
      }
      for (int i = 0; i < ready.size(); i++) {
        ready.get(i).signal();
        wake();
      }
      ready.clear();
    }

    /** Returns false if the worker is to end. */
    private boolean sleep() {
      long firstNs;
      boolean polls;
      boolean wakesPoller = false;
      turnBeganNs = ShardTurns.NEVER;
      synchronized (ShardScheduler.this) {
        changeRunning(-1);
        if (hasWork()) {
          changeRunning(1);
          return true;
        }
        if (isClosed) {
          return false;
        }
        firstNs = deadlines.first();
        polls = poll == Poll.VACANT;
        if (polls) {
          poll = Poll.SLEEPING;
          sleepsUntilNs = firstNs;
        } else {
          isParked = true;
          parked.push(this);
          wakesPoller = poll == Poll.SLEEPING && firstNs < sleepsUntilNs;
        }
        watchdog.setArmed(running > 0);
      }
      if (polls) {
        sleepInPoller(firstNs);
      } else {
        park(wakesPoller);
      }
      return true;
    }

    private void sleepInPoller(long untilNs) {
      pollUntil(untilNs);
      long nowNs = nowNs();
      polledNs = nowNs;
      deadlines.signalDue(nowNs);
    }

    private void park(boolean wakesPoller) {
      if (wakesPoller) {
        poller.wake();
      }
      while (isParked) {
        LockSupport.park(this);
        Thread.interrupted(); // a task may have left the flag, with which park would not wait
      }
      onResumed();
    }

    private void onResumed() {
      synchronized (ShardScheduler.this) {
        armWatchdog();
      }
    }
  }
}
