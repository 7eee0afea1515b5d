package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.load.ProduceWorkload;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.wire.AdminConnection;
import io.barnabas.benchmarks.wire.Batch;
import io.barnabas.benchmarks.wire.ProduceFrame;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Fills a new topic with batches.
 *
 * @param topic the topic's name
 * @param bytes how much; each partition gets a batch at least
 */
record Filling(String topic, int partitions, long bytes, int recordsPerBatch, int valueBytes) {
  private static final int RECORDS_PER_BATCH = 160;
  private static final int IN_FLIGHT = 6;

  /** As little as Linux lets go unwritten before it slows writers down. */
  private static final long WRITE_BACK_BYTES = 1_000_000_000;

  private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(15);

  /** Of 160 × 100 B. */
  Filling(String topic, int partitions, long bytes) {
    this(topic, partitions, bytes, RECORDS_PER_BATCH, ProduceRow.VALUE_BYTES);
  }

  /** Of 100 × 1 KB, which are written several times as quickly. */
  static Filling ofBacklog(String topic, long bytes) {
    return new Filling(topic, ProduceRow.PARTITIONS, bytes, 100, 1_000);
  }

  /**
   * What is in the topic now.
   *
   * @param createdSeconds from the request for the topic until all its partitions took requests
   */
  record Filled(Uuid topicId, Batch batch, long batches, double createdSeconds) {
    long records() {
      return batches * batch.recordCount();
    }

    long bytes() {
      return batches * batch.sizeInBytes();
    }
  }

  /** Does it, with pauses in which the disk catches up. */
  Filled into(BrokerProcess broker, Path data) throws IOException {
    return into(broker, data, null);
  }

  /**
   * @param existing the topic's id, or null to create it
   */
  Filled into(BrokerProcess broker, Path data, @Nullable Uuid existing) throws IOException {
    Batch batch = Batch.of(recordsPerBatch, valueBytes, System.currentTimeMillis());
    try (AdminConnection admin = AdminConnection.open(broker.address());
        LoadGenerator generator = LoadGenerator.towards(broker.address())) {
      long creating = System.nanoTime();
      Uuid id = existing == null ? admin.createTopic(topic, partitions) : existing;
      admin.awaitReady(topic, partitions);
      double createdSeconds = (System.nanoTime() - creating) / 1e9;
      List<ProduceFrame> frames =
          IntStream.range(0, partitions)
              .mapToObj(partition -> ProduceFrame.of(id, List.of(partition), batch))
              .toList();
      List<ProduceWorkload> workloads = connect(generator, frames);
      long batches = Math.max(partitions, bytes / batch.sizeInBytes());
      while (ProduceRow.acknowledged(workloads) < batches) {
        long piece = ProduceRow.acknowledged(workloads) + WRITE_BACK_BYTES / batch.sizeInBytes();
        long enough = Math.min(batches, piece);
        generator.run(LIMIT_NANOS, () -> ProduceRow.acknowledged(workloads) >= enough);
        generator.drain();
        if (bytes > WRITE_BACK_BYTES) {
          BrokerProcess.writeBackDirtyPages(data);
        }
      }
      return new Filled(id, batch, ProduceRow.acknowledged(workloads), createdSeconds);
    }
  }

  /**
   * Kafka serves one request of a connection at a time, so few partitions get a connection each.
   */
  private List<ProduceWorkload> connect(LoadGenerator generator, List<ProduceFrame> frames)
      throws IOException {
    List<List<ProduceFrame>> shares =
        partitions <= IN_FLIGHT ? frames.stream().map(List::of).toList() : List.of(frames);
    List<ProduceWorkload> workloads = new ArrayList<>();
    for (List<ProduceFrame> share : shares) {
      workloads.add(new ProduceWorkload(share, 1, false));
      generator.connect(workloads.getLast(), IN_FLIGHT / shares.size());
    }
    return workloads;
  }
}
