package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.network.ClientLoop;
import io.barnabas.environment.Stages;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/**
 * The state and shutdown logic shared by a producer and the producers derived from it. Thread-safe.
 */
final class ProducerCore {
  /** A closing client stops waiting for a producer after this long without an acknowledgement. */
  private static final long STALLED_AFTER_MS = 5_000;

  final ClientLoop loop;
  final ProducerConfig config;
  final Topics topics;
  final BatchProducer batches;
  final TransactionSteps steps;
  final TransactionGate transaction = new TransactionGate(this::failTransaction);
  private final CompletableFuture<Void> life;
  private final Runnable deregister;
  private volatile boolean isClosed;

  /**
   * @param isUnattended whether a failed record may go unnoticed, so that a closing client must
   *     wait out an outage. A transaction's records are aborted anyway.
   */
  ProducerCore(
      Cluster cluster,
      ProducerConfig config,
      Topics topics,
      BatchProducer batches,
      boolean isUnattended) {
    this.loop = cluster.loop();
    this.config = config;
    this.topics = topics;
    this.batches = batches;
    this.steps = new TransactionSteps(batches.sender());
    this.life = loop.promise();
    this.deregister =
        cluster.beforeClose(
            isUnattended && config.transactional() == null
                ? this::closeAfterDelivery
                : this::closeUnlessStalled);
    Stages.whenDone(life, (ignored2, ignored3) -> end());
  }

  boolean isClosed() {
    return isClosed;
  }

  private void failTransaction(ClientException reason) {
    if (loop.shard().isCurrent()) {
      batches.sender().failTransaction(reason);
    } else {
      loop.tell(() -> batches.sender().failTransaction(reason));
    }
  }

  /**
   * When called from a callback, this can't block, so the remaining records are sent after it
   * returns.
   */
  void close(long timeoutMs) {
    if (isClosed) {
      return;
    }
    drain();
    if (!loop.shard().isCurrent()) {
      boolean wasInterrupted = Thread.interrupted();
      ClientLoop.awaitEnd(life, timeoutMs);
      abandon();
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    } else if (timeoutMs <= 0) {
      abandon();
    }
  }

  private void closeAfterDelivery() {
    drain();
    ClientLoop.awaitEnd(life, config.delivery().timeoutMs() + STALLED_AFTER_MS);
    abandon();
  }

  private void closeUnlessStalled() {
    drain();
    long sent;
    do {
      sent = batches.metrics().sentRecords();
    } while (!ClientLoop.awaitEnd(life, STALLED_AFTER_MS)
        && batches.metrics().sentRecords() > sent);
    abandon();
  }

  /**
   * Flushes, then aborts any open transaction, which would otherwise block consumers of its
   * partitions until it times out.
   */
  private synchronized void drain() {
    if (!isClosed) {
      isClosed = true;
      Stages.watch(
          loop.begin(
              () ->
                  batches
                      .flush()
                      .thenCompose(
                          ignored2 ->
                              transaction.hasTransaction()
                                  ? steps.abort(false)
                                  : CompletableFuture.completedStage(null))
                      .whenComplete((ignored2, ignored3) -> abandon())));
    }
  }

  private void abandon() {
    deregister.run();
    loop.tell(() -> life.complete(null));
  }

  /**
   * Fails all outstanding sends, so that no caller waits forever. Runs on the client loop, or after
   * the loop has stopped.
   */
  private void end() {
    isClosed = true;
    long failedBefore = batches.metrics().failedRecords();
    batches.abandon(new ClientException("the producer has been closed"));
    long lost = batches.metrics().failedRecords() - failedBefore;
    if (lost > 0) {
      LoggerFactory.getLogger(Producer.class)
          .warn("The producer was closed with {} unacknowledged record(s)", lost);
    }
  }
}
