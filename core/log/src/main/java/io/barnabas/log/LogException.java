package io.barnabas.log;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.nio.file.AccessDeniedException;
import org.jspecify.annotations.Nullable;

/** Tells why a log did not do what it was asked for. */
public abstract sealed class LogException extends RefusedException {
  private static final long serialVersionUID = 1L;

  private LogException(ErrorCode errorCode, String message) {
    super(errorCode, message);
  }

  private LogException(ErrorCode errorCode, String message, @Nullable Throwable cause) {
    super(errorCode, message, cause);
  }

  /** More bytes in one append than a segment holds. */
  public static final class AppendTooLarge extends LogException {
    private static final long serialVersionUID = 1L;

    public AppendTooLarge(int sizeBytes, int segmentBytes) {
      super(
          ErrorCode.RECORD_LIST_TOO_LARGE,
          "The append of %d bytes exceeds a segment of %d".formatted(sizeBytes, segmentBytes));
    }
  }

  /** A producer's sequence numbers have a gap. */
  public static final class OutOfOrderSequence extends LogException {
    private static final long serialVersionUID = 1L;

    public OutOfOrderSequence(String message) {
      super(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, message);
    }
  }

  /**
   * A new producer for which there is no memory. Not retriable: a log takes any sequence number
   * from an unknown producer, so a later batch could overtake the retry.
   */
  public static final class TooManyProducers extends LogException {
    private static final long serialVersionUID = 1L;

    public TooManyProducers(int producers) {
      super(
          ErrorCode.POLICY_VIOLATION,
          "The broker has no memory for a new producer id: this partition has "
              + producers
              + ". Reuse producers, lower producer.id.expiration.ms or raise the heap");
    }
  }

  /** An append that needs a new segment, for which there is no memory. */
  public static final class TooManySegments extends LogException {
    private static final long serialVersionUID = 1L;

    public TooManySegments(int segments) {
      super(
          ErrorCode.POLICY_VIOLATION,
          "The broker has no memory for a new segment: this partition has "
              + segments
              + ". Raise segment.ms or segment.bytes, lower the retention or raise the heap");
    }
  }

  /** A producer that a newer epoch has replaced. */
  public static final class InvalidProducerEpoch extends LogException {
    private static final long serialVersionUID = 1L;

    public InvalidProducerEpoch(String message) {
      super(ErrorCode.INVALID_PRODUCER_EPOCH, message);
    }
  }

  /** A batch that does not fit the state of its producer's transaction. */
  public static final class InvalidTransactionState extends LogException {
    private static final long serialVersionUID = 1L;

    public InvalidTransactionState(String message) {
      super(ErrorCode.INVALID_TXN_STATE, message);
    }
  }

  /** A batch that would begin a transaction of which its coordinator may not know (KIP-890). */
  public static final class UnverifiedTransaction extends LogException {
    private static final long serialVersionUID = 1L;

    private final transient Verification verification;

    public UnverifiedTransaction(Verification verification) {
      super(ErrorCode.INVALID_TXN_STATE, "The batch is not part of an open transaction");
      this.verification = verification;
    }

    /** Is to come with the batch when the coordinator has confirmed the transaction. */
    public Verification verification() {
      return verification;
    }
  }

  /** A transaction coordinator that another one has replaced. */
  public static final class CoordinatorFenced extends LogException {
    private static final long serialVersionUID = 1L;

    public CoordinatorFenced(String message) {
      super(ErrorCode.TRANSACTION_COORDINATOR_FENCED, message);
    }
  }

  /** Batches of a follower that do not continue its log. */
  public static final class UnexpectedOffset extends LogException {
    private static final long serialVersionUID = 1L;

    public UnexpectedOffset(long logEndOffset, long offset) {
      super(
          ErrorCode.UNKNOWN_SERVER_ERROR,
          "Offset %d does not continue a log that ends at %d".formatted(offset, logEndOffset));
    }
  }

  /** No such offset in the log. */
  public static final class OffsetOutOfRange extends LogException {
    private static final long serialVersionUID = 1L;

    public OffsetOutOfRange(long offset, long logStartOffset, long endOffset) {
      super(
          ErrorCode.OFFSET_OUT_OF_RANGE,
          "Offset %d is not within %d to %d".formatted(offset, logStartOffset, endOffset));
    }
  }

  /** The log is closed, deleted, or being truncated. */
  public static final class Unavailable extends LogException {
    private static final long serialVersionUID = 1L;

    public Unavailable(String message) {
      super(ErrorCode.NOT_LEADER_OR_FOLLOWER, message);
    }
  }

  /** What was to be read is not what was written. */
  public static final class Damaged extends LogException {
    private static final long serialVersionUID = 1L;

    public Damaged(Throwable cause) {
      super(ErrorCode.CORRUPT_MESSAGE, String.valueOf(cause.getMessage()), cause);
    }
  }

  /** The disk failed or is full. */
  public static final class StorageFailure extends LogException {
    private static final long serialVersionUID = 1L;

    public StorageFailure(String message, @Nullable Throwable cause) {
      super(ErrorCode.KAFKA_STORAGE_ERROR, withRemedy(message, cause), cause);
    }

    private static String withRemedy(String message, @Nullable Throwable cause) {
      return cause instanceof AccessDeniedException && message.endsWith(cause.toString())
          ? message + ". Check the owner and the permissions of that path"
          : message;
    }
  }
}
