package io.barnabas.environment.real;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.barnabas.environment.Defects;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Runs an action at a fixed period while armed. The thread waits on a Linux timerfd, so arming and
 * disarming do not wake it; no JDK timer guarantees that. Thread-safe.
 */
public final class Watchdog implements AutoCloseable {
  /** The polling interval when no timerfd is available. */
  private static final long FALLBACK_PERIOD_NS = 10_000_000;

  private final long periodNs;
  private final Runnable action;
  private final Thread thread;

  /** A {@code struct itimerspec}, followed by the buffer for reading the timerfd. */
  private @Nullable MemorySegment memory;

  private int timer;
  private int stretch = 1;
  private volatile boolean isArmed;
  private volatile boolean isClosed;

  /**
   * Creates a disarmed watchdog.
   *
   * @param periodNs must be less than a second, also if stretched
   */
  public Watchdog(String name, long periodNs, Runnable action) {
    this.periodNs = periodNs;
    this.action = action;
    thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
  }

  /** The native calls, linked lazily on the watchdog's thread so that they do not delay startup. */
  private static final class Calls {
    static final int CLOCK_MONOTONIC = 1;
    static final int CLOSE_ON_EXEC = 0x80000;
    static final @Nullable MethodHandle CREATE =
        LinuxCalls.find("timerfd_create", JAVA_INT, JAVA_INT);
    static final @Nullable MethodHandle SET =
        LinuxCalls.find("timerfd_settime", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG);
    static final @Nullable MethodHandle READ =
        LinuxCalls.find("read", JAVA_INT, JAVA_LONG, JAVA_LONG);
    static final @Nullable MethodHandle CLOSE = LinuxCalls.find("close", JAVA_INT);
  }

  public void start() {
    thread.start();
  }

  /** Returns whether the state changed. The action first runs one period after arming. */
  public synchronized boolean setArmed(boolean armed) {
    if (armed == isArmed || isClosed) {
      return false;
    }
    isArmed = armed;
    stretch = 1;
    setPeriod(armed ? periodNs : 0);
    return true;
  }

  /** Lets so many periods pass between two actions, until it is armed anew. */
  public synchronized void stretch(int periods) {
    if (isArmed && !isClosed && periods != stretch) {
      stretch = periods;
      setPeriod(periods * periodNs);
    }
  }

  /** A period of 0 stops the timer. */
  private void setPeriod(long nanos) {
    MemorySegment times = memory;
    if (times != null && Calls.SET != null) {
      times.setAtIndex(JAVA_LONG, 1, nanos);
      times.setAtIndex(JAVA_LONG, 3, nanos);
      try {
        int ignored = (int) Calls.SET.invokeExact(timer, 0, times.address(), 0L);
      } catch (Throwable e) {
        Defects.report(e);
      }
    }
  }

  private void run() {
    try {
      runOnTimer();
    } catch (Throwable e) {
      LoggerFactory.getLogger(Watchdog.class)
          .warn("{} has no timerfd, and reacts more slowly: {}", thread.getName(), e.toString());
    }
    while (!isClosed) {
      LockSupport.parkNanos(FALLBACK_PERIOD_NS);
      act();
    }
  }

  private void runOnTimer() throws Throwable {
    if (Calls.CREATE == null || Calls.READ == null || Calls.CLOSE == null) {
      throw new UnsupportedOperationException("this is not Linux");
    }
    int created = (int) Calls.CREATE.invokeExact(Calls.CLOCK_MONOTONIC, Calls.CLOSE_ON_EXEC);
    if (created < 0) {
      throw new IllegalStateException("timerfd_create has failed");
    }
    try {
      long countAddress = use(created).address() + 4 * Long.BYTES;
      while (!isClosed) {
        int ignored = (int) Calls.READ.invokeExact(created, countAddress, (long) Long.BYTES);
        act();
      }
    } finally {
      synchronized (this) {
        memory = null;
      }
      int ignored = (int) Calls.CLOSE.invokeExact(created);
    }
  }

  private synchronized MemorySegment use(int created) {
    MemorySegment allocated = Arena.ofAuto().allocate(JAVA_LONG, 5);
    memory = allocated;
    timer = created;
    setPeriod(isArmed ? periodNs : 0);
    return allocated;
  }

  private void act() {
    if (isArmed && !isClosed) {
      Defects.guard(action);
    }
  }

  /** Stops the thread and waits for it to exit. */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
      setPeriod(1_000);
    }
    LockSupport.unpark(thread);
    Threads.joinUninterrupted(thread);
  }
}
