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
}
