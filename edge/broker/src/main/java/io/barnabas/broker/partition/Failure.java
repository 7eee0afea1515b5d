package io.barnabas.broker.partition;

import io.barnabas.environment.task.Defects;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import org.jspecify.annotations.Nullable;

/**
 * Translates a failure into what a client is told: an error code, and a sentence where there is
 * one.
 */
public record Failure(ErrorCode error, @Nullable String message) {
  /** What a change of the cluster meets that is more than the client's quota (KIP-599). */
  public static final Failure ABOVE_QUOTA =
      new Failure(
          ErrorCode.THROTTLING_QUOTA_EXCEEDED, ErrorCode.THROTTLING_QUOTA_EXCEEDED.message());

  /**
   * Reads a failure; one that nobody foresaw is a defect, logged here and told as
   * UNKNOWN_SERVER_ERROR.
   */
  public static Failure of(Throwable failure) {
    return switch (Stages.causeOf(failure)) {
      case RefusedException refused -> new Failure(refused.error(), refused.getMessage());
      case NotLeaderException deposed ->
          new Failure(ErrorCode.NOT_CONTROLLER, deposed.getMessage());
      case Throwable defect -> {
        Defects.report(defect);
        yield new Failure(ErrorCode.UNKNOWN_SERVER_ERROR, "the broker failed; its log says more");
      }
    };
  }

  /**
   * @deprecated use {@link Stages#causeOf}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public static Throwable causeOf(Throwable failure) {
    return Stages.causeOf(failure);
  }
}
