package io.barnabas.cli;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.network.ConnectionException;
import io.barnabas.environment.Internal;

/**
 * Prints why a producer is waiting while no broker is reachable. The producer itself reports only
 * its final timeout.
 */
@Internal
public final class OutageNotice implements AutoCloseable {
  private static final long CHECK_MS = 500;
  private static final long PAUSE_MS = 10_000;
  private final Thread watcher;

  public OutageNotice(Cluster cluster, Console console) {
    watcher =
        Thread.ofPlatform().daemon().name("outage-notice").start(() -> watch(cluster, console));
  }

  private static void watch(Cluster cluster, Console console) {
    boolean isReported = false;
    try {
      Thread.sleep(CHECK_MS);
      while (true) {
        try {
          cluster.refresh();
          isReported = false;
        } catch (ClientException e) {
          if (!isReported && e instanceof ConnectionException && e.isRetriable()) {
            console.err().println("Still trying: " + e.getMessage());
            isReported = true;
          }
        }
        Thread.sleep(PAUSE_MS);
      }
    } catch (InterruptedException _) {
      // The tool has finished.
    }
  }

  @Override
  public void close() {
    watcher.interrupt();
  }
}
