package io.barnabas.replication.fetch;

import io.barnabas.environment.Shard;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.replication.FetchKey;
import io.barnabas.replication.Subscription;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One fetch request in the light of its session: what to read, and what of it to tell. To be used
 * on the session's shard.
 */
public final class FetchContext {
  private final ErrorCode error;
  private final FetchSession session;
  private final @Nullable List<SessionPartition> named;

  FetchContext(ErrorCode error, FetchSession session, @Nullable List<SessionPartition> named) {
    this.error = error;
    this.session = session;
    this.named = named;
  }

  /** The error that the whole request is answered with, or NONE. */
  public ErrorCode error() {
    return error;
  }

  /** The id to answer with; 0 when there is no session. */
  public int sessionId() {
    return partitionCount() == 0 ? 0 : session.id;
  }

  public int partitionCount() {
    return session.partitions().size();
  }

  /** One key for each topic of the session. */
  public Collection<FetchKey> topics() {
    return session.topics();
  }

  /** What a full response has to list, read or not, in its order; null for an incremental one. */
  public @Nullable List<SessionPartition> listed() {
    return named;
  }

  /** False once a later request has taken the session over, or the session was pushed out. */
  public boolean isCurrent() {
    return equals(session.current());
  }

  /**
   * States what the results depend on besides the replicas. If that is not equal to what the last
   * request stated, all partitions are read.
   */
  public void assume(Object conditions) {
    if (isCurrent()) {
      session.assume(conditions);
    }
  }

  /** How many partitions {@link #takeDue} would give. */
  public int dueCount() {
    return (isCurrent() ? session.due() : takeDue()).size();
  }

  /** The partitions to read: new or changed ones, those with news, and those that were not idle. */
  public List<SessionPartition> takeDue() {
    return isCurrent() ? session.takeDue() : Objects.requireNonNullElse(named, List.of());
  }

  /** What a read of the partition is to arm; null if nobody would listen. */
  public @Nullable Subscription subscribe(SessionPartition partition, Shard owner) {
    if (!isCurrent() || partition.isRemoved) {
      return null;
    }
    if (partition.registration == null) {
      partition.registration = session.inbox.new Registration(partition, owner);
    }
    return partition.registration;
  }

  /** Has the partition read again after a short time, even if its subscription does not fire. */
  public void recheckSoon(SessionPartition partition) {
    session.recheckSoon(partition);
  }

  /**
   * Leaves an idle partition out of a follower's response if only its high watermark is new, and
   * its next records are about to carry that. Otherwise returns false, and {@link #tells} has to
   * follow.
   */
  public boolean postpones(SessionPartition partition, PartitionNews news) {
    PartitionNews told = partition.lastTold;
    boolean postpones =
        named == null
            && isCurrent()
            && told != null
            && news.highWatermark() > told.highWatermark()
            && news.logStartOffset() == told.logStartOffset()
            && session.expectsRecords(partition);
    if (postpones) {
      session.recheckSoon(partition);
    }
    return postpones;
  }

  /** The partition was refused without asking its replica, which must not count on this session. */
  public void unsubscribe(SessionPartition partition) {
    if (isCurrent() && partition.registration != null) {
      SessionInbox.cancel(List.of(partition));
    }
  }

  /** Runs the action once, on any thread, when there is news or this is no longer current. */
  public void awaitNews(Runnable action) {
    session.inbox.await(action);
  }

  /**
   * Notes what is being answered for a partition; true when the answer must name it. One that had
   * records goes to the end, so that those behind it get their turn (KIP-74). A full fetch leaves
   * the client's order.
   *
   * @param isIdle whether it need not be read again before its subscription fires
   */
  public boolean tells(
      SessionPartition partition, PartitionNews news, long lastStableOffset, boolean isIdle) {
    boolean isNews =
        news.isNewsAfter(partition.lastTold) || lastStableOffset != partition.lastStableOffset;
    partition.lastTold = news.isError() ? null : news;
    partition.lastStableOffset = lastStableOffset;
    if (news.hasRecords() && named == null) {
      session.moveToEnd(partition);
      session.noteRecords(partition);
    }
    if (!isIdle || !isCurrent()) {
      session.markDue(partition);
    }
    return isNews || named != null;
  }

  /** Ends the request; it is answered if each partition that it took has been told. */
  public void end(boolean isAnswered) {
    if (isCurrent()) {
      session.end(isAnswered);
      if (!session.isCached) {
        session.close();
      }
    }
  }
}
