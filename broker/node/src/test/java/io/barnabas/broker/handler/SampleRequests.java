package io.barnabas.broker.handler;

import io.barnabas.config.acl.ResourceType;
import io.barnabas.environment.Outbound;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AddOffsetsToTxnRequest;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.barnabas.protocol.message.ConsumerGroupDescribeRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.DeleteAclsRequest;
import io.barnabas.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.barnabas.protocol.message.DeleteGroupsRequest;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.barnabas.protocol.message.DescribeAclsRequest;
import io.barnabas.protocol.message.DescribeClientQuotasRequest;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.barnabas.protocol.message.DescribeGroupsRequest;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeTopicPartitionsRequest;
import io.barnabas.protocol.message.DescribeTransactionsRequest;
import io.barnabas.protocol.message.DescribeUserScramCredentialsRequest;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.HeartbeatRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.JoinGroupRequest;
import io.barnabas.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.barnabas.protocol.message.LeaveGroupRequest;
import io.barnabas.protocol.message.ListConfigResourcesRequest;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import io.barnabas.protocol.message.ListPartitionReassignmentsRequest;
import io.barnabas.protocol.message.ListTransactionsRequest;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetDeleteRequest;
import io.barnabas.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestPartition;
import io.barnabas.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.barnabas.protocol.message.OffsetForLeaderEpochRequest;
import io.barnabas.protocol.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.barnabas.protocol.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceRequest.PartitionProduceData;
import io.barnabas.protocol.message.ProduceRequest.TopicProduceData;
import io.barnabas.protocol.message.SyncGroupRequest;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.barnabas.protocol.message.UnregisterBrokerRequest;
import io.barnabas.protocol.message.UnregisterControllerRequest;
import io.barnabas.protocol.message.UpdateFeaturesRequest;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.barnabas.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A request of each API that asks for something of a type of resource: the topic {@code orders},
 * the group {@code team} or the transactional id {@code shop}.
 */
record SampleRequests(ResourceType type) {
  static final String TOPIC = "orders";
  private static final String GROUP = "team";
  private static final String TRANSACTIONAL_ID = "shop";
  private static final List<Integer> FIRST = List.of(0);

  /** The version to send it in: the newest that has names of topics. */
  int versionOf(ApiKey api) {
    return switch (api) {
      case PRODUCE, FETCH -> 12;
      case METADATA -> 10;
      case OFFSET_COMMIT, OFFSET_FETCH -> 9;
      case TXN_OFFSET_COMMIT -> 5;
      case ADD_PARTITIONS_TO_TXN -> type == ResourceType.CLUSTER ? 5 : 3;
      default -> api.highestVersion() - (api.latestVersionUnstable() ? 1 : 0);
    };
  }

  Message of(ApiKey api) {
    return switch (api) {
      case PRODUCE,
          FETCH,
          LIST_OFFSETS,
          OFFSET_FOR_LEADER_EPOCH,
          DELETE_RECORDS,
          DESCRIBE_PRODUCERS ->
          aboutRecords(api);
      case JOIN_GROUP,
          SYNC_GROUP,
          HEARTBEAT,
          LEAVE_GROUP,
          DESCRIBE_GROUPS,
          DELETE_GROUPS,
          LIST_GROUPS,
          OFFSET_COMMIT,
          OFFSET_FETCH,
          OFFSET_DELETE,
          CONSUMER_GROUP_HEARTBEAT,
          CONSUMER_GROUP_DESCRIBE ->
          aboutGroups(api);
      case INIT_PRODUCER_ID,
          ADD_PARTITIONS_TO_TXN,
          ADD_OFFSETS_TO_TXN,
          TXN_OFFSET_COMMIT,
          END_TXN,
          WRITE_TXN_MARKERS,
          DESCRIBE_TRANSACTIONS,
          LIST_TRANSACTIONS ->
          aboutTransactions(api);
      case SHARE_GROUP_HEARTBEAT,
          SHARE_GROUP_DESCRIBE,
          DESCRIBE_SHARE_GROUP_OFFSETS,
          ALTER_SHARE_GROUP_OFFSETS,
          DELETE_SHARE_GROUP_OFFSETS,
          STREAMS_GROUP_HEARTBEAT,
          STREAMS_GROUP_DESCRIBE,
          STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE ->
          GroupSamples.of(api);
      default -> aboutCluster(api);
    };
  }

