package io.barnabas.record;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.List;

/**
 * Refuses bytes that are not the record batch they claim to be, or one that a log must not take.
 */
public final class InvalidBatchException extends RefusedException {
  private static final long serialVersionUID = 1L;

  /** Classifies refusals; the names are those of the error codes that clients are told. */
  public enum Reason {
    /** The bytes disagree with their own size or checksum. */
    CORRUPT_MESSAGE,
    /** The bytes arrived whole, but say something a log does not take. */
    INVALID_RECORD,
    /** A timestamp outside the topic's bounds, or of a type a producer may not set. */
    INVALID_TIMESTAMP,
    /** More bytes than the topic allows, packed or unpacked. */
    MESSAGE_TOO_LARGE,
    /** A codec that is unknown, or that the message format does not have. */
    UNSUPPORTED_COMPRESSION_TYPE,
    /** A message format that does not serve here. */
    UNSUPPORTED_FOR_MESSAGE_FORMAT
  }

  /** The defects that Kafka counts one by one. */
  public enum Defect {
    CRC,
    MAGIC,
    OFFSET_OR_SEQUENCE,
    NO_KEY,
    OTHER
  }

  /** One invalid record, by its index in the batch (KIP-467). */
  public record RecordError(int batchIndex, String message) {}

  private final Reason reason;
  private Defect defect = Defect.OTHER;
  private transient List<RecordError> recordErrors = List.of();

  public InvalidBatchException(Reason reason, List<RecordError> recordErrors) {
    this(reason, recordErrors.getFirst().message());
    this.recordErrors = List.copyOf(recordErrors);
  }

  public InvalidBatchException(Reason reason, String message) {
    super(ErrorCode.valueOf(reason.name()), message);
    this.reason = reason;
  }

  public InvalidBatchException(Reason reason, String message, Throwable cause) {
    super(ErrorCode.valueOf(reason.name()), message, cause);
    this.reason = reason;
  }

  /** Throws with {@link Reason#INVALID_RECORD} unless the condition holds. */
  public static void require(boolean condition, String complaint) {
    if (!condition) {
      throw new InvalidBatchException(Reason.INVALID_RECORD, complaint);
    }
  }

  static void require(boolean condition, Defect defect, String complaint) {
    if (!condition) {
      throw new InvalidBatchException(Reason.INVALID_RECORD, complaint).countedAs(defect);
    }
  }

  /** Names the defect; to be called before it is thrown. */
  public InvalidBatchException countedAs(Defect kind) {
    defect = kind;
    return this;
  }

  public Defect defect() {
    return defect;
  }

  /** What kind of refusal this is. */
  public Reason reason() {
    return reason;
  }

  /** The records to blame; empty if it is the batch as a whole. */
  public List<RecordError> recordErrors() {
    return recordErrors;
  }
}
