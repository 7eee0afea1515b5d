package io.barnabas.coordinator.runtime;

import io.barnabas.environment.Defects;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.record.BatchChecker;
import io.barnabas.record.ControlRecordType;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.Record;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordCursor;
import io.barnabas.record.legacy.LegacyMessages;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replays batches of a coordinator's log into a state machine. A corrupt batch ends the replay:
 * without it the machine would serve older state. A record that is intact but unknown is logged and
 * skipped, for every replica has the same one.
 */
final class BatchReplay {
  private static final Logger log = LoggerFactory.getLogger(BatchReplay.class);

  /** More than any batch comes to that the default limits let into the topic. */
  private static final int MAX_EXPANDED_BYTES = 256 * 1024 * 1024;

  private final String logName;
  private final RecordCodec codec;
  private final StateMachine machine;
  private long nextOffset;
  private long replayed;
  private long skipped;

  BatchReplay(String logName, RecordCodec codec, StateMachine machine) {
    this.logName = logName;
    this.codec = codec;
    this.machine = machine;
  }

  /** Everything below has been replayed or skipped. */
  long nextOffset() {
    return nextOffset;
  }

  /** Records that were replayed. */
  long replayed() {
    return replayed;
  }

  /** Records that were not. */
  long skipped() {
    return skipped;
  }

  /** Leaves out what is below an offset. */
  void skipTo(long offset) {
    nextOffset = Math.max(nextOffset, offset);
  }

  /**
   * Replays the batches of a slice, of which the last may be cut off.
   *
   * @throws InvalidBatchException if one is corrupt
   */
  void replay(ByteBuffer slice) {
    long previousEnd = 0;
    for (RecordBatch batch : RecordBatches.withPartialTail(slice)) {
      BatchChecker.checkCrc(batch);
      // The checksum does not cover the base offset.
      if (batch.baseOffset() < previousEnd) {
        throw new InvalidBatchException(
            InvalidBatchException.Reason.CORRUPT_MESSAGE,
            "offset %d follows offset %d".formatted(batch.baseOffset(), previousEnd - 1));
      }
      previousEnd = batch.nextOffset();
      replay(batch);
    }
  }

  private void replay(RecordBatch batch) {
    if (batch.isLegacy()) {
      replayLegacy(batch);
    } else {
      replayCurrent(batch);
    }
    skipTo(batch.nextOffset());
  }

  /** A directory that a broker of old has written may have them. */
  private void replayLegacy(RecordBatch batch) {
    for (Record record : LegacyMessages.read(batch, MAX_EXPANDED_BYTES)) {
      if (record.offset() >= nextOffset) {
        RecordOrigin origin =
            new RecordOrigin(record.offset(), record.timestampMs(), RecordBatch.NO_PRODUCER_ID);
        replay(origin, record.key(), record.value());
      }
    }
  }

  private void replayCurrent(RecordBatch batch) {
    long producerId = batch.isTransactional() ? batch.producerId() : RecordBatch.NO_PRODUCER_ID;
    boolean isControl = batch.isControl();
    RecordCursor record = batch.cursor(MAX_EXPANDED_BYTES);
    while (record.next()) {
      if (record.offset() < nextOffset) {
        continue;
      }
      if (isControl) {
        replayMarker(batch, record);
      } else {
        replay(
            new RecordOrigin(record.offset(), record.timestampMs(), producerId),
            record.key(),
            record.value());
      }
    }
  }

  private void replay(RecordOrigin origin, @Nullable ByteBuffer key, @Nullable ByteBuffer value) {
    try {
      machine.replay(codec.decode(key, value), origin);
      replayed++;
    } catch (RuntimeException e) {
      skipRecord(origin.offset(), e);
    }
  }

  private void replayMarker(RecordBatch batch, RecordCursor record) {
    try {
      ControlRecordType type = ControlRecordType.ofKey(record.key());
      if (type == ControlRecordType.COMMIT || type == ControlRecordType.ABORT) {
        boolean committed = EndTransactionMarker.of(record.key(), record.value()).committed();
        machine.replayTransactionEnd(batch.producerId(), batch.producerEpoch(), committed);
      }
      replayed++;
    } catch (RuntimeException e) {
      skipRecord(record.offset(), e);
    }
  }

  private void skipRecord(long offset, RuntimeException why) {
    skipped++;
    if (why instanceof MalformedMessageException || why instanceof InvalidBatchException) {
      log.error("{}: the record at offset {} is skipped: {}", logName, offset, why.getMessage());
    } else {
      log.error(
          "{}: the record at offset {} can't be replayed, and is skipped: {}",
          logName,
          offset,
          why.toString());
      Defects.report(why);
    }
  }
}
