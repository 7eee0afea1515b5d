package io.barnabas.simulator.library;

import static java.util.Objects.requireNonNull;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.consume.Chunk;
import io.barnabas.client.consume.ChunkReader;
import io.barnabas.client.consume.ConsumerConfig;
import io.barnabas.client.consume.Reader;
import io.barnabas.client.consume.Step;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.produce.BatchProducer;
import io.barnabas.client.produce.ProducerConfig;
import io.barnabas.client.produce.SerializedRecord;
import io.barnabas.environment.Shard;
import io.barnabas.simulator.Violation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Has producers of one transactional id take over from each other, at any moment. Each transaction
 * writes its number to all partitions. A producer goes on until it is refused.
 */
final class Rivals {
  private static final ClientProperties SETTINGS =
      new ClientProperties(
          Map.of(
              "transactional.id",
              "rivals",
              "request.timeout.ms",
              "1000",
              "delivery.timeout.ms",
              "2000",
              "isolation.level",
              "read_committed",
              "auto.offset.reset",
              "earliest"));

  private final Shard shard;
  private final Brokers brokers;
  private final Retries retries;
  private final String topic;
  private final Set<Integer> committed = new TreeSet<>();

  /** Those whose producer asked for the commit, and was not shut out by then. */
  private final Set<Integer> allowed = new TreeSet<>();

  private final Map<Integer, List<Integer>> read = new TreeMap<>();
  private int numbers;
  private int newest;
  private int ruling;
  private boolean isEnding;
  private int last = -1;

  Rivals(Shard shard, Brokers brokers, Retries retries, String topic) {
    this.shard = shard;
    this.brokers = brokers;
    this.retries = retries;
    this.topic = topic;
  }

  /** On the shard. */
  void start() {
    new Rival().transact();
    Reader reader = new Reader(shard, brokers, topics(), retries, ConsumerConfig.from(SETTINGS));
    reader.assign(
        new TreeSet<>(List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1))));
    read(reader);
  }

  private Topics topics() {
    return new Topics(shard, brokers, retries, false, 5_000);
  }

  private void read(Reader reader) {
    reader
        .poll(1_000)
        .whenComplete(
            (step, _) -> {
              if (step instanceof Step.Records(List<Chunk> chunks)) {
                chunks.forEach(this::read);
              }
              shard.execute(() -> read(reader));
            });
  }

  private void read(Chunk chunk) {
    ChunkReader<Integer, Integer> records =
        new ChunkReader<>(chunk, ByteBuffer::getInt, ByteBuffer::getInt, true);
    for (var record = records.next(); record != null; record = records.next()) {
      readFrom(chunk.partition().partition()).add(record.value());
    }
  }

  private List<Integer> readFrom(int partition) {
    return read.computeIfAbsent(partition, _ -> new ArrayList<>());
  }

  private final class Rival {
    private final int rank = ++newest;
    private final Topics topics = topics();
    private final BatchProducer producer =
        new BatchProducer(
            shard,
            brokers,
            topics,
            retries,
            ProducerConfig.from(SETTINGS),
            shard.randomness()::nextInt);

    void transact() {
      int number = numbers++;
      topics
          .topic(topic, 60_000)
          .thenCompose(view -> producer.begin().thenCompose(_ -> write(view, number)))
          .thenCompose(_ -> end(number))
          .exceptionallyCompose(
              failure ->
                  rank == newest && shard.randomness().nextInt(2) == 0
                      ? producer.end(false)
                      : CompletableFuture.failedStage(failure))
          .whenComplete((_, failure) -> shard.timers().schedule(20, () -> goOn(failure == null)));
    }

    private CompletionStage<Void> write(TopicView view, int number) {
      ruling = Math.max(ruling, rank);
      for (PartitionView partition : view.partitions()) {
        requireNonNull(
            producer.trySend(
                view,
                partition.index(),
                new SerializedRecord(
                    0, null, ByteBuffer.allocate(Integer.BYTES).putInt(0, number), List.of())));
      }
      if (rank == newest && !isEnding && shard.randomness().nextInt(4) == 0) {
        new Rival().transact();
      }
      CompletableFuture<Void> later = new CompletableFuture<>();
      shard.timers().schedule(1 + shard.randomness().nextInt(200), () -> later.complete(null));
      return later;
    }

    private CompletionStage<Void> end(int number) {
      if (shard.randomness().nextInt(4) == 0) {
        return producer.end(false);
      }
      if (rank == ruling) {
        allowed.add(number);
      }
      return producer
          .end(true)
          .thenRun(
              () -> {
                committed.add(number);
                last = isEnding && rank == newest ? number : last;
              });
    }

    private void goOn(boolean isWell) {
      if (isWell && last < 0) {
        transact();
        return;
      }
      producer.abandon(new ClientException("closed"));
      if (rank == newest && last < 0) {
        new Rival().transact();
      }
    }
  }

  /** The next transaction that is committed is the last. */
  void end() {
    isEnding = true;
  }

  boolean isAllRead() {
    return last >= 0 && readFrom(0).contains(last) && readFrom(1).contains(last);
  }

  /** Each transaction must be there as a whole and once, or not at all. */
  String check() {
    List<Integer> seen = readFrom(0);
    if (!seen.equals(readFrom(1))
        || Set.copyOf(seen).size() < seen.size()
        || !seen.containsAll(committed)
        || !allowed.containsAll(seen)) {
      throw new Violation(
          "Read were %s; committed %s, allowed %s".formatted(read, committed, allowed));
    }
    return "%d of %d transactions by %d producers".formatted(seen.size(), numbers, newest);
  }
}
