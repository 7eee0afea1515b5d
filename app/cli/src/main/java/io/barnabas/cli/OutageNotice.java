package io.barnabas.cli;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.network.ConnectionException;

/**
 * Reports an unreachable cluster when a producer tool starts and has no record to send yet. From
 * the first record on, the client library reports outages.
 */
public final class OutageNotice implements AutoCloseable {
  private static final long CHECK_MS = 500;
  private final Thread watcher;
  private boolean isCancelled;

  public OutageNotice(Cluster cluster, Console console) {
    watcher =
        Thread.ofPlatform().daemon().name("outage-notice").start(() -> watch(cluster, console));
  }

  private static void watch(Cluster cluster, Console console) {
    try {
      Thread.sleep(CHECK_MS);
      cluster.refresh();
    } catch (ClientException e) {
      if (e instanceof ConnectionException && e.isRetriable()) {
        console.err().println("Still trying: " + e.getMessage());
      }
    } catch (InterruptedException _) {
      // The check was cancelled.
    }
  }

  /** Ends the check. Cheap enough to call for every record. */
  public void cancel() {
    if (!isCancelled) {
      isCancelled = true;
      watcher.interrupt();
    }
  }

  @Override
  public void close() {
    cancel();
  }
}
