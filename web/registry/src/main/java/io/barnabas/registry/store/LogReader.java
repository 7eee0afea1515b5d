package io.barnabas.registry.store;

import static io.barnabas.registry.store.SchemasPartition.TOPIC;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.client.consume.AbortedTransactions;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.legacy.LegacyMessages;
import io.barnabas.registry.store.SchemaRecord.HighestId;
import io.barnabas.registry.store.SchemaRecord.HighestVersion;
import io.barnabas.registry.store.SchemaRecord.Noop;
import io.barnabas.schema.QualifiedSubject;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One pass over the topic from its start, with the state and offset reached so far. Only one thread
 * may read records at a time, but any thread may query the state.
 */
final class LogReader {
  private static final Logger log = LoggerFactory.getLogger(LogReader.class);
  private static final int MAX_EXPANDED_BYTES = 16 << 20;
  private static final int MAX_WARNINGS = 20;
  private static final long RIVAL_MS = 900_000;

  private final Uuid topicId;
  private final RegistryState state;
  private final ForeignRecordKeys otherKeys = new ForeignRecordKeys();
  private final long limitBytes;
  private final Consumer<ByteBuffer> onWriteId;
  private final Observer observer;
  private long offset;
  private int lastEpoch = -1;
  private long skipped;
  private volatile int nextSequence;
  private volatile long foreignEndOffset;
  private volatile Deadline rivalUntil = Deadline.inMs(0);
  private volatile boolean isLoaded;

  /** Notified of each record whose key is JSON. */
  interface Observer {
    Observer NONE = (_, _, _) -> {};

    /** {@code problem} is the reason why the record was skipped, or null. */
    void read(ObjectNode key, boolean isTombstone, @Nullable String problem);
  }

  /**
   * @param onWriteId called with the id of each registry write, before {@link #nextSequence}
   *     advances past that write
   */
  LogReader(
      Uuid topicId,
      long start,
      List<HighestId> highestIds,
      long limitBytes,
      Consumer<ByteBuffer> onWriteId,
      Observer observer) {
    this.topicId = topicId;
    this.offset = start;
    this.state = new RegistryState(highestIds);
    this.limitBytes = limitBytes;
    this.onWriteId = onWriteId;
    this.observer = observer;
  }

  Uuid topicId() {
    return topicId;
  }

  RegistryState state() {
    return state;
  }

  ForeignRecordKeys otherKeys() {
    return otherKeys;
  }

  long offset() {
    return offset;
  }

  int lastEpoch() {
    return lastEpoch;
  }

  /** The state includes every registry batch below this producer sequence number. */
  int nextSequence() {
    return nextSequence;
  }

  /** The offset after the last record that another registry wrote; 0 if there is none. */
  long foreignEndOffset() {
    return foreignEndOffset;
  }

  /** Whether another registry has recently written to the topic. */
  boolean hasRival() {
    return !rivalUntil.hasPassed();
  }

  /** Whether this reader has reached the end of the log at least once. */
  boolean isLoaded() {
    return isLoaded;
  }

  long heapBytes() {
    return state.heapBytes() + otherKeys.heapBytes();
  }

  void reachedEnd() {
    if (!isLoaded) {
      isLoaded = true;
      log.info(
          "Schema registry loaded {} up to offset {}: highest id {}, {} KB, {} records skipped",
          TOPIC,
          offset,
          state.highestId(),
          heapBytes() >> 10,
          skipped);
    }
  }

