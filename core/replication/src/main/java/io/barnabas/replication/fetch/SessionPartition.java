package io.barnabas.replication.fetch;

import io.barnabas.replication.FetchPartition;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One partition of a fetch session. Confined to the session's shard. */
public final class SessionPartition {
  /** The order in which partitions are served. */
  public static final Comparator<SessionPartition> IN_TURN =
      Comparator.comparingLong(it -> it.turn);

  FetchPartition wanted;
  long turn;

  /** Whether the session has to read this partition. */
  boolean isDue;

  boolean awaitsRecheck;

  /** When it last had records, and (next field) whether it had others shortly before. */
  long recordsNs;

  boolean isBusy;
  boolean isRemoved;
  SessionInbox.@Nullable Registration registration;

  /** The state in the last response. Null after an error, so that errors are always resent. */
  @Nullable PartitionNews lastTold;

  long lastStableOffset;

  private int timesPassedOver;

  SessionPartition(FetchPartition wanted) {
    this.wanted = wanted;
  }

  /** Returns a copy for a single read outside the session. */
  SessionPartition detachedCopy() {
    SessionPartition copy = new SessionPartition(wanted);
    copy.turn = turn;
    copy.isRemoved = true;
    return copy;
  }

  /**
   * The number of consecutive responses that omitted this partition's records in favour of others.
   */
  public int timesPassedOver() {
    return timesPassedOver;
  }

  public void notePassedOver(boolean isPassedOver) {
    timesPassedOver = isPassedOver ? timesPassedOver + 1 : 0;
  }

  public FetchPartition wanted() {
    return wanted;
  }

  /**
   * The state in the last response. With {@link #lastStableOffset()}, it equals the result of
   * reading an idle partition.
   */
  public PartitionNews lastTold() {
    return Objects.requireNonNull(lastTold);
  }

  public long lastStableOffset() {
    return lastStableOffset;
  }
}
