package io.barnabas.environment.real;

import io.barnabas.environment.Internal;

/** Waiting for threads to end. */
@Internal
public final class Threads {
  private Threads() {}

  /** Waits for the end even when interrupted, and keeps the interrupt for the caller. */
  public static void joinUninterrupted(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
