package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.network.ClientLoop;
import io.barnabas.environment.Stages;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordCursor;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Records of one partition that are written together. It is open, and belongs to whoever holds its
 * queue's lock; then it is sealed, and belongs to the shard.
 */
final class Batch {
  private final TopicPartition partition;
  private final RecordBatchBuilder records;
  private final double expectedRatio;
  private final long createdNs;
  private final CompletableFuture<Place> written;
  private final List<Listener> listeners = new ArrayList<>();
  private int limitBytes;
  private @Nullable ByteBuffer bytes;
  private volatile List<Batch> halves = List.of();

  private record Listener(Sent record, SendCallback callback) {}

  /**
   * Where the broker has put it.
   *
   * @param baseOffset -1 if it did not tell
   * @param appendTimeMs -1 if the records keep their own times
   */
  record Place(long baseOffset, long appendTimeMs) {}

  /**
   * @param records to be built
   * @param limitBytes a first record may be larger
   * @param expectedRatio what the records will probably come to, by what they are uncompressed
   */
  Batch(
      TopicPartition partition,
      RecordBatchBuilder records,
      int limitBytes,
      double expectedRatio,
      long createdNs) {
    this(partition, records, limitBytes, expectedRatio, createdNs, new CompletableFuture<>());
  }

  Batch(
      TopicPartition partition,
      RecordBatchBuilder records,
      int limitBytes,
      double expectedRatio,
      long createdNs,
      CompletableFuture<Place> written) {
    this.written = written;
    this.partition = partition;
    this.records = records;
    this.limitBytes = limitBytes;
    this.expectedRatio = expectedRatio;
    this.createdNs = createdNs;
  }

  TopicPartition partition() {
    return partition;
  }

  long createdNs() {
    return createdNs;
  }

  CompletableFuture<Place> written() {
    return written;
  }

  /** Has somebody hear what becomes of a record. Only while the batch is open. */
  void tell(Sent record, SendCallback callback) {
    listeners.add(new Listener(record, callback));
  }

  /** Calls back in the order of the records; only then those go on who wait. */
  void complete(Place place) {
    callBack(one -> one.callback().onCompletion(one.record().metadata(place), null));
    written.complete(place);
  }

  void fail(ClientException failure) {
    callBack(one -> one.callback().onCompletion(null, failure));
    written.completeExceptionally(failure);
  }

  private void callBack(Consumer<Listener> call) {
    for (Listener listener : listeners) {
      try {
        call.accept(listener);
      } catch (RuntimeException | Error e) {
        LoggerFactory.getLogger(Producer.class).error("A callback for {} has failed", partition, e);
      }
    }
    listeners.clear();
  }

  /** Adds a record; null if it has no room for it. */
  @Nullable Sent add(
      long timestampMs,
      @Nullable ByteBuffer key,
      @Nullable ByteBuffer value,
      List<RecordHeader> headers) {
    int index = records.recordCount();
    return records.addWithin(limitBytes - expectedBytes(), timestampMs, key, value, headers)
        ? new Sent(this, index, timestampMs)
        : null;
  }

  boolean hasRoomFor(int recordBytes) {
    return expectedBytes() + recordBytes <= limitBytes;
  }

  /** Leaves no room for another record. */
  void markFull() {
    limitBytes = 0;
  }

  boolean isFull() {
    return expectedBytes() >= limitBytes;
  }

  /** What it will probably come to when it is sent. */
  int expectedBytes() {
    int body = records.uncompressedBytes() - RecordBatch.HEADER_BYTES;
    return RecordBatch.HEADER_BYTES + (int) (body * expectedRatio);
  }

  int recordCount() {
    return records.recordCount();
  }

  /** Takes no more records. */
  void seal() {
    if (bytes == null) {
      bytes = records.build();
    }
  }

  /** What the records came to, by what they were uncompressed. */
  double ratio() {
    int plain = records.uncompressedBytes() - RecordBatch.HEADER_BYTES;
    return (double) (bytes().limit() - RecordBatch.HEADER_BYTES) / plain;
  }

  /** The batch as it is sent. */
  ByteBuffer bytes() {
    if (bytes == null) {
      throw new IllegalStateException("the batch is still open");
    }
    return bytes;
  }

  /** Makes it a producer's, or another one's, and says at which sequence number it begins. */
  void assign(ProducerIdentity identity, int firstSequence) {
    RecordBatch.at(bytes(), 0).assignProducer(identity.id(), identity.epoch(), firstSequence);
  }

  /**
   * Hands the records, with their sequence numbers and callbacks, to two batches. This one is done
   * when both are.
   */
  List<Batch> split(Supplier<RecordBatchBuilder> builders) {
    RecordBatch whole = RecordBatch.at(bytes(), 0);
    RecordCursor cursor = whole.cursor(records.uncompressedBytes());
    Batch first = new Batch(partition, builders.get(), Integer.MAX_VALUE, 1, createdNs);
    Batch second = new Batch(partition, builders.get(), Integer.MAX_VALUE, 1, createdNs);
    Queue<Listener> waiting = new ArrayDeque<>(listeners);
    listeners.clear();
    for (int i = 0; cursor.next(); i++) {
      Batch half = i < recordCount() / 2 ? first : second;
      Sent moved =
          Objects.requireNonNull(
              half.add(cursor.timestampMs(), cursor.key(), cursor.value(), cursor.headers()));
      if (!waiting.isEmpty() && waiting.element().record().index() == i) {
        half.tell(moved, waiting.remove().callback());
      }
    }
    first.sealAsPartOf(whole, 0);
    second.sealAsPartOf(whole, first.recordCount());
    halves = List.of(first, second);
    Stages.whenDone(
        CompletableFuture.allOf(first.written, second.written),
        (ignored2, ignored3) -> written.complete(new Place(-1, -1)));
    return halves;
  }

  private void sealAsPartOf(RecordBatch whole, int firstIndex) {
    seal();
    ProducerIdentity identity = new ProducerIdentity(whole.producerId(), whole.producerEpoch());
    if (!identity.isNone()) {
      assign(identity, (whole.baseSequence() + firstIndex) & Integer.MAX_VALUE);
    }
  }

  /** Where one record of a finished batch is; throws if it was in a half that failed. */
  RecordMetadata metadata(Place place, int index, long timestampMs) {
    if (!halves.isEmpty()) {
      int middle = halves.getFirst().recordCount();
      Batch half = halves.get(index < middle ? 0 : 1);
      return half.metadata(
          ClientLoop.await(half.written), index < middle ? index : index - middle, timestampMs);
    }
    return new RecordMetadata(
        partition,
        place.baseOffset() < 0 ? -1 : place.baseOffset() + index,
        place.appendTimeMs() < 0 ? timestampMs : place.appendTimeMs());
  }
}
