package io.barnabas.broker.transaction;

import io.barnabas.broker.coordinator.CoordinatorTopic;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.coordinator.PartitionCoordinatorLog;
import io.barnabas.broker.coordinator.ShardCoordinators;
import io.barnabas.broker.member.ClusterMember;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ClusterConfig;
import io.barnabas.config.TransactionTerms;
import io.barnabas.coordinator.runtime.CoordinatorMetrics;
import io.barnabas.coordinator.runtime.CoordinatorRuntime;
import io.barnabas.coordinator.runtime.RecordTypes;
import io.barnabas.coordinator.runtime.StateBudget;
import io.barnabas.coordinator.transaction.MarkerWriter;
import io.barnabas.coordinator.transaction.TransactionConfig;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.protocol.coordinator.TransactionRecords;
import io.barnabas.record.CompressionType;
import io.barnabas.replication.PartitionLeader;
import java.util.List;

/** Has this broker coordinate transactions. */
public final class HostedTransactions {
  private final TransactionConfig config;
  private final int commitTimeoutMs;
  private final ClusterConfig cluster;
  private final StateBudget budget;

  private HostedTransactions(BrokerConfig broker, ClusterMember member, CoordinatorTopic topic) {
    this.budget =
        new StateBudget(
            "transactional ids",
            member.home().stateMemory().of(StateMemory.Kind.TRANSACTIONAL_IDS),
            member.home().budget().of(ResourceBudget.Share.TRANSACTIONS),
            led -> topic.failoverFactor(member.image().get(), broker.nodeId(), led));
    TransactionTerms terms = broker.transactions();
    this.config =
        new TransactionConfig(
            terms.maxTimeoutMs(),
            terms.timeoutCheckIntervalMs(),
            terms.idExpirationMs(),
            terms.expirationCheckIntervalMs());
    this.cluster = broker.cluster();
    this.commitTimeoutMs = broker.coordinator().offsetsCommitTimeoutMs();
  }

  /**
   * Begins to coordinate the transactions of the partitions that the member leads and will lead.
   *
   * @param producerIds of each shard, by its index
   * @param others the way to the leaders of partitions that are not led here
   */
  public static HostedCoordinators<TransactionCoordinator> start(
      BrokerConfig config,
      List<? extends Shard> shards,
      ClusterMember member,
      List<ProducerIds> producerIds,
      Markers markers,
      OtherBrokers others) {
    CoordinatorTopic topic = CoordinatorTopic.ofTransactions(config.transactions());
    HostedTransactions transactions = new HostedTransactions(config, member, topic);
    return new HostedCoordinators<>(
        topic,
        member.image(),
        member.partitions(),
        shards.stream()
            .map(
                shard ->
                    transactions.onShard(
                        shard,
                        topic.name(),
                        new MarkerDelivery(shard, markers, others),
                        producerIds.get(shard.index())))
            .toList());
  }

  private ShardCoordinators<TransactionCoordinator> onShard(
      Shard shard, String topic, MarkerWriter markers, ProducerIds producerIds) {
    return new ShardCoordinators<>(
        shard, topic, leader -> runtime(shard, leader, markers, producerIds));
  }

  private CoordinatorRuntime<TransactionCoordinator> runtime(
      Shard shard, PartitionLeader leader, MarkerWriter markers, ProducerIds producerIds) {
    return new CoordinatorRuntime<>(
        shard,
        new PartitionCoordinatorLog(leader, CompressionType.NONE, commitTimeoutMs, cluster),
        RecordTypes.of(TransactionRecords::readKey, TransactionRecords::readValue),
        context ->
            new TransactionCoordinator(context, config, leader.leaderEpoch(), markers, producerIds),
        CoordinatorMetrics.NONE,
        budget);
  }
}
