package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.LoopbackS3;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Offloads topics to the bucket, using Kafka's admin client. */
record Tiering(Admin admin) implements AutoCloseable {
  static final int SEGMENT_BYTES = 128 << 20;
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  Tiering(BrokerProcess broker) {
    this(Admin.create(Map.of("bootstrap.servers", "localhost:" + broker.address().getPort())));
  }

  static Contestant contestant(Session session, LoopbackS3 store) {
    return session
        .contestant()
        .tieringTo(store)
        .with(
            "log.segment.bytes=" + SEGMENT_BYTES,
            "remote.log.manager.task.interval.ms=500",
            "log.segment.delete.delay.ms=0");
  }

  /** Enables backup, which takes a restore point every 0.4 times {@code maxLagMs}. */
  static Contestant backingUp(Session session, LoopbackS3 store, int maxLagMs) {
    return session
        .contestant()
        .tieringTo(store)
        .with(
            "remote.backup.enable=true",
            "remote.backup.key=" + "A".repeat(43),
            "remote.backup.max.lag.ms=" + maxLagMs);
  }

  /** Waits for a restore point that covers everything written so far. */
  static void awaitPoint(LoopbackS3 store) {
    long nowMs = System.currentTimeMillis();
    await(() -> store.pointsAfter(nowMs) > 0);
  }

  void enable(String topic, long localBytes) {
    set(
        new ConfigResource(ConfigResource.Type.TOPIC, topic),
        Map.of("remote.storage.enable", "true", "local.retention.bytes", "" + localBytes));
  }

  void limitUploads(long bytesPerSecond) {
    set(
        new ConfigResource(ConfigResource.Type.BROKER, ""),
        Map.of("remote.log.manager.copy.max.bytes.per.second", "" + bytesPerSecond));
  }

  private void set(ConfigResource resource, Map<String, String> settings) {
    var changes =
        settings.entrySet().stream()
            .map(
                it ->
                    new AlterConfigOp(
                        new ConfigEntry(it.getKey(), it.getValue()), AlterConfigOp.OpType.SET))
            .toList();
    join(admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
  }

  /**
   * Enables tiering and waits until the topic's only partition has at most {@code localSegments} on
   * its leader's disk. Returns the local log start offset.
   */
  long offload(String topic, Filling.Filled filled, int localSegments) {
    enable(topic, 1 + (localSegments - 1L) * SEGMENT_BYTES);
    TopicPartition partition = new TopicPartition(topic, 0);
    LongSupplier localStart =
        () ->
            join(admin
                    .listOffsets(Map.of(partition, OffsetSpec.earliestLocal()))
                    .partitionResult(partition))
                .offset();
    long localRecords =
        (long) localSegments
            * SEGMENT_BYTES
            / filled.batch().sizeInBytes()
            * filled.batch().recordCount();
    await(() -> filled.records() - localStart.getAsLong() <= localRecords);
    return localStart.getAsLong();
  }

  static void await(BooleanSupplier condition) {
    long startNs = System.nanoTime();
    while (!condition.getAsBoolean()) {
      long waitedNs = System.nanoTime() - startNs;
      if (waitedNs > PATIENCE.toNanos()) {
        throw new IllegalStateException("Tiered storage did not get ready in time");
      }
      LockSupport.parkNanos(10_000_000 + waitedNs / 50);
    }
  }

  static <T> T join(KafkaFuture<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }

  @Override
  public void close() {
    admin.close();
  }
}
