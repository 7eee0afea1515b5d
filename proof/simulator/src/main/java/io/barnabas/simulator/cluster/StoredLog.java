package io.barnabas.simulator.cluster;

import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.record.ControlRecordType;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The batches of one replica. */
public record StoredLog(String name, List<RecordBatch> batches) {
  /** Reads the segment files of a broker that has shut down cleanly. */
  static StoredLog of(SimulatedPartition partition, ClusterNode node) {
    StoredLog log = new StoredLog(partition + " on " + node, new ArrayList<>());
    for (Path directory : ClusterNode.DIRECTORIES) {
      node.volume()
          .sureFiles(directory.resolve(partition.toString()))
          .forEach(
              (file, content) -> {
                if (file.endsWith(".log")) {
                  log.read(file, ByteBuffer.wrap(content));
                }
              });
    }
    // Ignore batches below the log start offset. As in Kafka, a follower does not truncate below
    // its leader's log start offset.
    long startOffset = startOffsetOf(partition, node);
    log.batches.removeIf(it -> it.nextOffset() <= startOffset && it.nextOffset() < log.endOffset());
    return log;
  }

  private static long startOffsetOf(SimulatedPartition partition, ClusterNode node) {
    String prefix = partition.topic() + " " + partition.index() + " ";
    return ClusterNode.DIRECTORIES.stream()
        .map(
            it ->
                node.volume()
                    .sureFiles(it)
                    .getOrDefault("log-start-offset-checkpoint", new byte[0]))
        .flatMap(it -> new String(it, StandardCharsets.UTF_8).lines())
        .filter(it -> it.startsWith(prefix))
        .mapToLong(it -> Long.parseLong(it.substring(prefix.length())))
        .min()
        .orElse(0);
  }

  StoredLog below(long offset) {
    return new StoredLog(name, batches.stream().filter(it -> it.baseOffset() < offset).toList());
  }

  private void read(String file, ByteBuffer content) {
    try {
      for (RecordBatch batch : RecordBatches.whole(content)) {
        if (!batch.isCrcValid() || batch.baseOffset() < endOffset()) {
          throw new Violation("%s is corrupt in %s: %s".formatted(name, file, batch));
        }
        batches.add(RecordBatch.at(content, batch.position()));
      }
    } catch (RuntimeException e) {
      throw new Violation("%s is corrupt in %s: %s".formatted(name, file, e));
    }
  }

