package io.barnabas.console.cluster;

import io.barnabas.client.Cluster;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;

/** Lends clients of one cluster, each to one thread at a time. Any thread. */
public final class Clients implements AutoCloseable {
  private static final int MAX_IDLE = 4;

  private final Supplier<Cluster> connect;
  private final BlockingQueue<Cluster> idle = new LinkedBlockingQueue<>(MAX_IDLE);

  private volatile boolean isClosed;

  public Clients(Supplier<Cluster> connect) {
    this.connect = connect;
  }

  /** What is done with a client. */
  @FunctionalInterface
  public interface Work<R, E extends Exception> {
    R with(Cluster cluster) throws E;
  }

  /** Does some work with a client. */
  public <R, E extends Exception> R ask(Work<R, E> work) throws E {
    Cluster known = idle.poll();
    Cluster cluster = known == null ? connect.get() : known;
    boolean isDone = false;
    try {
      R result = work.with(cluster);
      isDone = true;
      return result;
    } finally {
      if (!isDone || !idle.offer(cluster)) {
        // After a failure an answer may still be on its way.
        cluster.close();
      } else if (isClosed) {
        close();
      }
    }
  }

  /** Work that has no result. */
  public interface Action<E extends Exception> {
    void with(Cluster cluster) throws E;
  }

  /** Like {@link #ask}, for work that has no result. */
  public <E extends Exception> void run(Action<E> action) throws E {
    ask(
        cluster -> {
          action.with(cluster);
          return true;
        });
  }

  @Override
  public void close() {
    isClosed = true;
    for (Cluster cluster = idle.poll(); cluster != null; cluster = idle.poll()) {
      cluster.close();
    }
  }
}
