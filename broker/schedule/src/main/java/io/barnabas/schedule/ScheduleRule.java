package io.barnabas.schedule;

import io.barnabas.broker.cluster.TopicTerms;
import io.barnabas.broker.partition.Failure;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.record.BatchRule;
import io.barnabas.record.CompactedBatch;
import io.barnabas.record.CompressionType;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordScanner;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a produced batch unless each of its records will take effect. Used on the partition's
 * shard.
 */
final class ScheduleRule implements BatchRule {
  private static final int MAX_ERRORS = 1_000;
  private static final int MAX_START_WAITS = 100;

  /**
   * @param transactionalId empty if the request has none
   */
  record Sender(String clientId, String transactionalId) {
    /** The console and the HTTP proxy stamp records with a broker's clock. */
    boolean hasOwnClock() {
      return !clientId.equals(ListenerAccess.PROXY_CLIENT_ID)
          && !clientId.matches("(barnabas-)?console");
    }
  }

  private final Route route;
  private final Sender sender;
  private final ScheduleContext context;
  private final ShardSchedules shard;
  private final @Nullable BatchRule schemas;
  private final HeaderReader headers;
  private final boolean hasKeyedIds;
  private final KeyPlacement placement;
  private final List<InvalidBatchException.RecordError> errors = new ArrayList<>();
  private final BitSet copiedReceipts = new BitSet(0);
  private @Nullable TargetCheck target;
  private @Nullable BatchIds ids;

  /** The leadership in which the other partitions were prepared for this batch. */
  private @Nullable PartitionSchedule prepared;

  private final TrustedClock.Reading time;
  private long checkedBytes;
  private int startWaits;
  private boolean isTransactional;
  private boolean isSingle;
  private boolean addsRecords;

  /**
   * @param schemas the target's schema validation
   */
  ScheduleRule(
      Route route,
      Sender sender,
      ScheduleContext context,
      ShardSchedules shard,
      @Nullable BatchRule schemas) {
    this.route = route;
    this.sender = sender;
    this.context = context;
    this.shard = shard;
    this.schemas = schemas;
    hasKeyedIds = ScheduleSettings.hasKeyedIds(context.configsOf(route.source().topic()));
    headers = new HeaderReader(hasKeyedIds);
    placement = new KeyPlacement(route.source().partition(), route.sourcePartitions());
    time = context.clock().read();
  }

  @Override
  public void begin() {
    errors.clear();
    ids = null;
    if (schemas != null) {
      schemas.begin();
    }
  }

  @Override
  public void onBatch(RecordBatch batch) {
    copiedReceipts.clear();
    checkedBytes = 0;
    isTransactional = batch.isTransactional();
    isSingle = batch.recordCount() == 1;
    ClusterImage image = context.image().get();
    CompressionType codec =
        TopicTerms.compressionType(
            shard.targetOf(image, route.source().topic()).config().compressionType());
    target =
        image.topics().find(route.target()) == null
            ? null
            : new TargetCheck(
                shard.targetOf(image, route.target()),
                route.source(),
                Objects.requireNonNullElse(codec, batch.compression()));
  }

  @Override
  public void check(int index, RecordScanner record) {
    try {
      if (errors.size() < MAX_ERRORS) {
        checkOrThrow(index, record);
      }
    } catch (IllegalArgumentException e) {
      refuse(index, String.valueOf(e.getMessage()));
    }
    checkedBytes = record.expandedBytes();
  }

  private void refuse(int index, String why) {
    errors.add(
        new InvalidBatchException.RecordError(
            index,
            "The schedule topic %s refused record %d of the batch: %s"
                .formatted(route.source().topic(), index, why)));
  }

  private void checkOrThrow(int index, RecordScanner record) {
    require(
        (long) record.keyBytes() + record.valueBytes() <= context.maxRecordBytes(),
        "it is too large for this broker's heap when it is decompressed");
    headers.read(record, time.wallMs());
    if (headers.kind == HeaderReader.Kind.DONE) {
      copiedReceipts.set(index, !isOwnReceipt(record));
      return;
    }
    // Clients spread keyless records, so a cancellation could overtake its record.
    require(
        headers.id == null
            || record.keyBytes() >= 0
            || route.sourcePartitions() == 1
            || !route.knowsPartitioner(),
        "a record with an id needs a key, unless the schedule topic has only one partition");
    if (headers.id != null) {
      ids = Objects.requireNonNullElseGet(ids, BatchIds::new);
      ids.add(index, headers, record.keyCopy(), placement);
    }
    if (headers.addsRecord()) {
      checkScheduled(index, record);
    }
  }

  private void checkScheduled(int index, RecordScanner record) {
    if (!addsRecords && time.aheadMs() > 0 && sender.hasOwnClock()) {
      context.clock().compareWith(record.timestampMs());
    }
    addsRecords = true;
    if (headers.kind == HeaderReader.Kind.AT) {
      ScheduleHeaders.requireWithinLimit(headers.ms, time.wallMs());
    }
    if (target != null) {
      target.check(record, record.expandedBytes() - checkedBytes);
    }
    if (schemas != null) {
      schemas.check(index, record);
    }
  }

