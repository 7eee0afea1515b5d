package io.barnabas.environment.real;

/** Times a disk thread's current I/O call. Only that thread writes; any thread may read. */
final class CallClock {
  private static final long IDLE = Long.MIN_VALUE;
  private static final ThreadLocal<CallClock> OF_THREAD = new ThreadLocal<>();

  private volatile long sinceNs = IDLE;

  /** Must be called on the disk thread that this clock times. */
  void attach() {
    OF_THREAD.set(this);
  }

  /** Restarts the clock, so that long work such as recovery is judged by its slowest call. */
  static void onNextCall() {
    CallClock clock = OF_THREAD.get();
    if (clock != null) {
      clock.start();
    }
  }

  void start() {
    sinceNs = System.nanoTime();
  }

  void stop() {
    sinceNs = IDLE;
  }

  long elapsedMs() {
    long since = sinceNs;
    return since == IDLE ? 0 : (System.nanoTime() - since) / 1_000_000;
  }
}
