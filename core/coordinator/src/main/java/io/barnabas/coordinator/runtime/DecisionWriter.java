package io.barnabas.coordinator.runtime;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.TransactionMarker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replays decisions at once and writes them behind: what is decided in one turn of the shard goes
 * into one batch, and so does what is decided while as many batches are being written as may be.
 * When a batch fails, all behind it fail with it, those that are being written too, because they
 * built on it. To be used on one shard.
 */
final class DecisionWriter {
  private static final Logger log = LoggerFactory.getLogger(DecisionWriter.class);

  /**
   * With one, a decision waited for two rounds of the disk instead of one and a half; a third
   * gained nothing.
   */
  private static final int MAX_UNDER_WAY = 2;

  private final Shard shard;
  private final CoordinatorLog coordinatorLog;
  private final StateMachine machine;
  private final UndoLog undoLog;
  private final CoordinatorMetrics metrics;
  private final Runnable onDiverged;

  /** What the log has been given and has not committed, in order. */
  private final ArrayDeque<PendingBatch> underWay = new ArrayDeque<>();

  private final ArrayDeque<PendingBatch> waiting = new ArrayDeque<>();
  private final CommitTimeout timeout;

  /** The offset behind all that the machine knows to be committed. */
  private long knownEnd;

  /**
   * The outcome of the second batch under way, where it came before that of the first. A leader
   * with too few replicas in sync refuses at once, while what it took before still waits for them.
   */
  private @Nullable Runnable earlyOutcome;

  private boolean turnEndAwaited;

  /**
   * @param onDiverged told when somebody else's records turned up in the log
   */
  DecisionWriter(
      Shard shard,
      Tasks tasks,
      CoordinatorLog coordinatorLog,
      StateMachine machine,
      UndoLog undoLog,
      CoordinatorMetrics metrics,
      Runnable onDiverged) {
    this.shard = shard;
    this.coordinatorLog = coordinatorLog;
    this.machine = machine;
    this.undoLog = undoLog;
    this.metrics = metrics;
    this.onDiverged = onDiverged;
    timeout =
        new CommitTimeout(shard.clock(), tasks, coordinatorLog, this::uncommitted, this::fail);
  }

  /** The machine has heard of everything below an offset. */
  void begin(long endOffset) {
    knownEnd = endOffset;
  }

  /**
   * Takes a decision over. Its answer goes out when it is committed, and when all is on which it
   * was decided.
   *
   * @param producer in whose transaction the records are written, null for none
   */
  <T> CompletionStage<T> take(Decision<T> decision, @Nullable ProducerIdentity producer) {
    PendingAnswer<T> answer = new PendingAnswer<>(decision);
    attempt(
        answer,
        () -> {
          if (decision.records().isEmpty()) {
            answerBehindAll(answer);
          } else {
            takeRecords(decision.records(), answer, producer);
          }
        });
    return answer.stage();
  }

  private void answerBehindAll(PendingAnswer<?> answer) {
    PendingBatch last = last();
    if (last == null) {
      answer.commit();
    } else {
      last.add(answer);
    }
  }

  /** Writes the end of a transaction, of which the machine hears at once, as of all else. */
  CompletionStage<Void> take(TransactionMarker marker) {
    PendingAnswer<Void> answer = new PendingAnswer<>(Decision.unasked(List.of()));
    attempt(answer, () -> takeMarker(marker, answer));
    return answer.stage();
  }

  private void takeMarker(TransactionMarker marker, PendingAnswer<Void> answer) {
    requireCommittedEnd();
    if (isFenced(answer, fence -> fence.check(marker))) {
      return;
    }
    PendingBatch batch =
        PendingBatch.ofMarker(
            coordinatorLog.batchForm(), nextOffset(), shard.clock().monotonicNs(), marker);
    replay(
        batch.baseOffset(),
        () ->
            machine.replayTransactionEnd(
                marker.producerId(), marker.producerEpoch(), marker.committed()));
    write(batch, answer);
  }

