package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.ShareStateStore;
import io.barnabas.environment.Shard;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;

/**
 * The dependencies shared by the share partitions of one shard.
 *
 * @param counters the totals over all these share partitions
 */
public record ShareWorld(
    Shard shard,
    ShareStateStore store,
    DeadLetterSink deadLetters,
    GroupSettings settings,
    LockMemory memory,
    ShareCounters counters) {

  /** Looks up a group's current settings. */
  public interface GroupSettings {
    /**
     * Returns the group's explicit settings, and defaults for the rest.
     *
     * @param isJobQueue whether the defaults are those of the client library's {@code queue} call
     */
    ShareSettings of(String groupId, boolean isJobQueue);
  }

  /** Writes to dead-letter topics. */
  public interface DeadLetterSink {
    /** Completes when the batch is committed, or fails with the append's error. */
    CompletionStage<Void> append(String topic, int sourcePartition, ByteBuffer batch);
  }
}
