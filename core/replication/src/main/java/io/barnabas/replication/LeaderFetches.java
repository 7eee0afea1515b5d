package io.barnabas.replication;

import io.barnabas.protocol.message.FetchResponse.PartitionData;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Has partitions fetched from their leaders. To be used on one shard. */
public interface LeaderFetches {
  /** Fetches for a follower until it is taken back. */
  void begin(PartitionFollower follower);

  void end(PartitionFollower follower);

  /** {@link PartitionFollower#next} may have changed, and not through a response. */
  default void onChange(PartitionFollower follower) {}

  /**
   * One fetch from any broker, outside the sessions. Its bytes are valid until their use is done.
   */
  default <T> CompletionStage<T> read(
      int broker,
      Reader reader,
      FetchPartition wanted,
      Function<PartitionData, CompletionStage<T>> use) {
    return CompletableFuture.failedStage(new IOException("no other broker can be reached"));
  }

  default Mirrors mirrors() {
    return Mirrors.NONE;
  }
}
