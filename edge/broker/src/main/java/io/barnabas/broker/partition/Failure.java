package io.barnabas.broker.partition;

import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Translates a failure into what a client is told: an error code, and a sentence where there is
 * one.
 */
public record Failure(ErrorCode error, @Nullable String message) {
  /** What a change of the cluster meets that is more than the client's quota (KIP-599). */
  public static final Failure ABOVE_QUOTA =
      new Failure(
          ErrorCode.THROTTLING_QUOTA_EXCEEDED, ErrorCode.THROTTLING_QUOTA_EXCEEDED.message());

  private static final Logger log = LoggerFactory.getLogger(Failure.class);

  /**
   * Reads a failure; one that nobody foresaw is a defect, logged here and told as
   * UNKNOWN_SERVER_ERROR.
   */
  public static Failure of(Throwable failure) {
    return switch (causeOf(failure)) {
      case RefusedException refused -> new Failure(refused.error(), refused.getMessage());
      case NotLeaderException deposed ->
          new Failure(ErrorCode.NOT_CONTROLLER, deposed.getMessage());
      case Throwable defect -> {
        log.error("A request failed", defect);
        yield new Failure(ErrorCode.UNKNOWN_SERVER_ERROR, "the broker failed; its log says more");
      }
    };
  }

  /** What made a stage fail, which may come wrapped. */
  public static Throwable causeOf(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? causeOf(cause) : failure;
  }
}
