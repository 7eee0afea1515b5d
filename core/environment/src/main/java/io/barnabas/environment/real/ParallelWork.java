package io.barnabas.environment.real;

import io.barnabas.environment.DiskWork;
import io.barnabas.environment.Volume;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the parts of one piece of disk work at the same time. Its threads exist only while they are
 * used, and no part waits for a thread, so a disk that hangs holds up no other. Any thread.
 */
final class ParallelWork {
  private static final long KEEP_ALIVE_SECONDS = 5;

  private final Executor threads =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          KEEP_ALIVE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().name("disk-part-", 0).daemon().factory());

  /** Returns when all parts have ended, also if one fails: the others still read their memory. */
  void runAll(Volume volume, List<? extends DiskWork<?>> parts) throws IOException {
    List<CompletableFuture<@Nullable Throwable>> others = new ArrayList<>(parts.size() - 1);
    for (DiskWork<?> part : parts.subList(1, parts.size())) {
      try {
        others.add(CompletableFuture.supplyAsync(() -> failureOf(volume, part), threads));
      } catch (OutOfMemoryError noThread) {
        others.add(CompletableFuture.completedFuture(failureOf(volume, part)));
      }
    }
    Throwable failure = failureOf(volume, parts.getFirst());
    for (CompletableFuture<@Nullable Throwable> other : others) {
      Throwable itsFailure = other.join();
      failure = failure == null ? itsFailure : failure;
    }
    switch (failure) {
      case null -> {}
      case IOException e -> throw e;
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      default -> throw new IOException(failure);
    }
  }

  private static @Nullable Throwable failureOf(Volume volume, DiskWork<?> part) {
    try {
      part.run(volume);
      return null;
    } catch (Throwable e) {
      return e;
    }
  }
}
