package io.barnabas.broker;

import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.group.EndOffsets;
import io.barnabas.broker.group.HostedGroups;
import io.barnabas.broker.group.NoShareStates;
import io.barnabas.broker.handler.CoordinatorType;
import io.barnabas.broker.member.ClusterMember;
import io.barnabas.broker.metrics.GroupCounters;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.broker.share.HostedShares;
import io.barnabas.broker.transaction.CoordinatedEnrollment;
import io.barnabas.broker.transaction.Enrollment;
import io.barnabas.broker.transaction.HostedTransactions;
import io.barnabas.broker.transaction.Markers;
import io.barnabas.broker.transaction.ProducerIds;
import io.barnabas.broker.transaction.TransactionParticipants;
import io.barnabas.config.BrokerConfig;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.share.state.ShareStateAdmin;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The coordinators on this broker.
 *
 * @param markers ends transactions on this broker's partitions
 * @param producerIds of each shard, by its index
 * @param participants of transactions that are coordinated on any broker
 * @param others the connections to other brokers
 * @param groupCounters what groups have done here
 * @param shares share partitions and share coordinators
 */
public record Coordination(
    HostedCoordinators<GroupCoordinator> groups,
    HostedCoordinators<TransactionCoordinator> transactions,
    Markers markers,
    List<ProducerIds> producerIds,
    TransactionParticipants participants,
    List<OtherBrokers> others,
    GroupCounters groupCounters,
    Optional<HostedShares> shares) {

  /** Gives each shard its way to the share coordinators. */
  Function<Shard, ShareStateAdmin> shareStates() {
    return shard -> shares.map(it -> it.states(shard)).orElseGet(NoShareStates::new);
  }

  /** Has transactions know of the partitions that their producers write to. */
  Enrollment enrollment() {
    return new CoordinatedEnrollment(participants);
  }

  /** The coordinators that clients can look for. */
  Map<CoordinatorType, HostedCoordinators<?>> byType() {
    Map<CoordinatorType, HostedCoordinators<?>> all = new EnumMap<>(CoordinatorType.class);
    all.put(CoordinatorType.GROUP, groups);
    all.put(CoordinatorType.TRANSACTION, transactions);
    shares.ifPresent(it -> all.put(CoordinatorType.SHARE, it.coordinators()));
    return all;
  }

  /** Begins to coordinate on the partitions that the member leads and will lead. */
  static Coordination start(
      BrokerConfig config, List<Shard> shards, ClusterMember member, Transport transport) {
    GroupCounters counters = new GroupCounters();
    ControllerClient controller = new ControllerClient(member.home(), member.controller());
    OtherBrokers forShareState =
        new OtherBrokers(config, shards, transport, member.image()).forRepeatableRequests();
    OtherBrokers forDeadLetters = new OtherBrokers(config, shards, transport, member.image());
    HostedShares shares =
        new HostedShares(
            config, member.image(), member.partitions(), controller, forShareState, forDeadLetters);
    OtherBrokers forQuestions =
        new OtherBrokers(config, shards, transport, member.image()).forRepeatableRequests();
    HostedCoordinators<GroupCoordinator> groups =
        HostedGroups.start(
            config,
            shards,
            member,
            counters,
            shares::states,
            new EndOffsets(member.partitions(), forQuestions));

    List<ProducerIds> producerIds =
        shards.stream()
            .map(shard -> new ProducerIds(shard, controller, member.image(), config.nodeId()))
            .toList();
    Markers markers = new Markers(member.image(), member.partitions(), groups);
    // A marker waits for its replicas; no producer's question is to wait behind it.
    OtherBrokers forMarkers =
        new OtherBrokers(config, shards, transport, member.image()).forRepeatableRequests();
    List<OtherBrokers> others = List.of(forMarkers, forQuestions, forShareState, forDeadLetters);
    member
        .controller()
        .addListener((before, after, _) -> others.forEach(it -> it.onImage(before, after)));
    HostedCoordinators<TransactionCoordinator> transactions =
        HostedTransactions.start(config, shards, member, producerIds, markers, forMarkers);
    return new Coordination(
        groups,
        transactions,
        markers,
        producerIds,
        new TransactionParticipants(transactions, forQuestions),
        others,
        counters,
        Optional.of(shares));
  }

  /** Ends all coordinators; completes on the asking shard when all who waited are answered. */
  CompletionStage<Void> stop(Shard asker) {
    return transactions
        .stop(asker)
        .thenCompose(_ -> groups.stop(asker))
        .thenCompose(
            _ ->
                shares
                    .map(it -> it.coordinators().stop(asker))
                    .orElseGet(() -> CompletableFuture.completedStage(null)));
  }

  /** Closes the connections to other brokers, when nobody can ask any more. */
  void disconnect() {
    others.forEach(OtherBrokers::close);
  }
}
