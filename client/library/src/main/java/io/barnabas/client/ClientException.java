package io.barnabas.client;

import io.barnabas.environment.Stages;

/**
 * Reports that a client can't do what it was asked for. The message is for the person at the
 * keyboard: what is wrong, where, and what to do about it.
 *
 * <pre>{@code
 * try {
 *   barnabas.send("orders", order.customer(), order);
 * } catch (ClientException e) {
 *   System.err.println(e.getMessage());
 * }
 * }</pre>
 */
public class ClientException extends RuntimeException {
  /** What went wrong, where no broker's error code says it. */
  public enum Kind {
    /** The time that the call or the record had is over. */
    TIMEOUT,
    /** The call is not allowed now, as after {@code close}. */
    ILLEGAL_STATE,
    /** The record exceeds {@code max.request.size}. */
    RECORD_TOO_LARGE,
    /** {@code buffer.memory} stayed full for {@code max.block.ms}. */
    BUFFER_FULL,
    /** The record's transaction was aborted before the record was sent. */
    TRANSACTION_ABORTED,
    /** The transaction has failed, and can only be aborted. */
    ABORT_REQUIRED,
    /** See the exception's class and its cause. */
    OTHER
  }

  private final Kind kind;

  public ClientException(String message) {
    this(Kind.OTHER, message);
  }

  public ClientException(String message, Throwable cause) {
    this(Kind.OTHER, message, cause);
  }

  public ClientException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public ClientException(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }

  /** What went wrong in a stage, without the wrappings that stages put around it. */
  public static Throwable causeOf(Throwable failure) {
    return Stages.causeOf(failure);
  }

  /** The same, as an exception of this kind. */
  public static ClientException of(Throwable failure) {
    Throwable cause = causeOf(failure);
    return cause instanceof ClientException known
        ? known
        : new ClientException("unexpected: " + cause, cause);
  }

  /** True if the same attempt may succeed a moment later. */
  public boolean isRetriable() {
    return kind == Kind.TIMEOUT || kind == Kind.BUFFER_FULL;
  }
}
