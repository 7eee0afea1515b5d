package io.barnabas.replication.fetch;

import io.barnabas.environment.Internal;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One partition of a fetch session. To be used on the session's shard. */
@Internal
public final class SessionPartition {
  /** The order in which partitions are served. */
  public static final Comparator<SessionPartition> IN_TURN =
      Comparator.comparingLong(it -> it.turn);

  FetchPartition wanted;
  long turn;

  /** Whether it is among those that the session has to read. */
  boolean isDue;

  boolean isRemoved;
  SessionInbox.@Nullable Registration registration;

  /** Null after an error, which is told again and again. */
  @Nullable PartitionNews lastTold;

  long lastStableOffset;

  private int timesPassedOver;

  SessionPartition(FetchPartition wanted) {
    this.wanted = wanted;
  }

  /** For one read, outside the session. */
  SessionPartition detachedCopy() {
    SessionPartition copy = new SessionPartition(wanted);
    copy.turn = turn;
    copy.isRemoved = true;
    return copy;
  }

  /** How many responses in a row have left out its records because another partition came first. */
  public int timesPassedOver() {
    return timesPassedOver;
  }

  public void notePassedOver(boolean isPassedOver) {
    timesPassedOver = isPassedOver ? timesPassedOver + 1 : 0;
  }

  public FetchPartition wanted() {
    return wanted;
  }

  /** What a read of an idle partition would give, with {@link #lastStableOffset()}. */
  public PartitionNews lastTold() {
    return Objects.requireNonNull(lastTold);
  }

  public long lastStableOffset() {
    return lastStableOffset;
  }
}
