package io.barnabas.replication;

/**
 * Does a replica's part for its partition. Used on the partition's shard. Refusals are {@link
 * io.barnabas.protocol.RefusedException}.
 */
public sealed interface Role permits PartitionLeader, PartitionFollower {
  /** More of the log is written. */
  void onWritten();

  /** Arms a subscription, in the same turn as the read that it belongs to. */
  Subscription.Advice subscribe(Subscription subscription, FetchPartition wanted, Reader reader);

  /** Fires the subscriptions: a read may give another result now. */
  void signal();

  /** Ends all waits: this broker has the role no more, or can't fill it. */
  void release(RuntimeException why);

  /**
   * The replica has another role from now on, or none.
   *
   * @param why for those who wait
   */
  void end(RuntimeException why);
}
