package io.barnabas.coordinator.share.delivery;

import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordScanner;
import io.barnabas.record.legacy.LegacyMessages;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Acquires records for one member, batch by batch in log order. A record is locked in the same
 * shard turn in which its bytes become available. Single-use.
 */
final class Acquisition {
  private static final int MAX_EXPANDED_BYTES = 1 << 30;

  private final WindowAdmission intake;
  private final RecordWindow window;
  private final ShareSettings settings;
  private final Demand demand;
  private final List<ByteBuffer> batches = new ArrayList<>();
  private final List<Acquired.Range> ranges = new ArrayList<>();
  private int bytes;
  private long records;
  private boolean isFull;

  /** The cohort for records that are delivered for the first time. */
  private Cohort fresh = new Cohort(0);

  private long freshInBatch;

  /**
   * Once set, only records of this cohort are acquired, and at most {@code throttledRecords} of
   * them.
   */
  private @Nullable Cohort throttled;

  private long throttledRecords;

  /** All offsets below the cursor have been processed. */
  private long cursor;

  Acquisition(WindowAdmission intake, ShareSettings settings, Demand demand) {
    this.intake = intake;
    this.window = intake.window();
    this.settings = settings;
    this.demand = demand;
  }

  /**
   * Returns the next offset to read, or {@link WindowAdmission#NONE} if the acquisition is
   * complete.
   */
  long nextOffset() {
    intake.catchUp(settings);
    return isFull || missingRecords() <= 0
        ? WindowAdmission.NONE
        : intake.nextOffset(cursor, settings);
  }

  long missingRecords() {
    return demand.maxRecords() - records;
  }

  int missingBytes() {
    return Math.max(1, demand.maxBytes() - bytes);
  }

  boolean isEmpty() {
    return ranges.isEmpty();
  }

  /**
   * Acquires records from a slice that was read at {@code offset}.
   *
   * @throws InvalidBatchException at a corrupt batch; earlier records stay acquired
   */
  void take(long offset, ShareLog.Slice slice) {
    cursor = offset;
    for (RecordBatch batch : RecordBatches.withPartialTail(slice.batches())) {
      if (batch.lastOffset() < cursor) {
        continue;
      }
      if (!batch.isCrcValid()) {
        throw new InvalidBatchException(
            InvalidBatchException.Reason.CORRUPT_MESSAGE, "The checksum of " + batch + " is wrong");
      }
      isFull |=
          bytes + batch.sizeBytes() > demand.maxBytes() && !(isEmpty() && demand.needsOneBatch());
      if (isFull) {
        return;
      }
      take(batch, slice.isAborted().test(batch));
      cursor = batch.nextOffset();
      if (isFull || missingRecords() <= 0 || cursor > window.endOffset()) {
        return;
      }
    }
  }

  private void take(RecordBatch batch, boolean isAborted) {
    if (isAborted || batch.isControl() || batch.recordCount() == 0) {
      window.skip(cursor, batch.lastOffset());
      passKeys(batch.lastOffset());
      return;
    }
    // A wrapper message of format v0 or v1 does not store its first offset.
    long first = batch.recordCount() < 0 ? cursor : Math.max(cursor, batch.baseOffset());
    window.skip(cursor, first - 1);
    admit(batch);
    long last = Math.min(batch.lastOffset(), window.endOffset() - 1);
    long before = records;
    if (settings.scheduling().isOrderedByKey()) {
      readKeys(batch, last);
      lockHeads(first, last);
    } else {
      long nowMs = window.nowMs();
      window.spans().within(first, last).forEach(span -> lock(span, nowMs));
    }
    if (records > before) {
      batches.add(batch.bytes());
      bytes += batch.sizeBytes();
    }
    countFresh(batch);
  }

  /**
   * Cohorts end on batch boundaries. As in Kafka, a batch split by an exact record limit still
   * counts in full.
   */
  private void countFresh(RecordBatch batch) {
    if (freshInBatch > 0) {
      fresh.add(demand.isExact() ? Math.max(freshInBatch, batch.recordCount()) : freshInBatch);
      freshInBatch = 0;
      if (!demand.isExact() && fresh.records() >= demand.batchSize()) {
        fresh = new Cohort(0);
      }
    }
  }

  private void admit(RecordBatch batch) {
    ShareSettings.Scheduling scheduling = settings.scheduling();
    if (batch.lastOffset() < window.endOffset()
        || !intake.delay().admits(batch, intake.log().endOffset(false), scheduling.delayMs())) {
      return;
    }
    long room = intake.room(settings, !demand.isExact() && !scheduling.isOrderedByKey());
    if (demand.isExact() && !scheduling.isOrderedByKey()) {
      room = Math.min(room, missingRecords());
    }
    window.admit(Math.min(batch.lastOffset(), window.endOffset() + room - 1));
  }

