package io.barnabas.coordinator.runtime;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.runtime.CoordinatorLog.BatchForm;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.TransactionMarker;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Decisions that are written together, and those between and behind them that have nothing to be
 * written. A batch belongs to one transaction or to none; the marker of a transaction's end is a
 * batch of its own.
 */
final class PendingBatch {
  /** The coordinator is asked for each commit once; there are no sequences to check. */
  private static final int FIRST_SEQUENCE = 0;

  private final RecordBatchBuilder builder;
  private final @Nullable ProducerIdentity producer;
  private final @Nullable TransactionMarker marker;
  private final List<PendingAnswer<?>> answers = new ArrayList<>();
  private final long baseOffset;
  private final long begunNs;
  private boolean sealed;

  private PendingBatch(
      BatchForm form,
      long baseOffset,
      long begunNs,
      @Nullable ProducerIdentity producer,
      @Nullable TransactionMarker marker) {
    this.builder = new RecordBatchBuilder(form.compression(), form.compression().defaultLevel());
    this.baseOffset = baseOffset;
    this.begunNs = begunNs;
    this.producer = producer;
    this.marker = marker;
  }

  /**
   * A batch of records, which are to be added.
   *
   * @param baseOffset the offset that the first record will have, if nobody else appends
   * @param producer in whose transaction they are written, null for none
   */
  static PendingBatch ofRecords(
      BatchForm form, long baseOffset, long begunNs, @Nullable ProducerIdentity producer) {
    PendingBatch batch = new PendingBatch(form, baseOffset, begunNs, producer, null);
    if (producer != null) {
      batch.builder.producer(producer.id(), producer.epoch(), FIRST_SEQUENCE).transactional();
    }
    return batch;
  }

  static PendingBatch ofMarker(
      BatchForm form, long baseOffset, long begunNs, TransactionMarker marker) {
    return new PendingBatch(form, baseOffset, begunNs, null, marker);
  }

  /** Whether records of so many bytes may still be added, written in this transaction or none. */
  boolean hasRoom(int moreBytes, int maxBytes, @Nullable ProducerIdentity writer) {
    return !sealed
        && marker == null
        && Objects.equals(producer, writer)
        && builder.uncompressedBytes() + moreBytes <= maxBytes;
  }

  long baseOffset() {
    return baseOffset;
  }

  /** The offset behind its records. */
  long nextOffset() {
    return baseOffset + recordCount();
  }

  int recordCount() {
    return marker == null ? builder.recordCount() : 1;
  }

  int uncompressedBytes() {
    return builder.uncompressedBytes();
  }

  /** In whose transaction its records are written; null for none, and for a marker. */
  @Nullable ProducerIdentity producer() {
    return producer;
  }

  @Nullable TransactionMarker marker() {
    return marker;
  }

  /** When its first decision was taken. */
  long begunNs() {
    return begunNs;
  }

  void add(EncodedRecords records, long timestampMs) {
    records.addTo(builder, timestampMs);
  }

  /** Adds an answer, behind those that were added before. */
  void add(PendingAnswer<?> answer) {
    answers.add(answer);
  }

  /** Writes the batch; from now on it takes answers only. */
  CompletionStage<Long> appendTo(CoordinatorLog coordinatorLog) {
    sealed = true;
    return marker == null ? coordinatorLog.append(builder.build()) : coordinatorLog.append(marker);
  }

  void commit() {
    answers.forEach(PendingAnswer::commit);
  }

  /** The askers wait no longer; it may be committed all the same. */
  void giveUp(RefusedException why) {
    List.copyOf(answers).forEach(answer -> answer.giveUp(why));
  }

  /** Only the decision that began the batch is told why the log refused it. */
  void fail(RefusedException why, RefusedException toOthers) {
    for (int i = 0; i < answers.size(); i++) {
      answers.get(i).fail(i == 0 ? why : toOthers);
    }
  }

  void fail(RefusedException why) {
    answers.forEach(answer -> answer.fail(why));
  }
}
