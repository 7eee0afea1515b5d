package io.barnabas.log.state;

import io.barnabas.environment.Stages;
import io.barnabas.log.LogException;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.log.segment.Segment;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Receives corruption reports from the parts of an open log. Confined to the log's shard. */
public interface LogIntegrity {
  /** Reports to the log's owner that the log's files are corrupt or unreadable. */
  void report(Throwable failure);

  /** Rebuilds the indexes of a sealed segment in the background. Never fails. */
  default CompletionStage<Void> rebuildIndexes(Segment sealed) {
    return Stages.done();
  }

  /** False once the log is truncated, closed or deleted, after which missing files are expected. */
  boolean isCurrent();

  /**
   * Whether another replica can take over. If so, this replica refuses to serve even data that is
   * only suspect.
   */
  boolean isReplaceable();

  /**
   * Whether another replica may still repair the corruption, in which case readers should retry.
   */
  default boolean awaitsRepair() {
    return isReplaceable();
  }

  /** Finds corruption among a failure's causes. Retrying cannot fix such a failure. */
  static Optional<Throwable> corruptionIn(@Nullable Throwable failure) {
    return switch (failure) {
      case null -> Optional.empty();
      case DamagedSegmentException _, MalformedFileException _ -> Optional.of(failure);
      default -> corruptionIn(failure.getCause());
    };
  }

  /** The error for a reader. CORRUPT_MESSAGE stops consumers, so only the last copy returns it. */
  static LogException refusal(@Nullable Throwable failure, boolean isRetriable) {
    return corruptionIn(failure)
        .filter(_ -> !isRetriable)
        .<LogException>map(LogException.Damaged::new)
        .orElseGet(
            () -> new LogException.StorageFailure("The log can't be read: " + failure, failure));
  }
}
