package io.barnabas.broker.share;

import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.config.BrokerConfig;
import io.barnabas.coordinator.share.delivery.LockMemory;
import io.barnabas.coordinator.share.delivery.ShareCounters;
import io.barnabas.coordinator.share.delivery.ShareWorld;
import io.barnabas.coordinator.share.state.ShareCoordinator;
import io.barnabas.coordinator.share.state.ShareStateAdmin;
import io.barnabas.environment.DividedMemory;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.observability.status.ShareFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** This broker's share group components, except for group membership. Immutable. */
public final class HostedShares {
  private final Partitions hosted;
  private final HostedCoordinators<ShareCoordinator> coordinators;
  private final List<ShareStateClient> states = new ArrayList<>();
  private final SharePartitions partitions;
  private final HostedSessions sessions;

  /**
   * Starts share coordinators and share partitions for the partitions that this broker leads, now
   * or later.
   *
   * @param forState connections to share coordinators on other brokers
   * @param forDeadLetters separate connections for dead letters, so that a slow dead-letter topic
   *     cannot delay acknowledgements
   */
  public HostedShares(
      BrokerConfig config,
      Supplier<ClusterImage> image,
      Partitions hosted,
      ControllerClient controller,
      OtherBrokers forState,
      OtherBrokers forDeadLetters) {
    List<Shard> shards = hosted.shards();
    StateMemory.Account memory =
        shards.getFirst().stateMemory().of(StateMemory.Kind.SHARE_CONSUMERS);
    ResourceBudget budget = shards.getFirst().budget();
    var locks = new DividedMemory(budget.of(ResourceBudget.Share.SHARE_LOCKS), shards.size());
    var reads = new DividedMemory(budget.of(ResourceBudget.Share.DECOMPRESSION), shards.size());
    this.hosted = hosted;
    coordinators = ShareCoordinators.start(config, image, hosted);
    List<SharePartitionCache> shardShares = new ArrayList<>();
    for (Shard shard : shards) {
      TopicCreation topics = new TopicCreation(shard, controller);
      states.add(new ShareStateClient(shard, coordinators, forState, topics, image));
      shardShares.add(
          new SharePartitionCache(
              new ShareWorld(
                  shard,
                  states.getLast(),
                  new DeadLetterProducer(shard, config, image, hosted, forDeadLetters, topics),
                  new ShareGroupSettings(config.shares(), image),
                  new LockMemory(memory, locks.newPart()),
                  new ShareCounters(null)),
              new ReadMemory(shard, reads.newPart())));
    }
    partitions = new SharePartitions(image, hosted, shardShares);
    hosted.orderAll(
        owner -> owner.follow(new HeldDeadLetters(partitions.on(owner.shard()), image)));
    sessions = new HostedSessions(shards, partitions, config.shares().maxSessions(), memory);
  }

  public HostedCoordinators<ShareCoordinator> coordinators() {
    return coordinators;
  }

  /** Returns the shard's client for the cluster's share coordinators. */
  public ShareStateAdmin states(Shard shard) {
    return states.get(shard.index());
  }

  public SharePartitions partitions() {
    return partitions;
  }

  public HostedSessions sessions() {
    return sessions;
  }

  /** Collects the metrics of all shards. Blocks, so it must not be called on a shard. */
  public ShareFigures figures() {
    return ShareFigures.sum(
        hosted
            .askAll(
                hosted.shards().getFirst(),
                owner -> CompletableFuture.completedStage(owner.shard()).thenApply(this::figuresOf))
            .toCompletableFuture()
            .join());
  }

  private ShareFigures figuresOf(Shard shard) {
    SharePartitionCache own = partitions.on(shard);
    return new ShareFigures(
        sessions.on(shard).size(),
        sessions.on(shard).partitionCount(),
        own.world().memory().usedBytes(),
        SharePartitionCache.activityOf(own.world().counters()),
        own.figures());
  }
}
