package io.barnabas.broker.partition;

import io.barnabas.environment.Defects;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Translates a failure into what a client is told: an error code, and a sentence where there is
 * one.
 */
public record Failure(ErrorCode error, @Nullable String message) {
  private static final Logger log = LoggerFactory.getLogger(Failure.class);

  /** What a change of the cluster meets that is more than the client's quota (KIP-599). */
  public static final Failure ABOVE_QUOTA =
      new Failure(
          ErrorCode.THROTTLING_QUOTA_EXCEEDED, ErrorCode.THROTTLING_QUOTA_EXCEEDED.message());

  /** Reads a failure; one that nobody foresaw is reported, and told as UNKNOWN_SERVER_ERROR. */
  public static Failure of(Throwable failure) {
    return switch (Stages.causeOf(failure)) {
      case RefusedException refused -> new Failure(refused.error(), refused.getMessage());
      case NotLeaderException deposed ->
          new Failure(ErrorCode.NOT_CONTROLLER, deposed.getMessage());
      case IOException _,
          UncheckedIOException _,
          MetadataStoreException _,
          ObjectStoreException _ -> {
        log.warn("A request met a storage failure: {}", Stages.causeOf(failure).toString());
        yield new Failure(
            ErrorCode.KAFKA_STORAGE_ERROR, "storage failed; the broker's log says more");
      }
      case Throwable defect -> {
        Defects.report(defect);
        yield new Failure(ErrorCode.UNKNOWN_SERVER_ERROR, "the broker failed; its log says more");
      }
    };
  }

  /** The argument of {@code exceptionally} that makes a response of what the client is told. */
  public static <T> Function<Throwable, T> told(Function<Failure, T> response) {
    return Stages.recovery(cause -> response.apply(of(cause)));
  }

  /** As {@link #told}, of the error code. */
  public static <T> Function<Throwable, T> coded(Function<Short, T> response) {
    return told(it -> response.apply(it.error().code()));
  }

  /** As {@link #told}, of the error code and the message. */
  public static <T> Function<Throwable, T> explained(
      BiFunction<Short, @Nullable String, T> response) {
    return told(it -> response.apply(it.error().code(), it.message()));
  }
}
