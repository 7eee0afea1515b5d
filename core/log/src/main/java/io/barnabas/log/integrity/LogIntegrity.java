package io.barnabas.log.integrity;

import io.barnabas.environment.Internal;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.LogException;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.log.segment.Segment;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Takes reports of corruption from the parts of an open log. To be used on the log's shard. */
public interface LogIntegrity {
  /** Tells the log's owner that its files are corrupt or can't be read. */
  void report(Throwable failure);

  /** Rebuilds the indexes of a sealed segment in the background. Never fails. */
  @Internal
  default CompletionStage<Void> rebuildIndexes(Segment sealed) {
    return Stages.done();
  }

  /** False once the log was truncated, closed or deleted: then its files may rightly be gone. */
  boolean isCurrent();

  /**
   * Whether another replica can serve in place of this one. If so, what is merely suspect is not
   * served.
   */
  boolean isReplaceable();

  /** Whether another replica may yet supply what is corrupt here, so that readers should retry. */
  @Internal
  default boolean awaitsRepair() {
    return isReplaceable();
  }

  /** What makes a failure one that trying again does not cure, if anything does. */
  static Optional<Throwable> corruptionIn(@Nullable Throwable failure) {
    return switch (failure) {
      case null -> Optional.empty();
      case DamagedSegmentException _, MalformedFileException _ -> Optional.of(failure);
      default -> corruptionIn(failure.getCause());
    };
  }

  /**
   * What a reader is told. Consumers give up at CORRUPT_MESSAGE, so it is for the last copy only.
   */
  static LogException refusal(@Nullable Throwable failure, boolean isRetriable) {
    return corruptionIn(failure)
        .filter(_ -> !isRetriable)
        .<LogException>map(LogException.Damaged::new)
        .orElseGet(
            () -> new LogException.StorageFailure("The log can't be read: " + failure, failure));
  }
}
