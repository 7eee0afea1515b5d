package io.barnabas.console.message;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.figures.ConsoleMemory;
import io.barnabas.console.schema.ValueDecoder;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.ConsoleBudget;
import io.barnabas.console.web.WorkLimit;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.message.FetchResponse.AbortedTransaction;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.RecordScanner;
import io.barnabas.record.legacy.LegacyMessages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads ranges of partitions with one fetch and one decompressed record in memory at a time. */
final class PartitionReader {
  static final int MAX_HEADERS = 10_000;

  private final PartitionFetcher fetcher;

  PartitionReader(Cluster cluster) {
    this(new PartitionFetcher(cluster, false));
  }

  private PartitionReader(PartitionFetcher fetcher) {
    this.fetcher = fetcher;
  }

  /** Leaves out aborted and open transactions. */
  static PartitionReader ofCommitted(Cluster cluster) {
    return new PartitionReader(new PartitionFetcher(cluster, true));
  }

  /** As the other {@code read}; a message that is too large is a {@link BadRequestException}. */
  void read(
      TopicPartition partition,
      long from,
      long to,
      Predicate<ConsumerRecord<ByteBuffer, ByteBuffer>> visitor) {
    read(
        partition,
        from,
        to,
        visitor,
        oversized -> {
          throw new BadRequestException(oversized.reason());
        });
  }

  /**
   * Reads from an offset on, and before another one. The visitors are told of each record in order,
   * and end the reading with false.
   */
  void read(
      TopicPartition partition,
      long from,
      long to,
      Predicate<ConsumerRecord<ByteBuffer, ByteBuffer>> visitor,
      Predicate<OversizedMessage> oversized) {
    long position = from;
    while (position < to) {
      try (WorkLimit.Lease _ = ConsoleBudget.FETCHES.acquire()) {
        position =
            new Range(partition, position, to, visitor, oversized)
                .read(fetcher.fetch(partition, position));
      } catch (InvalidBatchException e) {
        throw new ClientException(
            "%s is corrupt after offset %d: %s".formatted(partition, position, e.getMessage()), e);
      }
    }
  }

  /** Reads messages as lists show them. */
  void preview(
      TopicPartition partition,
      long from,
      long to,
      @Nullable ValueDecoder decoder,
      Predicate<Message> visitor) {
    read(
        partition,
        from,
        to,
        record -> visitor.test(Message.of(record, Message.PREVIEW_BYTES, decoder)),
        oversized -> visitor.test(oversized.placeholder()));
  }

  private record Range(
      TopicPartition partition,
      long from,
      long to,
      Predicate<ConsumerRecord<ByteBuffer, ByteBuffer>> visitor,
      Predicate<OversizedMessage> oversized) {
    /** Gives the offset to go on at. No batch means the log's end, or an open transaction. */
    long read(PartitionData data) {
      Outbound records = data.records();
      if (records == null) {
        return to;
      }
      List<AbortedTransaction> aborted =
          new ArrayList<>(Objects.requireNonNullElse(data.abortedTransactions(), List.of()));
      long next = from;
      for (RecordBatch batch : RecordBatches.withPartialTail(records.bytes())) {
        if (!batch.isCrcValid()) {
          throw new InvalidBatchException(
              InvalidBatchException.Reason.CORRUPT_MESSAGE,
              "the checksum of " + batch + " is wrong");
        }
        Predicate<AbortedTransaction> covers =
            it ->
                batch.isTransactional()
                    && it.producerId() == batch.producerId()
                    && it.firstOffset() <= batch.lastOffset();
        if (batch.isControl()) {
          aborted.removeIf(covers);
        } else if (aborted.stream().noneMatch(covers) && !read(batch)) {
          return to;
        }
        next = batch.nextOffset();
      }
      return next > from ? next : to;
    }

    private boolean read(RecordBatch batch) {
      try (RecordScanner record = LegacyMessages.scanAnyFormat(batch, Long.MAX_VALUE)) {
        while (record.next()) {
          if (record.offset() >= to || (record.offset() >= from && !visit(batch, record))) {
            return false;
          }
        }
        return true;
      }
    }

    private boolean visit(RecordBatch batch, RecordScanner record) {
      long room = (long) ConsoleMemory.READ_BYTES - record.keyBytes() - record.valueBytes();
      Optional<List<RecordHeader>> headers = record.headers(MAX_HEADERS, (int) Math.max(0, room));
      if (headers.isEmpty()) {
        return oversized.test(
            new OversizedMessage(
                partition.partition(),
                record.offset(),
                record.timestampMs(),
                record.keyBytes(),
                record.valueBytes()));
      }
      return visitor.test(
          new ConsumerRecord<>(
              partition,
              record.offset(),
              record.timestampMs(),
              batch.timestampType(),
              copy(record.keyBytes(), record::copyKey),
              copy(record.valueBytes(), record::copyValue),
              headers.get(),
              batch.partitionLeaderEpoch()));
    }
  }

  private static @Nullable ByteBuffer copy(int bytes, Consumer<Consumer<ByteBuffer>> source) {
    if (bytes < 0) {
      return null;
    }
    ByteBuffer copy = ByteBuffer.allocate(bytes);
    source.accept(copy::put);
    return copy.flip();
  }
}