  private void takeRecords(
      List<CoordinatorRecord> records,
      PendingAnswer<?> answer,
      @Nullable ProducerIdentity producer) {
    requireCommittedEnd();
    CoordinatorLog.BatchForm form = coordinatorLog.batchForm();
    EncodedRecords encoded = EncodedRecords.of(records, form.dialect());
    int maxBytes = form.maxBytes();
    if (RecordBatch.HEADER_BYTES + encoded.maxBytes() > maxBytes) {
      answer.fail(tooLarge(encoded, maxBytes));
      return;
    }
    if (producer != null && isFenced(answer, fence -> fence.check(producer))) {
      return;
    }
    long timestampMs = shard.clock().wallMs();
    PendingBatch batch = batchFor(encoded, maxBytes, producer);
    long producerId = producer == null ? RecordBatch.NO_PRODUCER_ID : producer.id();
    replay(batch.nextOffset(), () -> replay(records, batch.nextOffset(), timestampMs, producerId));
    batch.add(encoded, timestampMs);
    write(batch, answer);
  }

  /**
   * Fencing is final to the asker, so it is told only when the batches that fence are committed.
   */
  private boolean isFenced(PendingAnswer<?> answer, Consumer<ProducerFence> check) {
    try {
      check.accept(new ProducerFence(coordinatorLog, uncommitted()));
      return false;
    } catch (RefusedException fenced) {
      answer.refuseAtCommit(fenced);
      answerBehindAll(answer);
      return true;
    }
  }

  private void write(PendingBatch batch, PendingAnswer<?> answer) {
    batch.add(answer);
    if (waiting.peekLast() != batch) {
      waiting.add(batch);
    }
    writeAtTurnEnd();
    timeout.watch();
  }

  private void attempt(PendingAnswer<?> answer, Runnable taking) {
    try {
      requireKnownLog();
      requireProgress();
      taking.run();
    } catch (RefusedException refusal) {
      answer.fail(refusal);
    } catch (RuntimeException defect) {
      Defects.report(defect);
      answer.fail(
          new RefusedException(
              ErrorCode.UNKNOWN_SERVER_ERROR, "the coordinator failed; the log says more"));
    }
  }

  /** Else what was decided rests on a state that is not what the log says. */
  private void requireKnownLog() {
    if (last() == null && coordinatorLog.committedOffset() > knownEnd) {
      log.warn(
          "Reloading the coordinator of {}: it has not applied the committed records from offset {} on. This is expected after a failed write",
          coordinatorLog.name(),
          knownEnd);
      onDiverged.run();
      throw new RefusedException(
          ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, coordinatorLog.name() + " is loaded again");
    }
  }

  /**
   * A batch that failed after its append is undone here, and may still be committed. A machine may
   * also have loaded an uncommitted end. Reads go on in both cases.
   */
  void requireCommittedEnd() {
    if (last() == null
        && (coordinatorLog.endOffset() > knownEnd || coordinatorLog.committedOffset() < knownEnd)) {
      throw new RefusedException(
          ErrorCode.COORDINATOR_NOT_AVAILABLE,
          coordinatorLog.name() + " ends with uncommitted records");
    }
  }

  /** Clients ask again and again: else there would be more that waits each time. */
  private void requireProgress() {
    PendingBatch oldest = underWay.isEmpty() ? waiting.peekFirst() : underWay.getFirst();
    if (oldest != null && timeout.isOver(oldest)) {
      throw timeout.tooLate();
    }
  }

  /** Kafka, too, has no better word for it: a commit that large was never sensible. */
  private RefusedException tooLarge(EncodedRecords encoded, int maxBytes) {
    log.warn(
        "A decision of {} is refused: its {} records of {} bytes exceed a batch of {}",
        coordinatorLog.name(),
        encoded.records().size(),
        encoded.maxBytes(),
        maxBytes);
    return new RefusedException(
        ErrorCode.UNKNOWN_SERVER_ERROR,
        "%d bytes of records exceed a batch of %d".formatted(encoded.maxBytes(), maxBytes));
  }

  private PendingBatch batchFor(
      EncodedRecords encoded, int maxBytes, @Nullable ProducerIdentity producer) {
    PendingBatch last = last();
    if (last != null && last.hasRoom(encoded.maxBytes(), maxBytes, producer)) {
      return last;
    }
    return PendingBatch.ofRecords(
        coordinatorLog.batchForm(), nextOffset(), shard.clock().monotonicNs(), producer);
  }

  private long nextOffset() {
    PendingBatch last = last();
    return last == null ? knownEnd : last.nextOffset();
  }