  private void passKeys(long last) {
    if (settings.scheduling().isOrderedByKey() && areEarlierKeysKnown()) {
      window.order().advanceTo(last + 1);
    }
  }

  private boolean areEarlierKeysKnown() {
    return window.spans().ceiling(window.order().knownEnd(), WindowAdmission.NONE) >= cursor;
  }

  private void readKeys(RecordBatch batch, long last) {
    KeyOrder order = window.order();
    if (!areEarlierKeysKnown()
        || window.spans().ceiling(order.knownEnd(), WindowAdmission.NONE) > last) {
      return;
    }
    try (RecordScanner record = LegacyMessages.scanAnyFormat(batch, MAX_EXPANDED_BYTES)) {
      while (record.next() && record.offset() <= last) {
        long offset = record.offset();
        if (offset >= order.knownEnd() && window.spans().at(offset) != null) {
          window.skip(order.knownEnd(), offset - 1);
          order.add(offset, keyOf(record));
        }
      }
    }
    window.skip(order.knownEnd(), last);
    order.advanceTo(last + 1);
  }

  private static long keyOf(RecordScanner record) {
    if (record.keyBytes() < 0) {
      return KeyOrder.NO_KEY;
    }
    CRC32C hash = new CRC32C();
    record.copyKey(hash::update);
    return hash.getValue();
  }

  private void lockHeads(long first, long last) {
    long nowMs = window.nowMs();
    for (long head : window.order().headsFrom(first)) {
      if (head > last) {
        break;
      }
      window.spans().within(head, head).forEach(span -> lock(span, nowMs));
    }
  }

  private void lock(Span span, long nowMs) {
    if (isFull || !window.isDeliverable(span, nowMs)) {
      return;
    }
    Cohort cohort = Objects.requireNonNullElse(span.cohort(), fresh);
    long count = demand.isExact() ? Math.min(span.count(), missingRecords()) : span.count();
    long allowed = allowance(span.deliveryCount(), cohort);
    isFull = allowed <= count;
    count = Math.min(count, allowed);
    if (count > 0) {
      Span locked =
          span.within(span.first(), span.first() + count - 1)
              .locked(
                  demand.memberId(),
                  Math.min(span.deliveryCount() + 1, RecordWindow.FINAL_COUNT - 1),
                  nowMs + settings.lockDurationMs(),
                  cohort);
      window.spans().put(locked);
      records += count;
      freshInBatch += span.cohort() == null ? count : 0;
      addRange(locked);
    }
  }

  /**
   * Returns how many more records may be acquired. This isolates a record that crashes its
   * consumer, as Kafka does: from half the delivery limit on, a cohort is delivered separately and
   * halved on each attempt. The last attempt has a single record.
   */
  private long allowance(int deliveryCount, Cohort cohort) {
    int limit = settings.deliveryLimit();
    if (deliveryCount >= Math.max(2, limit - 1)) {
      return isEmpty() ? 1 : 0;
    }
    int halvings = deliveryCount + 1 - Math.max(2, Math.ceilDiv(limit, 2));
    if (halvings > 0 && isEmpty()) {
      throttled = cohort;
      throttledRecords = Math.max(1, cohort.records() >> Math.min(halvings, Long.SIZE - 1));
    }
    if (throttled == null) {
      return halvings > 0 ? 0 : Long.MAX_VALUE;
    }
    return throttled.equals(cohort) ? throttledRecords - records : 0;
  }

  private void addRange(Span span) {
    long first = span.first();
    Acquired.Range before = isEmpty() ? null : ranges.getLast();
    if (before != null
        && before.lastOffset() + 1 == first
        && before.deliveryCount() == span.deliveryCount()
        && (demand.isExact() || before.count() < demand.batchSize())) {
      first = ranges.removeLast().firstOffset();
    }
    ranges.add(new Acquired.Range(first, span.last(), span.deliveryCount()));
  }

  /** Copies the batches, so that the response does not retain the whole read buffers. */
  Acquired result() {
    ByteBuffer only = batches.size() == 1 ? batches.getFirst() : null;
    // The heap may have no room for a copy of a large batch.
    if (only != null
        && only.hasArray()
        && only.arrayOffset() == 0
        && only.array().length == bytes) {
      return new Acquired(only, List.copyOf(ranges));
    }
    ByteBuffer joined = ByteBuffer.allocate(bytes);
    batches.forEach(joined::put);
    return new Acquired(joined.flip(), List.copyOf(ranges));
  }
}