  /**
   * Applies fetched batches. Returns false if compaction has removed unread records, which may have
   * included a tombstone.
   */
  boolean read(PartitionData data) {
    var aborted =
        new AbortedTransactions(Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
    for (RecordBatch batch : RecordBatches.withPartialTail(batchesOf(data))) {
      if (batch.nextOffset() <= offset) {
        continue;
      }
      requireReadable(batch);
      if (isLoaded && !batch.isLegacy() && batch.recordCount() != batch.nextOffset() - offset) {
        return false;
      }
      boolean isAborted = aborted.contains(batch);
      if (batch.isControl()) {
        batch.records(MAX_EXPANDED_BYTES).forEach(marker -> aborted.end(batch, marker));
        if (batch.producerId() == RecordBatch.RESET_PRODUCER_ID
            && EndTransactionMarker.ofFailover().equals(EndTransactionMarker.in(batch))) {
          state.skipIds();
        }
      } else if (!isAborted) {
        apply(batch);
      }
      offset = batch.nextOffset();
      lastEpoch = batch.partitionLeaderEpoch();
    }
    return true;
  }

  private static ByteBuffer batchesOf(PartitionData data) {
    Outbound records = data.records();
    return records == null ? ByteBuffer.allocate(0) : records.bytes();
  }

  private void requireReadable(RecordBatch batch) {
    if (!batch.isCrcValid()) {
      throw SchemasPartition.retriable(TOPIC + " is corrupt at offset " + batch.baseOffset());
    }
    if (heapBytes() > limitBytes) {
      throw RegistryError.STORE_ERROR.because(
          "The schemas in %s take more than %d KB, a quarter of this node's heap: give it more"
              .formatted(TOPIC, limitBytes >> 10));
    }
  }

  private void apply(RecordBatch batch) {
    boolean isOurs = batch.producerId() == RecordBatch.REGISTRY_PRODUCER_ID;
    List<RegistryState.Dated> decoded = new ArrayList<>();
    List<ByteBuffer> writeIds = new ArrayList<>();
    try {
      for (Record record :
          batch.isLegacy()
              ? LegacyMessages.read(batch, MAX_EXPANDED_BYTES)
              : batch.records(MAX_EXPANDED_BYTES)) {
        decoded.add(new RegistryState.Dated(decode(record, isOurs), record.timestampMs()));
        record.headers().stream()
            .filter(header -> isOurs && header.key().equals(Proposal.WRITE_ID))
            .forEach(header -> writeIds.add(header.value()));
      }
    } catch (InvalidBatchException e) {
      throw RegistryError.STORE_ERROR.because(
          "The batch at offset %d of %s can't be read: %s"
              .formatted(batch.baseOffset(), TOPIC, e.getMessage()));
    }
    state.apply(decoded);
    writeIds.forEach(onWriteId);
    if (isOurs) {
      nextSequence = (batch.lastSequence() + 1) & Integer.MAX_VALUE;
    }
  }

  private SchemaRecord decode(Record record, boolean isOurs) {
    ByteBuffer keyBytes = record.key();
    if (keyBytes == null) {
      return skip(record, "it has no key");
    }
    ObjectNode key;
    try {
      key = StoredJson.object(keyBytes, "the key");
    } catch (IllegalArgumentException e) {
      return skip(record, String.valueOf(e.getMessage()));
    }
    if (!isOurs && RecordFormat.isOfRegistry(key)) {
      foreignEndOffset = record.offset() + 1;
      rivalUntil = Deadline.inMs(isLoaded ? RIVAL_MS : 0);
    }

    try {
      SchemaRecord decoded = RecordFormat.decode(key, record.value(), isOurs);
      otherKeys.note(decoded, keyBytes, record.value() == null, isOurs);
      observer.read(key, record.value() == null, null);
      return decoded;
    } catch (IllegalArgumentException e) {
      // Keep the skipped record's id and version reserved: messages may use the id, and the
      // record's key holds the version.
      String subject = key.path("subject").asText("");
      state.noteId(QualifiedSubject.contextOf(subject), RecordFormat.idIn(record.value()));
      observer.read(key, record.value() == null, e.getMessage());
      SchemaRecord nothing = skip(record, String.valueOf(e.getMessage()));
      int version = key.path("version").asInt();
      return version > 0 ? new HighestVersion(subject, version) : nothing;
    }
  }

  private SchemaRecord skip(Record record, String reason) {
    if (++skipped <= MAX_WARNINGS || Long.bitCount(skipped) == 1) {
      log.warn(
          "Skipping the record at offset {} of {} ({} so far): {}",
          record.offset(),
          TOPIC,
          skipped,
          reason);
    }
    return new Noop();
  }
}
