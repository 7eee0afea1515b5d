package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.ShareStateStore;
import io.barnabas.environment.Shard;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * What the share partitions of one shard have in common.
 *
 * @param settings of a group, as they are now
 * @param counters the sums over all of them
 */
public record ShareWorld(
    Shard shard,
    ShareStateStore store,
    DeadLetterSink deadLetters,
    Function<String, ShareSettings> settings,
    LockMemory memory,
    ShareCounters counters) {

  /** Writes to dead-letter topics. */
  public interface DeadLetterSink {
    /** Completes when the batch is committed, or fails with the reason why it is not. */
    CompletionStage<Void> append(String topic, int sourcePartition, ByteBuffer batch);
  }
}
