package io.barnabas.broker.schedule;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.BatchRule;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordScanner;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Refuses a produced batch unless each of its records can be scheduled. */
final class ScheduleRule implements BatchRule {
  private static final int MAX_ERRORS = 1_000;
  private final Route route;
  private final String transactionalId;
  private final ScheduleContext context;
  private final HeaderReader headers = new HeaderReader();
  private final List<InvalidBatchException.RecordError> errors = new ArrayList<>();
  private long nowMs;
  private boolean addsRecords;

  /**
   * @param transactionalId the produce request's transactional id, or empty if it has none
   */
  ScheduleRule(Route route, String transactionalId, ScheduleContext context) {
    this.route = route;
    this.transactionalId = transactionalId;
    this.context = context;
  }

  @Override
  public void begin() {
    errors.clear();
    nowMs = context.clock().read().wallMs();
  }

  @Override
  public void check(int index, RecordScanner record) {
    try {
      if (errors.size() < MAX_ERRORS) {
        check(record);
      }
    } catch (IllegalArgumentException e) {
      errors.add(
          new InvalidBatchException.RecordError(
              index,
              "The schedule topic %s refused record %d of the batch: %s"
                  .formatted(route.source().topic(), index, e.getMessage())));
    }
  }

  private void check(RecordScanner record) {
    headers.read(record);
    switch (headers.kind) {
      case DELAY -> addsRecords = true;
      case AT -> {
        addsRecords = true;
        ScheduleHeaders.requireWithinLimit(headers.ms, nowMs);
      }
      case DONE ->
          require(
              transactionalId.isEmpty()
                  ? headers.doneOffsets.length == 1
                  : transactionalId.equals(route.transactionalId()),
              "schedule-done takes one offset, outside a transaction");
      case CANCEL -> {}
    }
    require(
        (long) record.keyBytes() + record.valueBytes() <= context.maxRecordBytes(),
        "it is too large for this broker's heap when it is decompressed");
    if (headers.id != null && route.sourcePartitions() > 1 && route.knowsPartitioner()) {
      requireHomePartition(record.keyCopy());
    }
  }

  /**
   * Requires the record to be in the partition that its key hashes to. Ids are tracked per
   * partition, so a cancellation sent to another partition would silently have no effect.
   */
  private void requireHomePartition(@Nullable ByteBuffer key) {
    if (key == null) {
      throw new IllegalArgumentException(
          "a record with an id needs a key, so that its cancellation reaches the same partition");
    }
    if (route.partitionOf(key, route.sourcePartitions()) != route.source().partition()) {
      throw new IllegalArgumentException(
          "it has an id, but is not in the partition that %s gives its key, so a cancellation could miss it. Give kcat or librdkafka partitioner=murmur2_random, or set the topic's schedule.partitioner"
              .formatted(route.partitioner()));
    }
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  @Override
  public void decide() {
    if (!errors.isEmpty()) {
      throw new InvalidBatchException(InvalidBatchException.Reason.INVALID_RECORD, errors);
    }
    if (addsRecords && !context.memory().hasRoomFor(1)) {
      throw new RefusedException(
          ErrorCode.POLICY_VIOLATION,
          "This broker's %d MB for scheduled records are full. Wait for deliveries, cancel records, or give the brokers more heap"
              .formatted(context.memory().limitBytes() >> 20));
    }
  }
}