  private Message aboutRecords(ApiKey api) {
    return switch (api) {
      case PRODUCE ->
          new ProduceRequest()
              .acks((short) 1)
              .transactionalId(TRANSACTIONAL_ID)
              .topicData(
                  List.of(
                      new TopicProduceData()
                          .name(TOPIC)
                          .partitionData(
                              List.of(
                                  new PartitionProduceData()
                                      .records(Outbound.of(transactionalBatch()))))));
      case FETCH ->
          new FetchRequest()
              .replicaId(type == ResourceType.CLUSTER ? 2 : -1)
              .maxBytes(100)
              .topics(
                  List.of(
                      new FetchTopic()
                          .topic(TOPIC)
                          .partitions(List.of(new FetchPartition().partitionMaxBytes(100)))));
      case LIST_OFFSETS ->
          new ListOffsetsRequest()
              .replicaId(-1)
              .topics(
                  List.of(
                      new ListOffsetsTopic()
                          .name(TOPIC)
                          .partitions(List.of(new ListOffsetsPartition().timestamp(-2)))));
      case OFFSET_FOR_LEADER_EPOCH ->
          new OffsetForLeaderEpochRequest()
              .topics(
                  List.of(
                      new OffsetForLeaderTopic()
                          .topic(TOPIC)
                          .partitions(List.of(new OffsetForLeaderPartition()))));
      case DELETE_RECORDS ->
          new DeleteRecordsRequest()
              .topics(
                  List.of(
                      new DeleteRecordsTopic()
                          .name(TOPIC)
                          .partitions(List.of(new DeleteRecordsPartition()))));
      default ->
          new DescribeProducersRequest()
              .topics(
                  List.of(
                      new DescribeProducersRequest.TopicRequest()
                          .name(TOPIC)
                          .partitionIndexes(FIRST)));
    };
  }

  /** One that only has to be recognised as part of a transaction. */
  private static ByteBuffer transactionalBatch() {
    return new RecordBatchBuilder()
        .producer(1, (short) 0, 0)
        .transactional()
        .add(1, null, ByteBuffer.wrap(new byte[1]))
        .build();
  }

  private Message aboutGroups(ApiKey api) {
    return switch (api) {
      case JOIN_GROUP ->
          new JoinGroupRequest()
              .groupId(GROUP)
              .sessionTimeoutMs(10_000)
              .protocolType("consumer")
              .protocols(List.of(new JoinGroupRequestProtocol().name("range")));
      case SYNC_GROUP ->
          new SyncGroupRequest().groupId(GROUP).protocolType("consumer").protocolName("range");
      case HEARTBEAT -> new HeartbeatRequest().groupId(GROUP);
      case LEAVE_GROUP -> new LeaveGroupRequest().groupId(GROUP);
      case DESCRIBE_GROUPS -> new DescribeGroupsRequest().groups(List.of(GROUP));
      case DELETE_GROUPS -> new DeleteGroupsRequest().groupsNames(List.of(GROUP));
      case OFFSET_COMMIT ->
          new OffsetCommitRequest()
              .groupId(GROUP)
              .topics(
                  List.of(
                      new OffsetCommitRequestTopic()
                          .name(TOPIC)
                          .partitions(List.of(new OffsetCommitRequestPartition()))));
      case OFFSET_FETCH ->
          new OffsetFetchRequest()
              .groups(
                  List.of(
                      new OffsetFetchRequestGroup()
                          .groupId(GROUP)
                          .topics(
                              List.of(
                                  new OffsetFetchRequestTopics()
                                      .name(TOPIC)
                                      .partitionIndexes(FIRST)))));
      case OFFSET_DELETE ->
          new OffsetDeleteRequest()
              .groupId(GROUP)
              .topics(
                  List.of(
                      new OffsetDeleteRequestTopic()
                          .name(TOPIC)
                          .partitions(List.of(new OffsetDeleteRequestPartition()))));
      case CONSUMER_GROUP_HEARTBEAT ->
          new ConsumerGroupHeartbeatRequest()
              .groupId(GROUP)
              .memberId("m")
              .subscribedTopicNames(List.of(TOPIC));
      case CONSUMER_GROUP_DESCRIBE -> new ConsumerGroupDescribeRequest().groupIds(List.of(GROUP));
      default -> new ListGroupsRequest();
    };
  }

