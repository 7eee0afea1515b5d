package io.barnabas.broker.partition;

import io.barnabas.environment.Shard;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.Replica;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes or deletes a partition's log, once its opening has come to an end. Stages tell whether
 * that went well.
 */
record PartitionEnding(
    LogIdentity identity, CompletionStage<Replica> opening, RefusedException goodbye) {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionEnding.class);

  CompletionStage<Boolean> close() {
    return end(PartitionEnding::closeLog, CompletableFuture::failedStage);
  }

  /** A log that could not be opened is not to be in the way of the next one. */
  CompletionStage<Boolean> delete(Shard shard, @Nullable ShardJournal journal) {
    return end(PartitionLog::delete, _ -> PartitionLog.deleteUnopened(shard, identity, journal));
  }

  /** Lets go of the log and leaves its folder. */
  CompletionStage<Boolean> discard(@Nullable ShardJournal journal) {
    return end(
        PartitionLog::discard,
        _ ->
            journal == null
                ? CompletableFuture.completedStage(null)
                : journal.forgetFound(identity));
  }

  /** A log that has failed is let go, but what it leaves is not to be believed. */
  private static CompletionStage<Void> closeLog(PartitionLog closed) {
    Optional<LogException> failure = closed.unavailable();
    return failure.isEmpty()
        ? closed.close().exceptionallyCompose(error -> letGo(closed, error))
        : letGo(closed, failure.get());
  }

  private static CompletionStage<Void> letGo(PartitionLog failed, Throwable why) {
    return failed.close().thenCompose(_ -> CompletableFuture.failedStage(why));
  }

  private CompletionStage<Boolean> end(
      Function<PartitionLog, CompletionStage<Void>> ending,
      Function<Throwable, CompletionStage<Void>> unopened) {
    return opening
        .handle(
            (opened, failure) ->
                opened == null
                    ? unopened.apply(failure)
                    : opened.end(goodbye).thenCompose(_ -> ending.apply(opened.log())))
        .thenCompose(ended -> ended)
        .handle((_, failure) -> endedCleanly(failure));
  }

  private boolean endedCleanly(@Nullable Throwable failure) {
    if (failure != null) {
      LOG.warn(
          "Partition {} was not closed cleanly: {}",
          identity.topicPartition(),
          String.valueOf(failure));
    }
    return failure == null;
  }
}
