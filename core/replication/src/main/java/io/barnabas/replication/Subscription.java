package io.barnabas.replication;

import io.barnabas.environment.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A fetch session's or a share partition's registration at one replica. A read arms it, and the
 * first change after that fires it, so a partition costs one message for each read and nothing
 * while it is idle. To be used on the partition's shard.
 */
@Internal
public abstract class Subscription {
  static final int NO_BROKER = -1;

  /** Where it is armed, with its neighbours there. */
  @Nullable DataWaiters list;

  @Nullable Subscription previous;
  @Nullable Subscription next;

  /** The follower that had everything when it armed this, and so is caught up until it fires. */
  int idleFollower = NO_BROKER;

  /** {@link FollowerFeed#boundsVersion} at the last read; 0 before the first. */
  int boundsVersion;

  private boolean isCancelled;

  /** What a replica asks of the session that has just read it. */
  public enum Advice {
    /** The same read gives the same result until the subscription fires. */
    WAIT,
    /** The replica needs to see each request: time or other brokers' state may change things. */
    POLL,
    /** As {@link #POLL}, and this request is to be answered at once. */
    RESPOND
  }

  /** A read may give another result now. Must not call the replica. */
  protected abstract void onNews();

  /** When the session last had a request under way; the given time if it has one now. */
  protected long activeNs(long nowNs) {
    return nowNs;
  }

  /** Ends it for good: a read that still waits for its log does not arm it again. */
  public final void cancel() {
    isCancelled = true;
    disarm();
  }

  final boolean isCancelled() {
    return isCancelled;
  }

  /** Before a read, whose own effects are no news. */
  public final void disarm() {
    if (list != null) {
      list.unlink(this);
    }
  }
}