  private Message aboutTransactions(ApiKey api) {
    return switch (api) {
      case INIT_PRODUCER_ID ->
          new InitProducerIdRequest()
              .transactionalId(type == ResourceType.CLUSTER ? null : TRANSACTIONAL_ID)
              .transactionTimeoutMs(1000);
      case ADD_PARTITIONS_TO_TXN -> addPartitions();
      case ADD_OFFSETS_TO_TXN ->
          new AddOffsetsToTxnRequest().transactionalId(TRANSACTIONAL_ID).groupId(GROUP);
      case TXN_OFFSET_COMMIT ->
          new TxnOffsetCommitRequest()
              .transactionalId(TRANSACTIONAL_ID)
              .groupId(GROUP)
              .topics(
                  List.of(
                      new TxnOffsetCommitRequestTopic()
                          .name(TOPIC)
                          .partitions(List.of(new TxnOffsetCommitRequestPartition()))));
      case END_TXN -> new EndTxnRequest().transactionalId(TRANSACTIONAL_ID);
      case WRITE_TXN_MARKERS ->
          new WriteTxnMarkersRequest()
              .markers(
                  List.of(
                      new WritableTxnMarker()
                          .topics(
                              List.of(
                                  new WritableTxnMarkerTopic()
                                      .name(TOPIC)
                                      .partitionIndexes(FIRST)))));
      case DESCRIBE_TRANSACTIONS ->
          new DescribeTransactionsRequest().transactionalIds(List.of(TRANSACTIONAL_ID));
      default -> new ListTransactionsRequest();
    };
  }

  private AddPartitionsToTxnRequest addPartitions() {
    List<AddPartitionsToTxnTopic> topics =
        List.of(new AddPartitionsToTxnTopic().name(TOPIC).partitions(FIRST));
    return type == ResourceType.CLUSTER
        ? new AddPartitionsToTxnRequest()
            .transactions(
                List.of(
                    new AddPartitionsToTxnTransaction()
                        .transactionalId(TRANSACTIONAL_ID)
                        .topics(topics)))
        : new AddPartitionsToTxnRequest()
            .v3AndBelowTransactionalId(TRANSACTIONAL_ID)
            .v3AndBelowTopics(topics);
  }

