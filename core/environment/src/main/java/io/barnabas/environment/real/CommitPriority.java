package io.barnabas.environment.real;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps background I/O from running between the write and the sync of a commit. Background I/O
 * waits for at most one commit, so continuous commits cannot starve it. Thread-safe.
 */
final class CommitPriority {
  /** Bounds the wait, so that a large commit or a hung disk does not delay I/O on other disks. */
  private static final long MAX_WAIT_NS = 10_000_000;

  private record Commit(long startNs, CountDownLatch ended) {}

  private volatile @Nullable Commit latest;

  /** Marks the start of a commit. Run the returned callback when the commit ends. */
  Runnable begin() {
    Commit commit = new Commit(System.nanoTime(), new CountDownLatch(1));
    latest = commit;
    return commit.ended()::countDown;
  }

  /** Waits for the latest commit. Returns false after a timeout or an interrupt. */
  boolean awaitCommit() {
    Commit commit = latest;
    try {
      return commit == null
          || commit
              .ended()
              .await(commit.startNs() + MAX_WAIT_NS - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
