package io.barnabas.console.message;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.ConsoleBudget;
import io.barnabas.console.web.WorkLimit;
import io.barnabas.environment.Outbound;
import io.barnabas.observability.status.ConsoleMemory;
import io.barnabas.protocol.message.FetchResponse.AbortedTransaction;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.RecordScanner;
import io.barnabas.record.legacy.LegacyMessages;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Reads ranges of partitions with one fetch and one decompressed record in memory at a time. */
record PartitionReader(Source source, Isolation isolation, Duration backoff) {
  static final int MAX_HEADERS = 10_000;

  /** A new leader's high watermark can be behind the old one's for a moment. */
  private static final int MAX_EMPTY_FETCHES = 20;

  /** Fetches as {@link PartitionFetcher#fetch} does. */
  interface Source {
    PartitionData fetch(TopicPartition partition, long offset, Isolation isolation);
  }

  /** Is told of each record in order, and ends the reading with false. */
  interface Visitor {
    boolean visit(ConsumerRecord<ByteBuffer, ByteBuffer> record, TransactionStatus status);
  }

  PartitionReader(Cluster cluster, Isolation isolation) {
    this(new PartitionFetcher(cluster)::fetch, isolation, Duration.ofMillis(250));
  }

  /** As the other {@code read}; a message that is too large is a {@link BadRequestException}. */
  void read(TopicPartition partition, long from, long to, Visitor visitor) {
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
   * Reads from an offset on, and before another one that the log is known to have reached.
   *
   * @throws ClientException if that end can't be reached
   */
  void read(
      TopicPartition partition,
      long from,
      long to,
      Visitor visitor,
      Predicate<OversizedMessage> oversized) {
    long position = from;
    int emptyFetches = 0;
    while (position < to) {
      long next = readPiece(new Range(partition, position, to, isolation, visitor, oversized));
      if (next > position) {
        position = next;
        emptyFetches = 0;
      } else if (++emptyFetches < MAX_EMPTY_FETCHES) {
        LockSupport.parkNanos(backoff.toNanos());
      } else {
        throw new ClientException(
            "the result is incomplete: the leader of %s returns no records from offset %d, before the end offset %d"
                .formatted(partition, position, to));
      }
    }
  }

  private long readPiece(Range range) {
    try (WorkLimit.Lease _ = ConsoleBudget.FETCHES.acquire()) {
      // Only a read_committed fetch names the aborted transactions.
      PartitionData data = source.fetch(range.partition(), range.from(), Isolation.READ_COMMITTED);
      long next = range.read(data, TransactionStatus.COMMITTED);
      boolean isUnstable = next == range.from() && next >= data.lastStableOffset();
      return isUnstable && isolation == Isolation.READ_UNCOMMITTED
          ? range.read(source.fetch(range.partition(), next, isolation), TransactionStatus.UNSTABLE)
          : next;
    } catch (InvalidBatchException e) {
      throw new ClientException(
          "%s is corrupt after offset %d: %s"
              .formatted(range.partition(), range.from(), e.getMessage()),
          e);
    }
  }

  /** Reads messages as lists show them. */
  void preview(
      TopicPartition partition, long from, long to, Decoding decoding, Predicate<Message> visitor) {
    read(
        partition,
        from,
        to,
        (record, status) ->
            visitor.test(Message.of(record, status, Message.PREVIEW_BYTES, decoding)),
        oversized -> visitor.test(oversized.placeholder()));
  }

  private record Range(
      TopicPartition partition,
      long from,
      long to,
      Isolation isolation,
      Visitor visitor,
      Predicate<OversizedMessage> oversized) {
    /** Gives the offset to go on at. */
    long read(PartitionData data, TransactionStatus unlessAborted) {
      Outbound records = data.records();
      if (records == null || data.errorCode() != 0) {
        return Math.max(from, data.logStartOffset());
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
        TransactionStatus status =
            aborted.stream().anyMatch(covers) ? TransactionStatus.ABORTED : unlessAborted;
        boolean isWanted =
            status == TransactionStatus.COMMITTED || isolation == Isolation.READ_UNCOMMITTED;
        if (batch.isControl()) {
          aborted.removeIf(covers);
        } else if (isWanted && !read(batch, status)) {
          return to;
        }
        next = batch.nextOffset();
      }
      return Math.max(from, next);
    }

    private boolean read(RecordBatch batch, TransactionStatus status) {
      try (RecordScanner record = LegacyMessages.scanAnyFormat(batch, Long.MAX_VALUE)) {
        while (record.next()) {
          if (record.offset() >= to || (record.offset() >= from && !visit(batch, record, status))) {
            return false;
          }
        }
        return true;
      }
    }

    private boolean visit(RecordBatch batch, RecordScanner record, TransactionStatus status) {
      long room = (long) ConsoleMemory.READ_BYTES - record.keyBytes() - record.valueBytes();
      Optional<List<RecordHeader>> headers = record.headers(MAX_HEADERS, (int) Math.max(0, room));
      if (headers.isEmpty()) {
        return oversized.test(
            new OversizedMessage(
                partition.partition(),
                record.offset(),
                record.timestampMs(),
                record.keyBytes(),
                record.valueBytes(),
                status));
      }
      return visitor.visit(
          new ConsumerRecord<>(
              partition,
              record.offset(),
              record.timestampMs(),
              batch.timestampType(),
              record.keyCopy(),
              record.valueCopy(),
              headers.get(),
              batch.partitionLeaderEpoch()),
          status);
    }
  }
}