  private @Nullable PendingBatch last() {
    return waiting.isEmpty() ? underWay.peekLast() : waiting.getLast();
  }

  private void replay(
      List<CoordinatorRecord> records, long baseOffset, long timestampMs, long producerId) {
    long offset = baseOffset;
    for (CoordinatorRecord record : records) {
      machine.replay(record, new RecordOrigin(offset++, timestampMs, producerId));
    }
  }

  private void replay(long baseOffset, Runnable change) {
    undoLog.begin(baseOffset);
    try {
      change.run();
    } catch (RuntimeException defect) {
      undoLog.undoFrom(baseOffset);
      throw defect;
    } finally {
      undoLog.pause();
    }
  }

  private void writeAtTurnEnd() {
    if (underWay.size() < MAX_UNDER_WAY && !turnEndAwaited) {
      turnEndAwaited = true;
      shard.execute(
          () -> {
            turnEndAwaited = false;
            write();
          });
    }
  }

  private void write() {
    while (earlyOutcome == null && underWay.size() < MAX_UNDER_WAY && !waiting.isEmpty()) {
      PendingBatch batch = waiting.removeFirst();
      underWay.add(batch);
      Stages.whenDone(
          Stages.attempt(() -> batch.appendTo(coordinatorLog)),
          (offset, failure) -> onAppended(batch, offset, failure));
    }
  }

  private void onAppended(PendingBatch batch, @Nullable Long offset, @Nullable Throwable failure) {
    if (!underWay.contains(batch)) {
      return; // it has failed already, with one before it
    }
    if (underWay.peekFirst() != batch) {
      earlyOutcome = () -> onAppended(batch, offset, failure);
    } else if (offset == null) {
      fail(refusal(failure));
    } else {
      Runnable next = earlyOutcome;
      onCommitted(batch, offset);
      if (next != null) {
        earlyOutcome = null;
        next.run();
      }
    }
  }

  private void onCommitted(PendingBatch batch, long offset) {
    metrics.onCommitted(
        batch.recordCount(),
        batch.uncompressedBytes(),
        shard.clock().monotonicNs() - batch.begunNs());
    underWay.removeFirst();
    knownEnd = batch.nextOffset();
    undoLog.forgetBefore(batch.nextOffset());
    write();
    batch.commit();
    if (offset != batch.baseOffset()) {
      log.error(
          "{} has records that are not of its coordinator: expected {} to be the next offset, but"
              + " it is {}. The coordinator loads again",
          coordinatorLog.name(),
          batch.baseOffset(),
          offset);
      onDiverged.run();
    }
  }

  private RefusedException refusal(@Nullable Throwable cause) {
    if (cause instanceof RefusedException known) {
      log.warn("{} could not be written: {}", coordinatorLog.name(), known.getMessage());
      return known;
    }
    log.error("{} could not be written", coordinatorLog.name(), cause);
    return new RefusedException(
        ErrorCode.UNKNOWN_SERVER_ERROR, "the coordinator's log failed; the broker's log says more");
  }

  /**
   * Back to what is committed. The error may be about one producer, and final to whoever gets it:
   * all others are told to retry.
   */
  private void fail(RefusedException why) {
    undoLog.undoAll();
    RefusedException retry =
        why.error() == ErrorCode.NOT_COORDINATOR
            ? why
            : new RefusedException(
                ErrorCode.COORDINATOR_NOT_AVAILABLE,
                "an earlier write to " + coordinatorLog.name() + " failed");
    PendingBatch refused = underWay.peekFirst();
    for (PendingBatch batch : takeAll()) {
      metrics.onWriteFailed(batch.recordCount());
      batch.fail(batch == refused ? why : retry, retry);
    }
  }

  /** Fails all that is not committed yet; nothing is taken over any more. */
  void end(RefusedException why) {
    takeAll().forEach(batch -> batch.fail(why));
  }

  private List<PendingBatch> takeAll() {
    List<PendingBatch> all = uncommitted();
    earlyOutcome = null;
    underWay.clear();
    waiting.clear();
    return all;
  }

  private List<PendingBatch> uncommitted() {
    List<PendingBatch> all = new ArrayList<>(underWay);
    all.addAll(waiting);
    return all;
  }
}