  /**
   * The offsets in a copied receipt mean other records here. Without a label, a receipt with a
   * value is a cancellation by hand. A single offset alone in its batch may be meant as one too,
   * and is refused rather than dropped.
   */
  private boolean isOwnReceipt(RecordScanner record) {
    if (isTransactional) {
      return sender.transactionalId().equals(route.transactionalId());
    }
    ByteBuffer label = headers.receiptLabel();
    if (label != null) {
      TopicImage topic = context.image().get().topics().find(route.source().topic());
      return topic != null
          && label.equals(ScheduleHeaders.logName(topic.id(), route.source().partition()));
    }
    boolean isByHand = record.valueBytes() > 0;
    require(
        !isByHand || headers.doneOffsets.length == 1,
        "schedule-done takes one offset, outside a transaction");
    require(
        isByHand || !isSingle || headers.doneOffsets.length != 1,
        "it is a receipt (schedule-done) that may belong to another log. Leave receipts out of a copy. To cancel a record, use schedule-cancel or the console");
    return isByHand;
  }

  @Override
  public ByteBuffer stored(ByteBuffer bytes) {
    if (copiedReceipts.isEmpty()) {
      return bytes;
    }
    RecordBatch batch = RecordBatch.at(bytes, bytes.position());
    BitSet kept = new BitSet();
    kept.set(0, batch.recordCount());
    kept.andNot(copiedReceipts);
    try (RecordScanner records = batch.scan(LogScan.MAX_EXPANDED_BYTES)) {
      return kept.isEmpty()
          ? CompactedBatch.emptied(batch)
          : CompactedBatch.keeping(batch, records, kept, OptionalLong.empty());
    }
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  @Override
  public void decide() {
    try {
      requireNoErrors();
      requireSchemas();
      if (addsRecords && !context.memory().hasRoomFor(1)) {
        throw new RefusedException(
            ErrorCode.POLICY_VIOLATION,
            "This broker's %d MB for scheduled records are full. Wait for deliveries, cancel records, or give the brokers more heap"
                .formatted(context.memory().limitBytes() >> 20));
      }
      // Last, because this already cancels records.
      if (ids != null) {
        prepareOtherPartitions(ids);
      }
    } catch (Undecided waiting) {
      Stages.onFailure(waiting.ready(), it -> report(Failure.of(it).message()));
      throw waiting;
    } catch (RefusedException refusal) {
      report(refusal.getMessage());
      throw refusal;
    }
    if (!copiedReceipts.isEmpty()) {
      report(
          "Receipts (schedule-done) of another log were dropped. A producer that copies a schedule topic schedules its delivered records again. Use a mirror, or the console's export and import");
    }
  }

  private void report(@Nullable String message) {
    context.refusals().note(route.source().topic(), sender.clientId(), String.valueOf(message));
  }

  private void requireNoErrors() {
    if (!errors.isEmpty()) {
      throw new InvalidBatchException(InvalidBatchException.Reason.INVALID_RECORD, errors);
    }
  }

  private void requireSchemas() {
    try {
      if (schemas != null) {
        schemas.decide();
      }
    } catch (InvalidBatchException invalid) {
      invalid
          .recordErrors()
          .forEach(
              it ->
                  refuse(
                      it.batchIndex(),
                      "%s (the target %s validates schemas; if your serializer registers them under %s, register the schema under the target's subject too)"
                          .formatted(
                              it.message().substring(it.message().indexOf(':') + 1).strip(),
                              route.target(),
                              route.source().topic())));
      requireNoErrors();
      throw invalid;
    }
  }

  private void prepareOtherPartitions(BatchIds batch) {
    PartitionSchedule schedule = shard.schedules().get(route.source());
    boolean mayLackKey = hasKeyedIds && batch.keylessCancellation >= 0;
    // Batches that waited for the election come before the schedule has started. Only the whole log
    // shows that all records have keys.
    if (schedule == null
        ? route.sourcePartitions() > 1 || mayLackKey
        : mayLackKey
            && schedule.isLoading()
            && !KeyPlacement.hasKeylessRecords(schedule.others.placementOfTopic())) {
      throw new Undecided(
          startWaits++ < MAX_START_WAITS
              ? shard.pause()
              : CompletableFuture.failedStage(
                  OtherPartitions.unavailable("this broker is starting or shutting down")));
    }
    if (schedule == null) {
      return;
    }
    if (!schedule.equals(prepared)) {
      schedule
          .others
          .prepareFor(batch, isTransactional)
          .ifPresent(
              done -> {
                throw new Undecided(done.thenRun(() -> prepared = schedule));
              });
    }
    if (mayLackKey && KeyPlacement.hasOnlyKeyedRecords(schedule.others.placementOfTopic())) {
      refuse(
          batch.keylessCancellation,
          "a cancellation needs a key, the one that its record was scheduled with");
      requireNoErrors();
    }
  }
}
