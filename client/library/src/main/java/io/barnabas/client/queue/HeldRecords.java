package io.barnabas.client.queue;

import io.barnabas.client.TopicPartition;
import io.barnabas.protocol.message.ShareFetchRequest.AcknowledgementBatch;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The records of one share session that are being handled or await acknowledgement. Thread-safe.
 */
final class HeldRecords {
  static final byte GAP = 0;
  static final byte ACCEPT = 1;
  static final byte RELEASE = 2;
  private static final byte RENEW = 4;

  /** Includes the topic id, to distinguish a recreated topic. */
  record Partition(Uuid topicId, TopicPartition name) {}

  /**
   * Includes the delivery count, because a record whose lock expired may be redelivered while it is
   * still being handled.
   */
  record Delivery(Partition partition, long offset, int count) {}

  private final Set<Delivery> running = new HashSet<>();
  private final Set<Delivery> renewable = new HashSet<>();
  private Map<Delivery, Byte> finished = new HashMap<>();

  synchronized void begin(Delivery delivery) {
    running.add(delivery);
    renewable.add(delivery);
  }

  synchronized void finish(Delivery delivery, byte type) {
    running.remove(delivery);
    renewable.remove(delivery);
    finished.put(delivery, type);
    notifyAll();
  }

  synchronized int running() {
    return running.size();
  }

  synchronized boolean isEmpty() {
    return running.isEmpty() && finished.isEmpty();
  }

  /** Waits until there is something to acknowledge. */
  synchronized void awaitFinished(long timeoutMs) throws InterruptedException {
    long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    while (finished.isEmpty() && endNs - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, endNs - System.nanoTime());
    }
  }

  synchronized Map<Partition, List<AcknowledgementBatch>> takeAcknowledgements() {
    Map<Delivery, Byte> taken = finished;
    finished = new HashMap<>();
    return batchesOf(taken);
  }

  synchronized Map<Partition, List<AcknowledgementBatch>> renewals() {
    Map<Delivery, Byte> all = new HashMap<>();
    renewable.forEach(it -> all.put(it, RENEW));
    return batchesOf(all);
  }

  /**
   * Stops renewing a partition's current locks. One expired lock fails the whole partition's
   * renewal, which would also affect records acquired later.
   */
  synchronized void stopRenewing(Partition partition) {
    renewable.removeIf(it -> it.partition().equals(partition));
  }

  private static Map<Partition, List<AcknowledgementBatch>> batchesOf(Map<Delivery, Byte> types) {
    Map<Partition, Map<Long, Byte>> sorted = new HashMap<>();
    types.forEach(
        (it, type) ->
            sorted
                .computeIfAbsent(it.partition(), absent -> new TreeMap<>())
                .put(it.offset(), type));
    Map<Partition, List<AcknowledgementBatch>> batches = new HashMap<>();
    sorted.forEach((partition, offsets) -> batches.put(partition, runsOf(offsets)));
    return batches;
  }

  private static List<AcknowledgementBatch> runsOf(Map<Long, Byte> offsets) {
    List<AcknowledgementBatch> runs = new ArrayList<>();
    offsets.forEach(
        (offset, type) -> {
          if (runs.isEmpty()
              || runs.getLast().lastOffset() + 1 != offset
              || !runs.getLast().acknowledgeTypes().contains(type)) {
            runs.add(
                new AcknowledgementBatch().firstOffset(offset).acknowledgeTypes(List.of(type)));
          }
          runs.getLast().lastOffset(offset);
        });
    return runs;
  }
}