  private Message aboutCluster(ApiKey api) {
    return switch (api) {
      case METADATA ->
          new MetadataRequest().topics(List.of(new MetadataRequestTopic().name("another")));
      case DESCRIBE_CLUSTER ->
          new DescribeClusterRequest().includeClusterAuthorizedOperations(true);
      case DESCRIBE_TOPIC_PARTITIONS ->
          new DescribeTopicPartitionsRequest()
              .responsePartitionLimit(9)
              .topics(List.of(new DescribeTopicPartitionsRequest.TopicRequest().name(TOPIC)));
      case DESCRIBE_CONFIGS ->
          new DescribeConfigsRequest()
              .resources(
                  List.of(
                      new DescribeConfigsResource()
                          .resourceType(configType())
                          .resourceName(configName())));
      case ALTER_CONFIGS ->
          new AlterConfigsRequest()
              .resources(
                  List.of(
                      new AlterConfigsRequest.AlterConfigsResource()
                          .resourceType(configType())
                          .resourceName(configName())));
      case INCREMENTAL_ALTER_CONFIGS ->
          new IncrementalAlterConfigsRequest()
              .resources(
                  List.of(
                      new IncrementalAlterConfigsRequest.AlterConfigsResource()
                          .resourceType(configType())
                          .resourceName(configName())));
      case LIST_CONFIG_RESOURCES -> new ListConfigResourcesRequest();
      case DESCRIBE_LOG_DIRS -> new DescribeLogDirsRequest().topics(null);
      case ALTER_REPLICA_LOG_DIRS ->
          new AlterReplicaLogDirsRequest()
              .dirs(
                  List.of(
                      new AlterReplicaLogDir()
                          .path("/data")
                          .topics(
                              List.of(
                                  new AlterReplicaLogDirTopic().name(TOPIC).partitions(FIRST)))));
      case FIND_COORDINATOR ->
          new FindCoordinatorRequest()
              .keyType((byte) (type == ResourceType.GROUP ? 0 : 1))
              .coordinatorKeys(List.of(type == ResourceType.GROUP ? GROUP : TRANSACTIONAL_ID));
      default -> changingCluster(api);
    };
  }

  private static Message changingCluster(ApiKey api) {
    return switch (api) {
      case CREATE_TOPICS ->
          new CreateTopicsRequest()
              .validateOnly(true)
              .topics(
                  List.of(
                      new CreatableTopic()
                          .name("another")
                          .numPartitions(1)
                          .replicationFactor((short) 1)));
      case DELETE_TOPICS ->
          new DeleteTopicsRequest().topics(List.of(new DeleteTopicState().name(TOPIC)));
      case CREATE_PARTITIONS ->
          new CreatePartitionsRequest()
              .topics(List.of(new CreatePartitionsTopic().name(TOPIC).count(9)));
      case ELECT_LEADERS -> new ElectLeadersRequest().topicPartitions(null);
      case ALTER_PARTITION_REASSIGNMENTS -> new AlterPartitionReassignmentsRequest();
      case LIST_PARTITION_REASSIGNMENTS -> new ListPartitionReassignmentsRequest().topics(null);
      case DESCRIBE_USER_SCRAM_CREDENTIALS -> new DescribeUserScramCredentialsRequest();
      case ALTER_USER_SCRAM_CREDENTIALS ->
          new AlterUserScramCredentialsRequest()
              .deletions(List.of(new ScramCredentialDeletion().name("ann")));
      case UPDATE_FEATURES -> new UpdateFeaturesRequest();
      case UNREGISTER_CONTROLLER -> new UnregisterControllerRequest().controllerId(9);
      case UNREGISTER_BROKER -> new UnregisterBrokerRequest().brokerId(9);
      case CREATE_ACLS -> new CreateAclsRequest().creations(List.of(new AclCreation()));
      case DELETE_ACLS -> new DeleteAclsRequest().filters(List.of(new DeleteAclsFilter()));
      case DESCRIBE_ACLS ->
          new DescribeAclsRequest()
              .resourceTypeFilter((byte) 1)
              .patternTypeFilter((byte) 1)
              .operation((byte) 1)
              .permissionType((byte) 1);
      case ALTER_CLIENT_QUOTAS ->
          new AlterClientQuotasRequest().entries(List.of(new AlterClientQuotasRequest.EntryData()));
      case DESCRIBE_CLIENT_QUOTAS -> new DescribeClientQuotasRequest();
      default -> throw new AssertionError("a new API needs a sample here: " + api);
    };
  }

  private byte configType() {
    return switch (type) {
      case TOPIC -> ConfigResource.Type.TOPIC.id();
      case GROUP -> ConfigResource.Type.GROUP.id();
      default -> ConfigResource.Type.BROKER.id();
    };
  }

  private String configName() {
    return switch (type) {
      case TOPIC -> TOPIC;
      case GROUP -> GROUP;
      default -> "";
    };
  }
}
