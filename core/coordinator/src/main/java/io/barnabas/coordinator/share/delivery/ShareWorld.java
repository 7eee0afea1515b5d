package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.ShareStateStore;
import io.barnabas.environment.Shard;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The dependencies shared by the share partitions of one shard.
 *
 * @param settings looks up a group's current settings
 * @param counters the totals over all these share partitions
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
    /** Completes when the batch is committed, or fails with the append's error. */
    CompletionStage<Void> append(String topic, int sourcePartition, ByteBuffer batch);
  }
}
