package io.barnabas.cli;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Lets a tool that works for a long time ride through brokers that come and go. */
public final class Patience {
  private Patience() {}

  /** Does work again while it may yet succeed, each time with the brokers that there are then. */
  public static <R> R patiently(Cluster cluster, Supplier<R> work) {
    long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(cluster.config().patienceMs());
    while (true) {
      try {
        cluster.refresh();
        return work.get();
      } catch (ClientException e) {
        if (!e.isRetriable() || System.nanoTime() - endNs >= 0) {
          throw e;
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(cluster.config().retryBackoffMs()));
      }
    }
  }
}
