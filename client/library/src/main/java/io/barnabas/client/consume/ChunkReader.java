package io.barnabas.client.consume;

import io.barnabas.client.ClientException;
import io.barnabas.client.Deserializer;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordCursor;
import java.nio.ByteBuffer;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a chunk record by record, as they are wanted. For one thread.
 *
 * <p>Internal: applications have no use for it.
 */
public final class ChunkReader<K, V> {
  /** A batch is at most this when decompressed; larger ones are taken for an attack. */
  private static final int MAX_EXPANDED_BYTES = 1 << 30;

  private final Chunk chunk;
  private final Deserializer<? extends K> keys;
  private final Deserializer<? extends V> values;
  private final boolean readCommitted;
  private final AbortedTransactions aborted;
  private final Iterator<RecordBatch> batches;
  private @Nullable RecordBatch batch;
  private @Nullable RecordCursor records;
  private long position;
  private @Nullable ClientException failure;

  public ChunkReader(
      Chunk chunk,
      Deserializer<? extends K> keys,
      Deserializer<? extends V> values,
      boolean readCommitted) {
    this.chunk = chunk;
    this.keys = keys;
    this.values = values;
    this.readCommitted = readCommitted;
    this.aborted = new AbortedTransactions(chunk.aborted());
    this.batches = RecordBatches.withPartialTail(chunk.batches()).iterator();
    this.position = chunk.fromOffset();
  }

  public Chunk chunk() {
    return chunk;
  }

  /** The offset behind the last record given; at the end of the chunk, what comes behind that. */
  public long position() {
    return position;
  }

  /**
   * The next record, null if there is none left.
   *
   * @throws ClientException if it can't be read; the position stays before it, and each further
   *     call says the same
   */
  public @Nullable ConsumerRecord<K, V> next() {
    if (failure != null) {
      throw failure;
    }
    try {
      return decodeNext();
    } catch (ClientException e) {
      failure = e;
      throw e;
    }
  }

  private @Nullable ConsumerRecord<K, V> decodeNext() {
    try {
      while (true) {
        if (records == null && !openBatch()) {
          position = chunk.nextOffset();
          return null;
        }
        if (records != null && !records.next()) {
          records = null;
        } else if (records != null && batch != null && records.offset() >= position) {
          ConsumerRecord<K, V> record = record(batch, records);
          position = record.offset() + 1;
          return record;
        }
      }
    } catch (InvalidBatchException e) {
      throw new ClientException(
          "%s is corrupt near offset %d: %s".formatted(chunk.partition(), position, e.getMessage()),
          e);
    }
  }

  /** Goes on to the next batch with records to see; false if there is none. */
  private boolean openBatch() {
    while (batches.hasNext()) {
      RecordBatch next = batches.next();
      if (!next.isCrcValid()) {
        throw new InvalidBatchException(
            InvalidBatchException.Reason.CORRUPT_MESSAGE, "the checksum of " + next + " is wrong");
      }
      boolean isHidden = readCommitted && aborted.contains(next);
      if (next.isControl()) {
        next.records(MAX_EXPANDED_BYTES).forEach(marker -> aborted.end(next, marker));
      } else if (!isHidden) {
        batch = next;
        records = next.cursor(MAX_EXPANDED_BYTES);
        return true;
      }
    }
    return false;
  }

  private ConsumerRecord<K, V> record(RecordBatch from, RecordCursor record) {
    ByteBuffer key = record.key();
    ByteBuffer value = record.value();
    try {
      return new ConsumerRecord<>(
          chunk.partition(),
          record.offset(),
          record.timestampMs(),
          from.timestampType(),
          key == null ? null : keys.deserialize(key),
          value == null ? null : values.deserialize(value),
          record.headers(),
          from.partitionLeaderEpoch());
    } catch (RuntimeException e) {
      throw new ClientException(
          "the record of %s at offset %d can't be deserialized: %s. To leave it out, seek to %d"
              .formatted(chunk.partition(), record.offset(), e.getMessage(), record.offset() + 1),
          e);
    }
  }
}
