package io.barnabas.mirror;

import io.barnabas.broker.partition.Failure;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Turns error codes and failures into messages for the operator. */
final class Responses {
  /** The pause after a denied request. Long, because the source logs every denial. */
  static final long DENIAL_PAUSE_MS = 60_000;

  private Responses() {}

  static ErrorCode error(short code) {
    return Objects.requireNonNullElse(ErrorCode.forCode(code), ErrorCode.UNKNOWN_SERVER_ERROR);
  }

  static String describe(short code, @Nullable String message) {
    return message == null || message.isEmpty()
        ? error(code).name()
        : RefusedException.shortened(message);
  }

  /** Throws {@link RefusedException} for any error code other than NONE. */
  static void check(short code, String what) {
    if (error(code) != ErrorCode.NONE) {
      throw new RefusedException(error(code), what + " failed: " + error(code));
    }
  }

  /** Whether the source refuses this request from the link's user, so that a retry is pointless. */
  static boolean isDenial(ErrorCode error) {
    return switch (error) {
      case TOPIC_AUTHORIZATION_FAILED,
          GROUP_AUTHORIZATION_FAILED,
          CLUSTER_AUTHORIZATION_FAILED,
          SECURITY_DISABLED,
          UNSUPPORTED_VERSION,
          POLICY_VIOLATION,
          INVALID_REQUEST ->
          true;
      default -> false;
    };
  }

  static boolean isDenial(Throwable failure) {
    return Stages.causeOf(failure) instanceof RefusedException refused && isDenial(refused.error());
  }

  /**
   * Converts an I/O failure into a retriable error, so that an unreachable source is not reported
   * as a storage error.
   */
  static <T> CompletionStage<T> toTryAgain(Throwable failure) {
    return CompletableFuture.failedStage(
        failure instanceof IOException lost
            ? TruncationPlan.tryAgain(String.valueOf(lost.getMessage()))
            : failure);
  }

  /** Returns the failure's message, and logs the failure if it indicates a bug. */
  static String messageOf(Throwable failure) {
    return String.valueOf(
        Stages.causeOf(failure) instanceof IOException lost
            ? lost.getMessage()
            : Failure.of(failure).message());
  }
}
