package io.barnabas.simulator.library;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Deserializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.consume.Chunk;
import io.barnabas.client.consume.ChunkReader;
import io.barnabas.client.consume.ConsumerConfig;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.Reader;
import io.barnabas.client.consume.Step;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.GroupConfig;
import io.barnabas.client.group.Subscription;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Reads numbers as a member of a group. It may read some again after a loss of its membership, but
 * it must never leave one out.
 */
final class NumberReader {
  private static final int POLL_MS = 100;

  private final Shard shard;
  private final Reader reader;
  private final Watch watch;
  private final Map<TopicPartition, CommittedOffset> positions = new TreeMap<>();
  private final Map<TopicPartition, Integer> highest;

  /**
   * @param highest the highest numbers read, shared by the members of the group
   */
  NumberReader(
      Shard shard,
      Brokers brokers,
      Retries retries,
      Watch watch,
      String topic,
      String protocol,
      Map<TopicPartition, Integer> highest) {
    this.highest = highest;
    this.shard = shard;
    this.watch = watch;
    ClientProperties settings =
        new ClientProperties(
            Map.of(
                "group.id",
                "readers-" + protocol,
                "group.protocol",
                protocol,
                "auto.offset.reset",
                "earliest",
                "heartbeat.interval.ms",
                "300",
                "session.timeout.ms",
                "6000",
                "max.poll.interval.ms",
                "6000",
                "fetch.max.wait.ms",
                "50"));
    this.reader =
        new Reader(
            shard,
            brokers,
            new Topics(shard, brokers, retries, true, 5_000),
            retries,
            ConsumerConfig.from(settings));
    shard.execute(
        () -> reader.enter(GroupConfig.from(settings), new Subscription.Topics(Set.of(topic))));
  }

  void start() {
    shard.execute(this::read);
  }

  private void read() {
    reader.polled();
    reader
        .poll(POLL_MS)
        .whenComplete(
            (step, failure) -> {
              watch.guard(() -> goOn(step, failure));
              Timer _ = shard.timers().schedule(0, this::read);
            });
  }

  private void goOn(@Nullable Step step, @Nullable Throwable failure) {
    switch (step) {
      case Step.Records(List<Chunk> chunks) -> chunks.forEach(this::read);
      case Step.GiveUp change -> giveUp(change);
      case Step.Started(Map<TopicPartition, CommittedOffset> places) -> positions.putAll(places);
      case Step.Take _, Step.Woken _, Step.Nothing _ -> {}
      case null -> {
        if (failure == null || !ClientException.of(failure).isRetriable()) {
          throw new Violation("The reader was refused: " + failure);
        }
      }
    }
  }

  /** Commits what it can; the next reader begins there. */
  private void giveUp(Step.GiveUp change) {
    CompletionStage<Void> committed =
        change.isLost()
            ? CompletableFuture.completedStage(null)
            : reader.commit(new TreeMap<>(positions));
    committed.whenComplete(
        (_, _) -> {
          positions.keySet().removeAll(change.partitions());
          change.done().complete(null);
        });
  }

  private void read(Chunk chunk) {
    ChunkReader<String, String> records =
        new ChunkReader<>(chunk, Deserializer.string(), Deserializer.string(), false);
    for (ConsumerRecord<String, String> record = records.next();
        record != null;
        record = records.next()) {
      onRecord(record, Integer.parseInt(String.valueOf(record.value())));
    }
    positions.put(chunk.partition(), CommittedOffset.at(records.position()));
  }

  /** Each number is written once and in its turn, so it is found at the offset that it is. */
  private void onRecord(ConsumerRecord<String, String> record, int value) {
    if (record.offset() != value) {
      throw new Violation(
          "%s has %d at offset %d".formatted(record.partition(), value, record.offset()));
    }
    int last = highest.getOrDefault(record.partition(), -1);
    if (value > last + 1) {
      throw new Violation("%s: %d came after %d".formatted(record.partition(), value, last));
    }
    highest.merge(record.partition(), value, Math::max);
  }

  int count(TopicPartition partition) {
    return highest.getOrDefault(partition, -1) + 1;
  }
}
