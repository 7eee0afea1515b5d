package io.barnabas.client.produce;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Gives each partition a record in turn, whatever the keys are. */
final class RoundRobin implements Partitioner {
  private final Map<String, AtomicInteger> turns = new ConcurrentHashMap<>();

  @Override
  public int partition(ProducerRecord<?, ?> record, byte @Nullable [] key, int partitions) {
    int turn =
        turns.computeIfAbsent(record.topic(), ignored -> new AtomicInteger()).getAndIncrement();
    return (turn & Integer.MAX_VALUE) % partitions;
  }
}
