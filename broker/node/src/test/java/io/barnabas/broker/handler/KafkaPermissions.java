package io.barnabas.broker.handler;

import io.barnabas.broker.ApiRow.Permission;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.protocol.ApiKey;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The permissions that each API must demand, kept apart from the broker's own declaration. */
record KafkaPermissions(Map<String, List<Permission>> byApiName) {
  static final KafkaPermissions OF_BROKERS =
      parse(
          """
          WRITE on TOPIC, WRITE on TRANSACTIONAL_ID: Produce;
          READ on TOPIC, CLUSTER_ACTION on CLUSTER: Fetch;
          DESCRIBE on TOPIC: ListOffsets OffsetForLeaderEpoch DescribeTopicPartitions;
          DESCRIBE on TOPIC, CREATE on TOPIC: Metadata;
          READ on GROUP, READ on TOPIC: OffsetCommit ShareFetch ShareAcknowledge
            AlterShareGroupOffsets;
          DESCRIBE on GROUP, DESCRIBE on TOPIC: OffsetFetch ConsumerGroupDescribe
            ShareGroupDescribe StreamsGroupDescribe DescribeShareGroupOffsets;
          DESCRIBE on GROUP, DESCRIBE on TRANSACTIONAL_ID: FindCoordinator;
          READ on GROUP: JoinGroup Heartbeat LeaveGroup SyncGroup
            StreamsGroupTopologyDescriptionUpdate;
          DESCRIBE on GROUP: DescribeGroups ListGroups;
          CREATE on TOPIC, DESCRIBE_CONFIGS on TOPIC: CreateTopics;
          DESCRIBE on TOPIC, DELETE on TOPIC: DeleteTopics;
          DELETE on TOPIC: DeleteRecords;
          WRITE on TRANSACTIONAL_ID, IDEMPOTENT_WRITE on CLUSTER: InitProducerId;
          WRITE on TRANSACTIONAL_ID, WRITE on TOPIC, CLUSTER_ACTION on CLUSTER:
            AddPartitionsToTxn;
          WRITE on TRANSACTIONAL_ID, READ on GROUP: AddOffsetsToTxn;
          WRITE on TRANSACTIONAL_ID: EndTxn;
          CLUSTER_ACTION on CLUSTER: WriteTxnMarkers InitializeShareGroupState ReadShareGroupState
            WriteShareGroupState DeleteShareGroupState ReadShareGroupStateSummary;
          WRITE on TRANSACTIONAL_ID, READ on GROUP, READ on TOPIC: TxnOffsetCommit;
          DESCRIBE on CLUSTER: DescribeAcls DescribeLogDirs ListPartitionReassignments
            DescribeUserScramCredentials DescribeQuorum DescribeCluster;
          ALTER on CLUSTER: CreateAcls DeleteAcls AlterReplicaLogDirs ElectLeaders
            AlterPartitionReassignments AlterUserScramCredentials UpdateFeatures UnregisterBroker
            AddRaftVoter RemoveRaftVoter UnregisterController;
          DESCRIBE_CONFIGS on TOPIC, DESCRIBE_CONFIGS on GROUP, DESCRIBE_CONFIGS on CLUSTER:
            DescribeConfigs;
          ALTER_CONFIGS on TOPIC, ALTER_CONFIGS on GROUP, ALTER_CONFIGS on CLUSTER: AlterConfigs
            IncrementalAlterConfigs;
          ALTER on TOPIC: CreatePartitions;
          CREATE_TOKENS on USER: CreateDelegationToken;
          DESCRIBE on DELEGATION_TOKEN, DESCRIBE_TOKENS on USER: DescribeDelegationToken;
          DELETE on GROUP: DeleteGroups;
          DELETE on GROUP, READ on TOPIC: OffsetDelete DeleteShareGroupOffsets;
          DESCRIBE_CONFIGS on CLUSTER: DescribeClientQuotas ListConfigResources;
          ALTER_CONFIGS on CLUSTER: AlterClientQuotas;
          READ on TOPIC: DescribeProducers;
          DESCRIBE on TRANSACTIONAL_ID, DESCRIBE on TOPIC: DescribeTransactions;
          DESCRIBE on TRANSACTIONAL_ID: ListTransactions;
          READ on GROUP, DESCRIBE on TOPIC: ConsumerGroupHeartbeat ShareGroupHeartbeat
            StreamsGroupHeartbeat;
          """);

  static final KafkaPermissions OF_CONTROLLERS =
      parse(
          """
          CLUSTER_ACTION on CLUSTER: Fetch Vote BeginQuorumEpoch EndQuorumEpoch AlterPartition
            Envelope FetchSnapshot BrokerRegistration BrokerHeartbeat AllocateProducerIds
            ControllerRegistration AssignReplicasToDirs UpdateRaftVoter;
          DESCRIBE on CLUSTER: DescribeQuorum;
          ALTER on CLUSTER, CLUSTER_ACTION on CLUSTER: DescribeCluster;
          ALTER on CLUSTER: AddRaftVoter RemoveRaftVoter;
          """);

  List<Permission> of(ApiKey api) {
    return byApiName.getOrDefault(api.apiName(), List.of());
  }

  private static KafkaPermissions parse(String table) {
    Map<String, List<Permission>> byApiName = new HashMap<>();
    for (var entry : Pattern.compile("([^:]+):([^;]+);").matcher(table).results().toList()) {
      List<Permission> permissions =
          Arrays.stream(entry.group(1).split(",", -1))
              .map(it -> it.strip().split(" on ", -1))
              .map(it -> new Permission(Operation.valueOf(it[0]), ResourceType.valueOf(it[1])))
              .toList();
      for (String api : entry.group(2).strip().split("\\s+", -1)) {
        byApiName.put(api, permissions);
      }
    }
    return new KafkaPermissions(byApiName);
  }
}
