package io.barnabas.client.group;

import java.util.concurrent.CompletionStage;

/**
 * Takes part in a group, in one of the two protocols. One shard.
 *
 * <p>Internal: applications have no use for it.
 */
public interface GroupMember {
  /** Joins, and from then on keeps the reader's partitions as the group wants them. */
  void join();

  /** Who this member is to those that keep offsets. */
  Committer committer();

  /** Tells the group that this member goes, where it would wait for it else. */
  CompletionStage<Void> leave();

  /** As {@link #leave()}, and says whether the group is to expect the member back. */
  default CompletionStage<Void> leave(boolean keepsPartitions) {
    return leave();
  }

  /** Whether the member is between two generations, when the group takes no commits. */
  default boolean isJoining() {
    return false;
  }
}
