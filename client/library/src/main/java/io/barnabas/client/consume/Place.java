package io.barnabas.client.consume;

import io.barnabas.client.TopicPartition;
import io.barnabas.protocol.primitive.Uuid;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Where the reading of one partition stands. One shard. */
final class Place {
  private static final long UNKNOWN = -1;

  private final TopicPartition partition;
  private final Set<Place> changed;
  private long offset = UNKNOWN;
  private long start = UNKNOWN;
  private int lastEpoch = -1;
  private boolean isPaused;
  private int jumps;
  private Origin origin = new Origin.Committed();
  private @Nullable CompletableFuture<Void> lookup;
  private int preferredReplica = -1;
  private long preferredUntilNs;

  /** Where the offset was last fetched; zero since a jump. */
  private Uuid topicId = Uuid.ZERO;

  private @Nullable String clusterId;

  /** Where an offset that is not known is to come from. */
  sealed interface Origin {
    /** From the group, else by {@code auto.offset.reset}. */
    record Committed() implements Origin {}

    /** From a seek. */
    record Sought(StartPosition position) implements Origin {}

    /** By {@code auto.offset.reset}, as the log lacks this offset. */
    record OutOfRange(long offset) implements Origin {}

    /**
     * From the start of a topic that has replaced the one in which this offset was reached. In
     * another cluster, which may be a mirror, the group's offset comes first.
     */
    record Replaced(long offset, boolean isOtherCluster) implements Origin {}
  }

  /**
   * @param changed where it enters itself when it is to be fetched otherwise
   */
  Place(TopicPartition partition, Set<Place> changed) {
    this.partition = partition;
    this.changed = changed;
  }

  TopicPartition partition() {
    return partition;
  }

  /** Whether it is known where to read on, and wanted. */
  boolean isFetchable() {
    return offset != UNKNOWN && !isPaused;
  }

  boolean isKnown() {
    return offset != UNKNOWN;
  }

  /** Where reading began after the last jump. */
  long start() {
    return start;
  }

  /** The offset to ask for next. */
  long offset() {
    return offset;
  }

  /** The epoch of the last record before it, -1 if not known. */
  int lastEpoch() {
    return lastEpoch;
  }

  /** Changes with each jump: an answer to an earlier question is of no use then. */
  int jumps() {
    return jumps;
  }

  /** Goes on elsewhere. */
  void jump(long toOffset, int epochBefore) {
    offset = toOffset;
    start = toOffset;
    lastEpoch = epochBefore;
    topicId = Uuid.ZERO;
    jumps++;
    changed.add(this);
    lookup = null;
  }

  /** It has to be found out where to go on. */
  void forget(Origin next) {
    jump(UNKNOWN, -1);
    origin = next;
  }

  Origin origin() {
    return origin;
  }

  /** The search for the offset that is under way, if one is. */
  @Nullable CompletableFuture<Void> lookup() {
    return lookup;
  }

  void lookup(@Nullable CompletableFuture<Void> search) {
    lookup = search;
  }

  /** The leader has named a replica to read from (KIP-392). */
  void prefer(int replica, long untilNs) {
    preferredReplica = replica;
    preferredUntilNs = untilNs;
    changed.add(this);
  }

  /** Goes back to the leader, and says whether another replica was in use. */
  boolean preferLeader() {
    boolean hadOther = preferredReplica >= 0;
    preferredReplica = -1;
    changed.add(this);
    return hadOther;
  }

  /** The broker to fetch from. */
  int source(int leader, long nowNs) {
    return preferredReplica >= 0 && nowNs - preferredUntilNs < 0 ? preferredReplica : leader;
  }

  void onFetchedFrom(@Nullable String cluster, Uuid topic) {
    clusterId = cluster;
    topicId = topic;
  }

  /** Present if the offset belongs to another topic of the same name. */
  Optional<Origin> replacedBy(@Nullable String cluster, Uuid topic) {
    return topicId.equals(Uuid.ZERO) || topic.equals(Uuid.ZERO) || topic.equals(topicId)
        ? Optional.empty()
        : Optional.of(new Origin.Replaced(offset, !Objects.equals(cluster, clusterId)));
  }

  /** What lies before the offset has been fetched. */
  void advance(long nextOffset, int epoch) {
    offset = nextOffset;
    lastEpoch = epoch;
    changed.add(this);
  }

  void pause(boolean paused) {
    isPaused = paused;
    changed.add(this);
  }
}
