package io.barnabas.replication;

import org.jspecify.annotations.Nullable;

/**
 * Registers a fetch session or share partition for changes to one replica. A read arms the
 * subscription and the next change fires it, so a partition costs one message per read and nothing
 * while idle. Confined to the partition's shard.
 */
public abstract class Subscription {
  static final int NO_BROKER = -1;

  /** The linked list that holds this subscription while it is armed. */
  @Nullable DataWaiters list;

  @Nullable Subscription previous;
  @Nullable Subscription next;

  /**
   * The follower that was caught up when it armed this subscription, and stays so until it fires.
   */
  int idleFollower = NO_BROKER;

  /** {@link FollowerFeed#boundsVersion} at the last read; 0 before the first. */
  int boundsVersion;

  private boolean isCancelled;

  /** Tells a session when it must read the replica again. */
  public enum Advice {
    /** The same read gives the same result until the subscription fires. */
    WAIT,
    /**
     * Like {@link #WAIT}, but read again soon, because the high watermark moves without a signal.
     */
    RECHECK,
    /** Read on every request, because time or other brokers' state may change the result. */
    POLL,
    /** Like {@link #POLL}, and respond to the current request at once. */
    RESPOND
  }

  /** Called when a read may now give a different result. Must not call back into the replica. */
  protected abstract void onNews();

  /** When the session last had a request in progress; {@code nowNs} if it has one now. */
  protected long activeNs(long nowNs) {
    return nowNs;
  }

  /**
   * Cancels permanently, so that a read still waiting for its log cannot re-arm the subscription.
   */
  public final void cancel() {
    isCancelled = true;
    disarm();
  }

  final boolean isCancelled() {
    return isCancelled;
  }

  /** Call before a read, so that the read's own effects do not fire the subscription. */
  public final void disarm() {
    if (list != null) {
      list.unlink(this);
    }
  }
}
