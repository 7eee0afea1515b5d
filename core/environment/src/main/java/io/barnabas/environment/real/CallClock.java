package io.barnabas.environment.real;

/** Times one disk thread's current call to the device. Written by that thread, read by any. */
final class CallClock {
  private static final long IDLE = Long.MIN_VALUE;
  private static final ThreadLocal<CallClock> OF_THREAD = new ThreadLocal<>();

  private volatile long sinceNs = IDLE;

  /** To be called by the thread that it times. */
  void attach() {
    OF_THREAD.set(this);
  }

  /** Work that makes many calls, such as a recovery, is as slow as its slowest call only. */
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
