package io.barnabas.simulator.library;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.produce.BatchProducer;
import io.barnabas.client.produce.ProducerConfig;
import io.barnabas.client.produce.Sent;
import io.barnabas.client.produce.SerializedRecord;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.Patience;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Sends numbers that count up to each partition of a topic, and never gives up. */
final class NumberWriter {

  private static final int MOST_AT_ONCE = 30;

  private final Shard shard;
  private final SeededRandomness chance;
  private final Topics topics;
  private final BatchProducer producer;
  private final String topic;
  private final int[] next;
  private final int maxPauseMs;
  private final List<Sent> sent = new ArrayList<>();
  private boolean isOver;

  NumberWriter(
      Shard shard,
      Brokers brokers,
      Retries retries,
      SeededRandomness chance,
      String topic,
      int partitions,
      int maxPauseMs) {
    this.maxPauseMs = maxPauseMs;
    this.shard = shard;
    this.chance = chance;
    this.topic = topic;
    this.next = new int[partitions];
    this.topics = new Topics(shard, brokers, retries, true, 5_000);
    this.producer =
        new BatchProducer(
            shard,
            brokers,
            topics,
            retries,
            ProducerConfig.from(
                new ClientProperties(
                    Map.of(
                        "batch.size",
                        "200",
                        "linger.ms",
                        Integer.toString(chance.nextInt(10)),
                        "request.timeout.ms",
                        "1000",
                        "delivery.timeout.ms",
                        "2000000000"))),
            shard.randomness()::nextInt);
  }

  void start() {
    Timer _ = shard.timers().schedule(chance.nextInt(maxPauseMs), this::write);
  }

  private void write() {
    if (isOver) {
      return;
    }
    TopicView known = topics.known(topic);
    if (known == null) {
      topics.topic(topic, 100).whenComplete((_, _) -> start());
      return;
    }
    for (int count = chance.nextInt(MOST_AT_ONCE); count > 0; count--) {
      int partition = chance.nextInt(next.length);
      Sent taken = producer.trySend(known, partition, number(next[partition]));
      if (taken != null) {
        next[partition]++;
        sent.add(taken);
      }
    }
    start();
  }

  private static SerializedRecord number(int value) {
    ByteBuffer bytes = ByteBuffer.wrap(Integer.toString(value).getBytes(UTF_8));
    return new SerializedRecord(value, null, bytes, List.of());
  }

  void end() {
    isOver = true;
  }

  boolean isAllWritten() {
    return isOver && sent.reversed().stream().allMatch(Sent::isDone);
  }

  /** How many were written; none may have failed. */
  long written() {
    return sent.stream().filter(one -> one.isDone() && one.toFuture().join() != null).count();
  }

  /** Lets time pass until the readers have all that was written. */
  void requireReadBy(List<NumberReader> readers, Patience patience) {
    for (int partition = 0; partition < next.length; partition++) {
      TopicPartition name = new TopicPartition(topic, partition);
      patience.require(
          () -> readers.stream().allMatch(reader -> reader.count(name) == next[name.partition()]),
          "The readers miss something of " + name);
    }
  }
}