  /**
   * Adds a fetch response's batches, except those of aborted transactions. Returns the next fetch
   * offset.
   */
  public long addFetched(long offset, FetchResponse.PartitionData data) {
    if (data.records() == null) {
      return offset;
    }
    List<FetchResponse.AbortedTransaction> aborted =
        new ArrayList<>(Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
    ByteBuffer bytes = WireClient.bytes(data.records());
    long next = offset;
    for (RecordBatch batch : RecordBatches.withPartialTail(bytes)) {
      Predicate<FetchResponse.AbortedTransaction> covers =
          it -> it.producerId() == batch.producerId() && it.firstOffset() <= batch.baseOffset();
      if (batch.isControl()) {
        aborted.removeIf(covers);
      }
      if (!batch.isTransactional() || aborted.stream().noneMatch(covers)) {
        batches.add(RecordBatch.at(bytes, batch.position()));
      }
      next = batch.nextOffset();
    }
    return next;
  }

  public List<RecordBatch> from(long offset) {
    return batches.stream().filter(it -> it.baseOffset() >= offset).toList();
  }

  public long endOffset() {
    return batches.isEmpty() ? 0 : batches.getLast().nextOffset();
  }

  /**
   * Requires that, below the offset, two replicas agree on every record that both have and on each
   * key's committed value. Their files may differ, because they compact and delete independently.
   */
  public void requireSameAs(StoredLog other, long belowOffset) {
    Map<Long, Stored> theirs = new HashMap<>();
    other.records(belowOffset).forEach(record -> theirs.put(record.offset(), record));
    for (Stored record : records(belowOffset)) {
      if (!theirs.getOrDefault(record.offset(), record).equals(record)) {
        throw new Violation(
            "%s has diverged from %s: %s, not %s"
                .formatted(name, other.name, record, theirs.get(record.offset())));
      }
    }
    Set<Long> latest = latestOfKeys(belowOffset);
    Set<Long> theirLatest = other.latestOfKeys(belowOffset);
    if (!latest.equals(theirLatest)) {
      throw new Violation(
          "%s has its keys at the offsets %s, but %s at %s"
              .formatted(name, latest, other.name, theirLatest));
    }
  }

  /** Requires that this backup, extended with the replica's later batches, matches the replica. */
  void requireBackupOf(StoredLog replica, long endOffset) {
    continuedBy(replica, endOffset).requireSameAs(replica, replica.endOffset());
  }

  StoredLog continuedBy(StoredLog other, long offset) {
    return new StoredLog(
        name,
        Stream.concat(
                batches.stream(), other.batches.stream().filter(it -> it.baseOffset() >= offset))
            .toList());
  }

  /**
   * A record.
   *
   * @param transaction the producer id if the record is transactional, otherwise -1
   */
  public record Stored(
      long offset,
      int leaderEpoch,
      long timestampMs,
      long transaction,
      boolean isMarker,
      @Nullable ByteBuffer key,
      @Nullable ByteBuffer value) {}

  public List<Stored> records(long belowOffset) {
    List<Stored> records = new ArrayList<>();
    for (RecordBatch batch : batches) {
      for (Record record : batch.records(batch.sizeBytes())) {
        if (record.offset() < belowOffset) {
          records.add(
              new Stored(
                  record.offset(),
                  batch.partitionLeaderEpoch(),
                  record.timestampMs(),
                  batch.isTransactional() ? batch.producerId() : -1,
                  batch.isControl(),
                  record.key(),
                  record.value()));
        }
      }
    }
    return records;
  }

  /**
   * Returns the first offset of the earliest open transaction, or {@code endOffset} if none is
   * open.
   */
  long stableOffset(long endOffset) {
    Map<Long, Long> open = new HashMap<>();
    for (Stored record : records(endOffset)) {
      if (record.isMarker()) {
        open.remove(record.transaction());
      } else if (record.transaction() >= 0) {
        open.putIfAbsent(record.transaction(), record.offset());
      }
    }
    return open.values().stream().reduce(endOffset, Math::min);
  }

  private Set<Long> latestOfKeys(long belowOffset) {
    Map<ByteBuffer, Long> latest = new HashMap<>();
    // A schedule topic is not cleaned by key. ScheduleLedger checks what it delivers.
    committed(belowOffset).stream()
        .filter(it -> it.key() != null && !ScheduleLedger.isKey(it.key()))
        .forEach(it -> latest.put(it.key(), it.offset()));
    return new TreeSet<>(latest.values());
  }

  /** Returns the records visible to a {@code read_committed} consumer. */
  public List<Stored> committed(long belowOffset) {
    return committed(belowOffset, List.of());
  }

  /**
   * Returns the committed records, treating the given producers' open transactions as committed.
   */
  List<Stored> committed(long belowOffset, List<Long> producers) {
    Map<Long, Boolean> commits = new HashMap<>(Map.of(-1L, true));
    producers.forEach(it -> commits.put(it, true));
    List<Stored> committed = new ArrayList<>();
    for (Stored record : records(belowOffset).reversed()) {
      if (record.isMarker()) {
        commits.put(
            record.transaction(),
            ControlRecordType.ofKey(record.key()) == ControlRecordType.COMMIT);
      } else if (commits.getOrDefault(record.transaction(), false)) {
        committed.add(record);
      }
    }
    return committed.reversed();
  }
}
