package io.barnabas.simulator.share;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.record.ControlRecordType;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.transaction.TransactionWorkload;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Compares the deliveries to a drained share group with the replicas' final logs. */
final class QueueAudit {
  private final boolean isReadCommitted;
  private final Set<String> deadLetters = new HashSet<>();
  private final List<String> unaccepted = new ArrayList<>();

  QueueAudit(boolean isReadCommitted) {
    this.isReadCommitted = isReadCommitted;
  }

  void addDeadLetters(List<RecordBatch> batches) {
    for (Record letter : committed(batches).values()) {
      deadLetters.add(
          "%s-%s@%s"
              .formatted(
                  header(letter, "topic"), header(letter, "partition"), header(letter, "offset")));
    }
  }

  private static CharSequence header(Record letter, String name) {
    return letter.headers().stream()
        .filter(it -> it.key().equals("__dlq.errors." + name))
        .map(it -> UTF_8.decode(Objects.requireNonNull(it.value()).duplicate()))
        .findFirst()
        .orElseThrow(() -> new Violation("A dead letter lacks its " + name));
  }

  /**
   * Checks one replica. Records that compaction or retention may have removed from a leader need
   * not have been delivered.
   */
  void add(DeliveryHistory history, List<RecordBatch> batches, long retainedFrom) {
    Map<Long, Record> committed = committed(batches);
    Map<ByteBuffer, Long> latest = new HashMap<>();
    committed.forEach((offset, record) -> latest.put(record.key(), offset));
    committed.forEach(
        (offset, record) -> {
          boolean isKept = record.key() == null || offset.equals(latest.get(record.key()));
          if (isKept && offset >= retainedFrom && !history.mayBeAccepted(offset)) {
            unaccepted.add(history + "@" + offset);
          }
        });
    // The transaction topic has unique keys, so compaction removes only aborted records.
    boolean hasAllCommitted = isReadCommitted && history.topic().equals(TransactionWorkload.TOPIC);
    for (Delivery delivery : history.deliveries()) {
      Record record = committed.get(delivery.offset());
      if (delivery.isRecord()
          && (record == null
              ? hasAllCommitted
              : !Objects.equals(record.value(), delivery.value()))) {
        throw new Violation(
            "%s@%d was aborted, or has another value: %s"
                .formatted(history, delivery.offset(), delivery));
      }
    }
  }

  private static Map<Long, Record> committed(List<RecordBatch> batches) {
    Map<Long, Record> records = new TreeMap<>();
    Map<Long, Boolean> commits = new HashMap<>();
    for (RecordBatch batch : batches.reversed()) {
      for (Record record : batch.records(batch.sizeBytes())) {
        if (batch.isControl()) {
          commits.put(
              batch.producerId(),
              ControlRecordType.ofKey(record.key()) == ControlRecordType.COMMIT);
        } else if (!batch.isTransactional() || commits.getOrDefault(batch.producerId(), false)) {
          records.put(record.offset(), record);
        }
      }
    }
    return records;
  }

  void requireNothingLost() {
    List<String> lost =
        unaccepted.stream().filter(it -> !deadLetters.contains(it)).distinct().toList();
    if (!lost.isEmpty()) {
      throw new Violation("The share group has lost " + lost);
    }
  }
}
