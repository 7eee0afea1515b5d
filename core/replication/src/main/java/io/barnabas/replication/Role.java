package io.barnabas.replication;

import io.barnabas.replication.fetch.FetchPartition;
import java.util.concurrent.CompletionStage;

/**
 * Does a replica's part for its partition. Used on the partition's shard. Refusals are {@link
 * io.barnabas.protocol.RefusedException}.
 */
public sealed interface Role permits PartitionLeader, PartitionFollower {
  /** More of the log is written. */
  void onWritten();

  /** Reads from an offset on: consumers what is committed, followers all that is written. */
  CompletionStage<ReplicaRead> read(FetchPartition wanted, Reading reading, Reader reader);

  /**
   * Completes with a new mark when more can be read than at the mark; at once if that is so
   * already. Fails when the partition goes away.
   *
   * @deprecated the broker waits by {@link #subscribe}
   */
  @Deprecated
  CompletionStage<Long> whenReadable(WaitTicket ticket, long mark, Reader reader);

  /** Arms a subscription, in the same turn as the read that it belongs to. */
  Subscription.Advice subscribe(Subscription subscription, FetchPartition wanted, Reader reader);

  /** Fires the subscriptions: a read may give another result now. */
  void signal();

  /**
   * Takes a wait back; its stage never completes.
   *
   * @deprecated with {@link #whenReadable}
   */
  @Deprecated
  void forget(WaitTicket ticket);

  /** Ends all waits: this broker has the role no more, or can't fill it. */
  void release(RuntimeException why);

  /**
   * The replica has another role from now on, or none.
   *
   * @param why for those who wait
   */
  void end(RuntimeException why);
}
