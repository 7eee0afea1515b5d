package io.barnabas.broker.share;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.share.delivery.AckRange;
import io.barnabas.coordinator.share.delivery.Acquired;
import io.barnabas.coordinator.share.delivery.Demand;
import io.barnabas.coordinator.share.delivery.SharePartition;
import io.barnabas.coordinator.share.session.ShareSessions;
import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.observability.status.ShareDeliveries;
import io.barnabas.observability.status.ShareRecord;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.PartitionLeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Gives any shard access to this broker's share partitions. Stages complete on the calling shard,
 * and fail with exceptions that {@link Failure} maps to error codes. Immutable.
 */
public final class SharePartitions {
  /**
   * A share partition, with the name that its topic has now.
   *
   * @param isJobQueue see {@link SharePartition#serveAsJobQueue}
   */
  public record Target(SharePartitionKey key, TopicPartition partition, boolean isJobQueue) {
    public Target asJobQueue() {
      return new Target(key, partition, true);
    }
  }

  /** The second lookup would cost responses of 70 KB a fifth of their rate. */
  private static final int SENT_FROM_LOG_BYTES = 1 << 20;

  private final Supplier<ClusterImage> image;
  private final Partitions partitions;
  private final List<SharePartitionCache> shards;

  SharePartitions(
      Supplier<ClusterImage> image, Partitions partitions, List<SharePartitionCache> shards) {
    this.image = image;
    this.partitions = partitions;
    this.shards = List.copyOf(shards);
    partitions.orderAll(owner -> owner.follow(on(owner.shard())));
  }

  SharePartitionCache on(Shard shard) {
    return shards.get(shard.index());
  }

  private SharePartitionCache ownerOf(Target target) {
    return on(partitions.shardOf(target.partition()));
  }

  /**
   * Looks up a partition.
   *
   * @throws RefusedException if the topic or partition does not exist
   */
  public Target resolve(String groupId, ShareSessions.Partition wanted) {
    TopicImage topic = image.get().topics().find(wanted.topicId());
    if (topic == null) {
      throw new RefusedException(ErrorCode.UNKNOWN_TOPIC_ID, ErrorCode.UNKNOWN_TOPIC_ID.message());
    }
    if (topic.partition(wanted.index()) == null) {
      throw new RefusedException(
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.message());
    }
    return new Target(
        new SharePartitionKey(groupId, topic.id(), wanted.index()),
        new TopicPartition(topic.name(), wanted.index()),
        false);
  }

  public int lockDurationMs(Shard asker, String groupId) {
    return on(asker).world().settings().of(groupId, false).lockDurationMs();
  }

  /** Completes when the acknowledgements are committed. */
  public CompletionStage<Void> acknowledge(
      Shard asker, Target target, String memberId, List<AckRange> ranges) {
    return partitions.<Void>ask(
        asker,
        target.partition(),
        _ -> {
          SharePartition found = ownerOf(target).find(target.partition(), target.key().groupId());
          if (found == null) {
            throw new RefusedException(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                "The group has fetched nothing from this leader");
          }
          return found.acknowledge(memberId, ranges);
        });
  }

  /** Returns the waits of the call's connection. */
  ShareWaits waitsOf(Call<?> call) {
    Shard shard = call.shard();
    long connectionId = call.connection().id();
    ShareWaits waits =
        on(shard).waits().computeIfAbsent(connectionId, _ -> new ShareWaits(this, shard));
    call.onDisconnect(this, () -> closeWaits(shard, connectionId));
    return waits;
  }

  /** To be called on the connection's shard. */
  void closeWaits(Shard shard, long connectionId) {
    ShareWaits waits = on(shard).waits().remove(connectionId);
    if (waits != null) {
      waits.close();
    }
  }

  /** Releases a member's locks. */
  void release(ShareSessions.Member member, List<ShareSessions.Partition> fetched) {
    for (ShareSessions.Partition partition : fetched) {
      TopicImage topic = image.get().topics().find(partition.topicId());
      if (topic != null) {
        tell(
            member.groupId(),
            new TopicPartition(topic.name(), partition.index()),
            it -> it.releaseAllOf(member.memberId()));
      }
    }
  }

  /**
   * Acquires the records that can be delivered now.
   *
   * @param isNewInSession see {@link SharePartition#verify}
   */
  CompletionStage<Acquired> acquire(
      Shard asker, Target target, Demand demand, boolean isNewInSession) {
    return partitions.<Acquired>ask(
        asker, target.partition(), leader -> open(leader, target, isNewInSession).acquire(demand));
  }

  /**
   * Returns what a response sends for acquired batches. Large ones are sent from the log, as by
   * Fetch: a response that holds memory can be evicted, which costs a delivery attempt. Never
   * fails.
   */
  public CompletionStage<Outbound> toSend(Shard asker, Target target, ByteBuffer batches) {
    if (batches.remaining() < SENT_FROM_LOG_BYTES) {
      return CompletableFuture.completedStage(Outbound.of(batches));
    }
    return partitions
        .<Outbound.Piece>ask(
            asker,
            target.partition(),
            leader ->
                new LeaderShareLog(
                        partitions.shardOf(target.partition()),
                        leader,
                        ownerOf(target).readMemory())
                    .locate(batches))
        .thenApply(piece -> new Outbound(List.of(piece)))
        .exceptionally(Stages.recovery(_ -> Outbound.of(batches)));
  }

  CompletionStage<Integer> availableBytes(
      Shard asker, Target target, int maxBytes, boolean isNewInSession) {
    return partitions.<Integer>ask(
        asker,
        target.partition(),
        leader -> open(leader, target, isNewInSession).availableBytes(maxBytes));
  }

  private SharePartition open(PartitionLeader leader, Target target, boolean isNewInSession) {
    SharePartition partition = ownerOf(target).open(leader, target.key());
    if (target.isJobQueue()) {
      partition.serveAsJobQueue();
    }
    if (isNewInSession) {
      partition.verify();
    }
    return partition;
  }

  /**
   * Counts the share partition's unfinished deliveries, which are none if it is not loaded. Fails
   * unless this broker leads the partition.
   */
  public CompletionStage<ShareDeliveries> deliveries(Shard asker, Target target) {
    return partitions.<ShareDeliveries>ask(
        asker,
        target.partition(),
        _ ->
            CompletableFuture.completedStage(
                Optional.ofNullable(
                        ownerOf(target).find(target.partition(), target.key().groupId()))
                    .flatMap(SharePartition::counts)
                    .map(
                        it ->
                            new ShareDeliveries(
                                it.inFlight(), it.retrying(), it.archiving(), it.isBlocked()))
                    .orElse(ShareDeliveries.NONE)));
  }

  /** One record's state. Fails unless this broker leads the partition. */
  public CompletionStage<ShareRecord> record(Shard asker, Target target, long offset) {
    return partitions.<ShareRecord>ask(
        asker, target.partition(), leader -> ownerOf(target).record(leader, target.key(), offset));
  }

  CompletionStage<Void> whenAvailable(Shard asker, Target target, Object ticket) {
    return partitions.<Void>ask(
        asker, target.partition(), leader -> open(leader, target, false).whenAvailable(ticket));
  }

  /** Runs an action on a share partition, if it is loaded. */
  void tell(String groupId, TopicPartition partition, Consumer<SharePartition> message) {
    partitions.order(
        partition,
        owner -> {
          SharePartition found = on(owner.shard()).find(partition, groupId);
          if (found != null) {
            message.accept(found);
          }
        });
  }
}
