package io.barnabas.client.group;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Reads the partitions that a member has. One shard.
 *
 * <p>Internal: applications have no use for it.
 */
public interface GroupReader {
  Set<TopicPartition> owned();

  /** When it last came back for more, by the shard's monotonic clock. */
  long lastPollNs();

  /** Reads these from now on. */
  void take(Set<TopicPartition> partitions);

  /**
   * Reads these no more. Completes when what was read of them is done and committed, which takes as
   * long as it takes: the membership still stands.
   */
  CompletionStage<Void> giveUp(Set<TopicPartition> partitions);

  /** Reads these no more; others may have them already. Completes when the reader has stopped. */
  CompletionStage<Void> lose(Set<TopicPartition> partitions);

  /** The group does not want this member. */
  void refused(ClientException reason);
}
