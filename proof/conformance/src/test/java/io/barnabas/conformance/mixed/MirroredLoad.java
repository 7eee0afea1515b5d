package io.barnabas.conformance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Make;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A single node for a mirror link to copy from, and a producer that writes numbers to it. */
final class MirroredLoad implements AutoCloseable {
  static final String TOPIC = "mirrored";

  private static final Duration PACE = Duration.ofMillis(50);

  private final MixedCluster source;
  private final AtomicInteger acknowledged = new AtomicInteger();
  private final CompletableFuture<Void> writer;
  private volatile boolean isWriting = true;

  private MirroredLoad(MixedCluster source) {
    this.source = source;
    writer =
        CompletableFuture.runAsync(this::write, task -> Thread.ofPlatform().daemon().start(task));
  }

  /** Creates a single-node cluster for {@link #start}. The caller must close it. */
  static MixedCluster source(Path folder) {
    return new MixedCluster(folder, MixedCluster.BOTH)
        .withFixedVoters()
        .set("min.insync.replicas", "1")
        .set("offsets.topic.replication.factor", "1");
  }

  static MirroredLoad start(MixedCluster source, Make make) throws Exception {
    source.begin(1, make);
    source.awaitWhole();
    var topic = new NewTopic(TOPIC, Load.PARTITIONS, (short) 1);
    source.admin().createTopics(List.of(topic)).all().get();
    return new MirroredLoad(source);
  }

  private void write() {
    try (var producer = Load.producer(source, Map.of())) {
      while (isWriting) {
        int number = acknowledged.get();
        producer.send(new ProducerRecord<>(TOPIC, number % Load.PARTITIONS, null, number)).get();
        acknowledged.incrementAndGet();
        Thread.sleep(PACE);
      }
    } catch (InterruptedException | ExecutionException e) {
      throw new AssertionError("The source's producer has failed", e);
    }
  }

  /** Waits until each partition has one more record, and returns the total count. */
  int awaitProgress() {
    int wanted = acknowledged.get() + Load.PARTITIONS;
    source.await(() -> assertThat(acknowledged).hasValueGreaterThanOrEqualTo(wanted));
    return wanted;
  }

  /** Stops the producer and returns the number of acknowledged records. */
  int stop() {
    close();
    return acknowledged.get();
  }

  @Override
  public void close() {
    isWriting = false;
    writer.join();
  }
}
