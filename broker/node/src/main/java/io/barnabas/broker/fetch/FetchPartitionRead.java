package io.barnabas.broker.fetch;

import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.FetchPartition;
import io.barnabas.replication.PartitionFollower;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.Reading;
import io.barnabas.replication.ReplicaRead;
import io.barnabas.replication.Role;
import io.barnabas.replication.Subscription;
import io.barnabas.replication.Subscription.Advice;
import io.barnabas.replication.repair.ReplicaLifecycle;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Reads one partition of a fetch from a leader or follower replica, and subscribes to the replica's
 * changes.
 */
final class FetchPartitionRead implements PartitionQuestion<ReplicaRead> {
  private final FetchPartition wanted;
  private final long followersHighWatermark;
  private final FetchLimits limits;
  private final @Nullable Subscription subscription;
  private Advice advice = Advice.POLL;
  private boolean isInOlderSegment;

  FetchPartitionRead(
      FetchPartition wanted,
      long followersHighWatermark,
      FetchLimits limits,
      @Nullable Subscription subscription) {
    this.wanted = wanted;
    this.followersHighWatermark = followersHighWatermark;
    this.limits = limits;
    this.subscription = subscription;
  }

  /** Valid once the read has completed. */
  Advice advice(ReplicaRead result) {
    return isInOlderSegment && !result.data().isEmpty() ? Advice.RESPOND : advice;
  }

  @Override
  public CompletionStage<ReplicaRead> ask(PartitionLeader leader) {
    return leader.read(wanted, limits.reading(), limits.reader(), limits.origin());
  }

  @Override
  public CompletionStage<ReplicaRead> ask(PartitionFollower follower) {
    return follower.read(wanted, limits.reading(), limits.reader());
  }

  @Override
  public CompletionStage<ReplicaRead> putTo(ReplicaLifecycle replica) {
    Uuid topicId = wanted.key().topicId();
    if (!topicId.equals(Uuid.ZERO) && !topicId.equals(replica.identity().topicId())) {
      return CompletableFuture.failedStage(
          new RefusedException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "another topic has this name"));
    }
    if (limits.reader().isFollower()) {
      replica.onFetch(limits.reader(), wanted, followersHighWatermark);
    }
    return limits.reader().isRepair() ? replica.readForRepair(wanted) : replica.ask(this::read);
  }

  /**
   * Subscribes in the same shard task in which the read fixes its offset range, so that no change
   * is missed.
   */
  private CompletionStage<ReplicaRead> read(Role role) {
    if (subscription == null) {
      return attempt(role);
    }
    subscription.disarm();
    CompletionStage<ReplicaRead> read = attempt(role);
    advice = role.subscribe(subscription, wanted, limits.reader());
    isInOlderSegment = limits.minBytes() > 1 && isInOlderSegment(role);
    return read;
  }

  /**
   * A read stops at the end of its segment, so waiting would add no data in an older segment. Kafka
   * also responds at once.
   */
  private boolean isInOlderSegment(Role role) {
    PartitionLog log =
        switch (role) {
          case PartitionLeader it -> it.log();
          case PartitionFollower it -> it.log();
        };
    long visible =
        limits.reading() == Reading.COMMITTED ? log.lastStableOffset() : log.highWatermark();
    long end = limits.reader().isFollower() ? log.writtenOffset() : visible;
    return wanted.fetchOffset() < log.segments().floor(end).baseOffset();
  }
}
