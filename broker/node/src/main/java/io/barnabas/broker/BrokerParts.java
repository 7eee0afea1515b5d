package io.barnabas.broker;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.cluster.ActiveController;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.feature.BrokerServices;
import io.barnabas.broker.group.ProtocolGate;
import io.barnabas.broker.handler.AlterReplicaLogDirsHandler.LogDirChange;
import io.barnabas.broker.handler.ListenerNames;
import io.barnabas.broker.handler.TopicLeaders;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.quota.ClientQuotas;
import io.barnabas.broker.storage.LogDirReport;
import io.barnabas.config.BrokerConfig;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.UndecidedRetention;
import io.barnabas.observability.status.NodeAlerts;
import io.barnabas.observability.status.TaskStatus;
import io.barnabas.quorum.QuorumStore;
import io.barnabas.replication.fetch.FetchSessions;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives the handlers of a broker what they work with.
 *
 * @param config what the broker was started with
 * @param leader the way to the leader of several controllers
 */
public record BrokerParts(
    BrokerConfig config,
    Supplier<ClusterImage> image,
    AccessControl access,
    ListenerNames listeners,
    Partitions partitions,
    ControllerClient controller,
    LogDirReport logDirs,
    LogDirChange logDirChange,
    Coordination coordination,
    Optional<ActiveController> leader,
    Supplier<List<String>> otherFindings,
    NodeAlerts alerts)
    implements NodeParts {
  @Override
  public Optional<QuorumStore> quorum() {
    return leader.map(ActiveController::store).map(QuorumStore.class::cast);
  }

  @Override
  public ClientQuotas quotas() {
    return new ClientQuotas(image, partitions.shards(), config.quotas(), config.controllerQuotas());
  }

  /** The lines that the node adds to its {@link TaskStatus}. */
  List<String> findings() {
    return Stream.concat(
            UndecidedRetention.warning(image.get()).map(TaskStatus.RISK::concat).stream(),
            otherFindings.get().stream())
        .toList();
  }

  HostedCoordinators<GroupCoordinator> groups() {
    return coordination.groups();
  }

  HostedCoordinators<TransactionCoordinator> transactions() {
    return coordination.transactions();
  }

  BrokerServices forFeatures(Function<Shard, Transport> toBrokers) {
    return new BrokerServices(
        groups(), transactions(), coordination.shares().orElseThrow(), logDirs, toBrokers);
  }

  TopicLeaders leaders() {
    return new TopicLeaders(image, partitions);
  }

  /** Whether groups of the new protocol are served (KIP-848). */
  BooleanSupplier offersConsumerGroups() {
    boolean isWanted = config.coordinator().rebalanceProtocols().contains("consumer");
    return () -> isWanted && KnownFeature.GROUP_VERSION.levelIn(image.get()) > 0;
  }

  ProtocolGate shareGate() {
    return ProtocolGate.ofShareGroups(image);
  }

  ProtocolGate streamsGate() {
    return ProtocolGate.ofStreamsGroups(config, image);
  }

  /** New sessions of each shard, by its index. */
  List<FetchSessions> fetchSessions() {
    int slotsEach =
        Math.ceilDiv(config.maxIncrementalFetchSessionCacheSlots(), partitions.shards().size());
    StateMemory.Account followerMemory =
        StateMemory.fixed(partitions.shards().getFirst().budget().of(Share.FETCH_SESSIONS));
    return partitions.shards().stream()
        .map(
            shard ->
                new FetchSessions(
                    shard.clock(),
                    shard.randomness(),
                    slotsEach,
                    shard.budget().perShard(Share.FETCH_SESSIONS),
                    followerMemory))
        .toList();
  }
}
