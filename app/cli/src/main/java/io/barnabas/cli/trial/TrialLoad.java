package io.barnabas.cli.trial;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.barnabas.cli.performance.Pace;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.Serializer;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.ledger.LedgerValue;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.Sent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes a trial's records at a steady rate, and reads them as they arrive, each on a thread of its
 * own.
 */
final class TrialLoad implements AutoCloseable {
  private static final int KEYS_PER_PARTITION = 100;
  private static final Duration POLL = Duration.ofMillis(100);

  private final TrialLedger ledger;
  private final TrialProgress progress;
  private final Producer<String, String> producer;
  private final Thread writer;
  private final Thread reader;
  private volatile boolean isWriting = true;

  /**
   * @param rate records per second; negative for no limit
   */
  TrialLoad(
      Cluster cluster,
      ClientProperties settings,
      TrialLedger ledger,
      TrialProgress progress,
      double rate) {
    this.ledger = ledger;
    this.progress = progress;
    producer = Producer.open(cluster, settings, Serializer.string(), Serializer.string());
    // After a loss, the position may be beyond the log's end.
    ClientProperties tailing = settings.overriddenBy(Map.of("auto.offset.reset", "latest"));
    writer = Thread.ofPlatform().daemon().name("trial-writer").start(() -> write(new Pace(rate)));
    reader = Thread.ofPlatform().daemon().name("trial-reader").start(() -> read(tailing));
  }

  boolean isWriting() {
    return writer.isAlive();
  }

  private void write(Pace pace) {
    for (int number = 0; number < TrialLedger.MAX_RECORDS && isWriting; number++) {
      try {
        pace.await(number);
      } catch (ClientException _) {
        return; // interrupted
      }
      send(number % ledger.partitions(), number / ledger.partitions());
    }
  }

  private void send(int partition, int sequence) {
    String key = "key-" + partition + "-" + sequence % KEYS_PER_PARTITION;
    String value = new LedgerValue(sequence, 0).text(ledger.topic, partition, ledger.recordBytes);
    long startNs = System.nanoTime();
    progress.onSend(partition);
    try {
      Sent _ =
          producer.send(
              new ProducerRecord<>(ledger.topic, partition, null, key, value, List.of()),
              (_, failure) -> {
                if (failure == null) {
                  ledger.acknowledge(partition, sequence);
                  progress.onAcknowledged(
                      partition,
                      (int) NANOSECONDS.toMillis(System.nanoTime() - startNs),
                      ledger.recordBytes);
                } else {
                  progress.onFailure(partition, String.valueOf(failure.getMessage()));
                }
              });
    } catch (ClientException e) {
      progress.onFailure(partition, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Only counts. A record that is read now may still be lost, so {@link TrialCheck} reads all
   * again.
   */
  private void read(ClientProperties settings) {
    try (Cluster cluster = Cluster.of(settings, "barnabas-trial-reader");
        Consumer<byte[], byte[]> consumer =
            Consumer.open(cluster, settings, Deserializer.bytes(), Deserializer.bytes())) {
      consumer.assign(TrialCheck.fromStart(ledger));
      while (!Thread.currentThread().isInterrupted()) {
        try {
          progress.onRead(consumer.poll(POLL).size());
        } catch (ClientException _) {
          LockSupport.parkNanos(POLL.toNanos());
        }
      }
    } catch (ClientException _) {
      // Closing was interrupted. A lasting cause also fails the check, which reports it.
    }
  }

  void stopWriting() {
    isWriting = false;
    writer.interrupt();
  }

  /** Gives up the records that still wait. */
  @Override
  public void close() {
    stopWriting();
    reader.interrupt();
    producer.close(Duration.ZERO);
  }
}
