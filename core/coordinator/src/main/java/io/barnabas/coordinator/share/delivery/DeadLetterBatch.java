package io.barnabas.coordinator.share.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.RecordScanner;
import io.barnabas.record.legacy.LegacyMessages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds one batch of dead letters, appending Kafka's headers (KIP-1191) to each record's own. */
final class DeadLetterBatch {
  private static final int MAX_BATCH_BYTES = 256 << 10;
  private static final int MAX_EXPANDED_BYTES = 1 << 30;

  /**
   * The data shared by all dead letters of a batch.
   *
   * @param maxRecordBytes the most heap that copying one record may use
   */
  record Origin(SharePartitionKey key, String topic, long nowMs, int maxRecordBytes) {}

  /** A record that was rejected or reached the delivery limit. */
  record Letter(long offset, int deliveryCount, boolean isRejected) {}

  private final Origin origin;
  private final List<Letter> letters;
  private RecordBatchBuilder builder = new RecordBatchBuilder();
  private boolean isFull;

  /**
   * @param letters in offset order; the batch includes at least the first
   */
  DeadLetterBatch(Origin origin, List<Letter> letters) {
    this.origin = origin;
    this.letters = letters;
  }

  /** Adds the dead letters below an offset, without copying their original records. */
  DeadLetterBatch withoutRecordsBelow(long offset) {
    while (nextOffset() < offset) {
      add(null, null, List.of());
    }
    return this;
  }

  /**
   * Adds the dead letters in the range that was read, copying each original record that still
   * exists.
   */
  DeadLetterBatch copying(ByteBuffer batches) {
    for (RecordBatch batch : RecordBatches.withPartialTail(batches)) {
      if (nextOffset() <= batch.lastOffset()) {
        copyFrom(batch);
      }
    }
    return count() == 0 ? withoutRecordsBelow(nextOffset() + 1) : this;
  }

  private void copyFrom(RecordBatch batch) {
    if (!batch.isCrcValid()) {
      throw new InvalidBatchException(
          InvalidBatchException.Reason.CORRUPT_MESSAGE, "The checksum of " + batch + " is wrong");
    }
    if (count() == 0) {
      // Keep the source's compression, or a large record might exceed the dead-letter topic's size
      // limit.
      builder = new RecordBatchBuilder(batch.compression(), batch.compression().defaultLevel());
    }
    try (RecordScanner record = LegacyMessages.scanAnyFormat(batch, MAX_EXPANDED_BYTES)) {
      while (nextOffset() <= batch.lastOffset() && record.next()) {
        withoutRecordsBelow(record.offset());
        if (nextOffset() == record.offset()) {
          copy(record);
        }
      }
    }
    withoutRecordsBelow(batch.nextOffset());
  }

  private void copy(RecordScanner record) {
    int maxBytes = origin.maxRecordBytes();
    Optional<List<RecordHeader>> headers = record.headers(maxBytes / 128, maxBytes);
    if (headers.isEmpty() || (long) record.keyBytes() + record.valueBytes() > maxBytes) {
      throw new RefusedException(
          ErrorCode.MESSAGE_TOO_LARGE,
          "The record at offset %d exceeds the %d bytes that this heap allows for a copy"
              .formatted(record.offset(), maxBytes));
    }
    add(record.keyCopy(), record.valueCopy(), headers.get());
  }

  private void add(@Nullable ByteBuffer key, @Nullable ByteBuffer value, List<RecordHeader> own) {
    Letter letter = letters.get(count());
    List<RecordHeader> headers = new ArrayList<>(own);
    headers.add(header("topic", origin.topic()));
    headers.add(header("partition", origin.key().partition()));
    headers.add(header("offset", letter.offset()));
    headers.add(header("group", origin.key().groupId()));
    headers.add(header("delivery.count", letter.deliveryCount()));
    headers.add(
        header(
            "message",
            letter.isRejected()
                ? "Offset rejected by client."
                : "Offset delivery count exceeded the threshold."));
    if (key == null && value == null && own.isEmpty()) {
      // This dead letter only references its record. Add the topic id, because a recreated topic
      // reuses the offsets.
      headers.add(header("topic.id", origin.key().topicId()));
    }
    int room = MAX_BATCH_BYTES - builder.uncompressedBytes();
    isFull = !builder.addWithin(room, origin.nowMs(), key, value, headers);
  }

  private static RecordHeader header(String name, Object value) {
    return new RecordHeader("__dlq.errors." + name, UTF_8.encode(value.toString()));
  }

  private long nextOffset() {
    return isFull || count() == letters.size() ? Long.MAX_VALUE : letters.get(count()).offset();
  }

  /** Returns the number of dead letters added so far. */
  int count() {
    return builder.recordCount();
  }

  ByteBuffer build() {
    return builder.build();
  }
}
