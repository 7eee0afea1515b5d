package io.barnabas.broker;

import static io.barnabas.broker.ApiRow.both;
import static io.barnabas.broker.ApiRow.broker;
import static io.barnabas.broker.ApiRow.quorum;
import static io.barnabas.broker.access.ApiPermissions.operationOn;
import static io.barnabas.broker.handler.ControllerRequestHandler.submitting;
import static io.barnabas.config.acl.ResourceType.CLUSTER;

import io.barnabas.broker.controller.LoneQuorumHandler;
import io.barnabas.broker.controller.QuorumClientHandler;
import io.barnabas.broker.controller.UpdateFeaturesHandler;
import io.barnabas.broker.fetch.Fetch;
import io.barnabas.broker.handler.AlterConfigsHandler;
import io.barnabas.broker.handler.AlterReplicaLogDirsHandler;
import io.barnabas.broker.handler.AlterUserScramCredentialsHandler;
import io.barnabas.broker.handler.ApiVersionsHandler;
import io.barnabas.broker.handler.CreatePartitionsHandler;
import io.barnabas.broker.handler.CreateTopicsHandler;
import io.barnabas.broker.handler.DeleteRecordsHandler;
import io.barnabas.broker.handler.DeleteTopicsHandler;
import io.barnabas.broker.handler.DescribeClusterHandler;
import io.barnabas.broker.handler.DescribeConfigsHandler;
import io.barnabas.broker.handler.DescribeLogDirsHandler;
import io.barnabas.broker.handler.DescribeProducersHandler;
import io.barnabas.broker.handler.DescribeTopicPartitionsHandler;
import io.barnabas.broker.handler.DescribeUserScramCredentialsHandler;
import io.barnabas.broker.handler.ElectLeadersHandler;
import io.barnabas.broker.handler.FindCoordinatorHandler;
import io.barnabas.broker.handler.IncrementalAlterConfigsHandler;
import io.barnabas.broker.handler.ListConfigResourcesHandler;
import io.barnabas.broker.handler.ListOffsetsHandler;
import io.barnabas.broker.handler.MetadataHandler;
import io.barnabas.broker.handler.OffsetForLeaderEpochHandler;
import io.barnabas.broker.handler.SyncTimesHandler;
import io.barnabas.broker.handler.TaskStatusHandler;
import io.barnabas.broker.handler.WriteTxnMarkersHandler;
import io.barnabas.broker.handler.acl.CreateAclsHandler;
import io.barnabas.broker.handler.acl.DeleteAclsHandler;
import io.barnabas.broker.handler.acl.DescribeAclsHandler;
import io.barnabas.broker.handler.acl.PluginAclHandler;
import io.barnabas.broker.handler.group.ConsumerGroupDescribeHandler;
import io.barnabas.broker.handler.group.ConsumerGroupHeartbeatHandler;
import io.barnabas.broker.handler.group.DeleteGroupsHandler;
import io.barnabas.broker.handler.group.DescribeGroupsHandler;
import io.barnabas.broker.handler.group.HeartbeatHandler;
import io.barnabas.broker.handler.group.JoinGroupHandler;
import io.barnabas.broker.handler.group.LeaveGroupHandler;
import io.barnabas.broker.handler.group.ListGroupsHandler;
import io.barnabas.broker.handler.group.OffsetCommitHandler;
import io.barnabas.broker.handler.group.OffsetDeleteHandler;
import io.barnabas.broker.handler.group.OffsetFetchHandler;
import io.barnabas.broker.handler.group.SyncGroupHandler;
import io.barnabas.broker.handler.quota.AlterClientQuotasHandler;
import io.barnabas.broker.handler.quota.DescribeClientQuotasHandler;
import io.barnabas.broker.handler.token.CreateTokenHandler;
import io.barnabas.broker.handler.token.DescribeTokensHandler;
import io.barnabas.broker.handler.token.TokenEndHandler;
import io.barnabas.broker.handler.transaction.AddOffsetsToTxnHandler;
import io.barnabas.broker.handler.transaction.AddPartitionsToTxnHandler;
import io.barnabas.broker.handler.transaction.DescribeTransactionsHandler;
import io.barnabas.broker.handler.transaction.EndTxnHandler;
import io.barnabas.broker.handler.transaction.InitProducerIdHandler;
import io.barnabas.broker.handler.transaction.ListTransactionsHandler;
import io.barnabas.broker.handler.transaction.TxnOffsetCommitHandler;
import io.barnabas.broker.produce.Produce;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.ApiTable;
import io.barnabas.broker.security.LoggedInAlready;
import io.barnabas.metadata.controller.Command;
import io.barnabas.plugin.Telemetry;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AddRaftVoterResponse;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.protocol.message.ListPartitionReassignmentsResponse;
import io.barnabas.protocol.message.RemoveRaftVoterResponse;
import io.barnabas.protocol.message.UnregisterBrokerResponse;
import io.barnabas.protocol.message.UnregisterControllerResponse;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists all APIs: who serves them, in which versions, and with which handler. */
public final class ServedApis {
  private static final List<ApiRow<?>> ROWS =
      List.of(
          both(ApiKey.API_VERSIONS, ServedApis::apiVersions),

          // Records
          broker(
              ApiKey.PRODUCE,
              it ->
                  Produce.handler(
                      it.image(),
                      it.partitions(),
                      it.coordination().enrollment(),
                      it.listeners(),
                      it.config().sockets().batchMaxBytes())),
          broker(
              ApiKey.FETCH,
              it ->
                  Fetch.handler(
                      it.image(),
                      it.partitions(),
                      it.fetchSessions(),
                      it.config().fetchMaxBytes(),
                      it.listeners())),
          broker(ApiKey.LIST_OFFSETS, it -> new ListOffsetsHandler(it.leaders())),
          broker(
              ApiKey.OFFSET_FOR_LEADER_EPOCH, it -> new OffsetForLeaderEpochHandler(it.leaders())),
          broker(
              ApiKey.DELETE_RECORDS,
              it -> new DeleteRecordsHandler(it.config(), it.image(), it.leaders())),
          broker(ApiKey.DESCRIBE_PRODUCERS, it -> new DescribeProducersHandler(it.leaders())),

          // The cluster, as brokers show it
          broker(
              ApiKey.METADATA,
              it ->
                  new MetadataHandler(
                      it.image(),
                      it.listeners(),
                      it.controller(),
                      it.config(),
                      it.partitions().offline())),
          broker(
              ApiKey.DESCRIBE_CLUSTER,
              it ->
                  new TaskStatusHandler(
                      it.config().nodeId(),
                      /* isController= */ false,
                      it.leader(),
                      it::findings,
                      it.alerts(),
                      new DescribeClusterHandler(it.image(), it.listeners()))),
          broker(
              ApiKey.DESCRIBE_TOPIC_PARTITIONS,
              it ->
                  new DescribeTopicPartitionsHandler(
                      it.image(),
                      it.listeners(),
                      it.config().maxRequestPartitionSizeLimit(),
                      it.partitions().offline())),
          broker(ApiKey.LIST_CONFIG_RESOURCES, it -> new ListConfigResourcesHandler(it.image())),
          broker(
              ApiKey.DESCRIBE_LOG_DIRS,
              it ->
                  new SyncTimesHandler(
                      it.partitions().faults()::syncTimes,
                      it.config().storage().logDirs(),
                      new DescribeLogDirsHandler(it.logDirs()))),
          broker(
              ApiKey.ALTER_REPLICA_LOG_DIRS,
              it -> new AlterReplicaLogDirsHandler(it.logDirChange())),

          // The cluster, as the controller changes it; brokers hand these on
          both(ApiKey.CREATE_TOPICS, it -> new CreateTopicsHandler(it.controller())),
          both(ApiKey.DELETE_TOPICS, it -> new DeleteTopicsHandler(it.controller())),
          both(ApiKey.CREATE_PARTITIONS, it -> new CreatePartitionsHandler(it.controller())),
          both(
              ApiKey.ALTER_CONFIGS,
              it -> new AlterConfigsHandler(it.controller(), it.securityValidator(), it.image())),
          both(ApiKey.ELECT_LEADERS, it -> new ElectLeadersHandler(it.controller())),
          command(
              ApiKey.ALTER_PARTITION_REASSIGNMENTS,
              Command.AlterReassignments::new,
              e -> new AlterPartitionReassignmentsResponse().errorCode(e)),
          command(
              ApiKey.LIST_PARTITION_REASSIGNMENTS,
              Command.ListReassignments::new,
              e -> new ListPartitionReassignmentsResponse().errorCode(e)),
          both(ApiKey.UPDATE_FEATURES, it -> new UpdateFeaturesHandler(it.controller())),
          command(
              ApiKey.UNREGISTER_CONTROLLER,
              Command.UnregisterController::new,
              e -> new UnregisterControllerResponse().errorCode(e)),
          command(
              ApiKey.UNREGISTER_BROKER,
              Command.UnregisterBroker::new,
              e -> new UnregisterBrokerResponse().errorCode(e)),

          // ACLs
          acls(ApiKey.CREATE_ACLS, it -> new CreateAclsHandler(it.access(), it.controller())),
          acls(ApiKey.DELETE_ACLS, it -> new DeleteAclsHandler(it.access(), it.controller())),
          acls(ApiKey.DESCRIBE_ACLS, it -> new DescribeAclsHandler(it.access(), it.image())),

          // Quotas
          both(ApiKey.ALTER_CLIENT_QUOTAS, it -> new AlterClientQuotasHandler(it.controller())),
          broker(ApiKey.DESCRIBE_CLIENT_QUOTAS, it -> new DescribeClientQuotasHandler(it.image())),

          // Client metrics, where a plugin receives them
          telemetry(ApiKey.GET_TELEMETRY_SUBSCRIPTIONS),
          telemetry(ApiKey.PUSH_TELEMETRY),

          // Who may log in
          both(ApiKey.SASL_HANDSHAKE, _ -> LoggedInAlready.HANDSHAKE),
          both(ApiKey.SASL_AUTHENTICATE, _ -> LoggedInAlready.AUTHENTICATE),
          both(
              ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS,
              it -> new DescribeUserScramCredentialsHandler(it.image())),
          both(
              ApiKey.ALTER_USER_SCRAM_CREDENTIALS,
              it -> new AlterUserScramCredentialsHandler(it.controller())),

          // Delegation tokens
          both(ApiKey.CREATE_DELEGATION_TOKEN, it -> new CreateTokenHandler(it.controller())),
          both(ApiKey.RENEW_DELEGATION_TOKEN, it -> TokenEndHandler.renewing(it.controller())),
          both(ApiKey.EXPIRE_DELEGATION_TOKEN, it -> TokenEndHandler.expiring(it.controller())),
          broker(
              ApiKey.DESCRIBE_DELEGATION_TOKEN,
              it -> new DescribeTokensHandler(it.config().tokens(), it.image())),

          // Groups
          broker(
              ApiKey.FIND_COORDINATOR,
              it ->
                  new FindCoordinatorHandler(
                      it.image(), it.listeners(), it.controller(), it.coordination().byType())),
          broker(ApiKey.JOIN_GROUP, it -> new JoinGroupHandler(it.groups())),
          broker(ApiKey.SYNC_GROUP, it -> new SyncGroupHandler(it.groups())),
          broker(ApiKey.HEARTBEAT, it -> new HeartbeatHandler(it.groups())),
          broker(ApiKey.LEAVE_GROUP, it -> new LeaveGroupHandler(it.groups())),
          broker(ApiKey.DESCRIBE_GROUPS, it -> new DescribeGroupsHandler(it.groups())),
          // Version 0 of these two is for offsets in ZooKeeper.
          broker(ApiKey.OFFSET_COMMIT, it -> new OffsetCommitHandler(it.groups())).since(1),
          broker(ApiKey.OFFSET_FETCH, it -> new OffsetFetchHandler(it.groups())).since(1),
          broker(ApiKey.OFFSET_DELETE, it -> new OffsetDeleteHandler(it.groups())),
          broker(ApiKey.LIST_GROUPS, it -> new ListGroupsHandler(it.groups())),
          broker(ApiKey.DELETE_GROUPS, it -> new DeleteGroupsHandler(it.groups())),
          broker(
              ApiKey.CONSUMER_GROUP_HEARTBEAT,
              it -> new ConsumerGroupHeartbeatHandler(it.groups(), it.offersConsumerGroups())),
          broker(
              ApiKey.CONSUMER_GROUP_DESCRIBE,
              it -> new ConsumerGroupDescribeHandler(it.groups(), it.offersConsumerGroups())),

          // Configs
          both(ApiKey.DESCRIBE_CONFIGS, it -> new DescribeConfigsHandler(it.config(), it.image())),
          both(
              ApiKey.INCREMENTAL_ALTER_CONFIGS,
              it ->
                  new IncrementalAlterConfigsHandler(
                      it.controller(),
                      it.securityValidator(),
                      it.config().nodeId(),
                      () -> it.image().get().offset())),

          // Transactions
          broker(
              ApiKey.INIT_PRODUCER_ID,
              it -> new InitProducerIdHandler(it.coordination().producerIds(), it.transactions())),
          broker(
              ApiKey.ADD_PARTITIONS_TO_TXN,
              it -> new AddPartitionsToTxnHandler(it.image(), it.transactions())),
          broker(
              ApiKey.ADD_OFFSETS_TO_TXN,
              it -> new AddOffsetsToTxnHandler(it.transactions(), it.groups())),
          broker(
              ApiKey.TXN_OFFSET_COMMIT,
              it -> new TxnOffsetCommitHandler(it.coordination().participants(), it.groups())),
          broker(ApiKey.END_TXN, it -> new EndTxnHandler(it.transactions())),
          broker(
              ApiKey.WRITE_TXN_MARKERS,
              it -> new WriteTxnMarkersHandler(it.coordination().markers())),
          broker(
              ApiKey.DESCRIBE_TRANSACTIONS,
              it -> new DescribeTransactionsHandler(it.transactions())),
          broker(ApiKey.LIST_TRANSACTIONS, it -> new ListTransactionsHandler(it.transactions())),

          // What clients ask about the quorum; brokers hand it on
          broker(ApiKey.DESCRIBE_QUORUM, ServedApis::describeQuorum)
              .when(it -> it.config().cluster().zooKeeper().isEmpty()),
          voters(ApiKey.ADD_RAFT_VOTER, e -> new AddRaftVoterResponse().errorCode(e)),
          voters(ApiKey.REMOVE_RAFT_VOTER, e -> new RemoveRaftVoterResponse().errorCode(e)));

  private ServedApis() {}

  /** What the controller decides as it came. The permission is looked up after start-up. */
  private static <Q extends Message, R extends Message> ApiRow<NodeParts> command(
      ApiKey key, Function<Q, Command<R>> command, Function<Short, R> refusal) {
    return both(
        key,
        it ->
            (ApiHandler<Q>)
                call ->
                    submitting(operationOn(CLUSTER, key), command, it.controller(), refusal)
                        .handle(call));
  }

  private static <Q extends Message> ApiRow<NodeParts> acls(
      ApiKey key, Function<NodeParts, ApiHandler<Q>> own) {
    return both(key, it -> new PluginAclHandler<>(it.access(), own.apply(it)));
  }

  private static ApiRow<BrokerParts> voters(ApiKey key, Function<Short, Message> refusal) {
    return quorum(key, it -> new QuorumClientHandler<>(it, operationOn(CLUSTER, key), refusal));
  }

  private static ApiRow<BrokerParts> telemetry(ApiKey key) {
    return broker(
            key,
            it -> {
              Telemetry receivers = it.access().plugins().telemetry().orElseThrow();
              return call ->
                  call.answer(
                      receivers.answer(
                          call.asker(), call.request(), it.image().get(), call.shard()));
            })
        .when(it -> it.access().plugins().telemetry().isPresent());
  }

  private static ApiHandler<?> apiVersions(NodeParts it) {
    return new ApiVersionsHandler(
        it.image(),
        it.quorum().map(all -> all::kraftVersion),
        it instanceof BrokerParts ? OptionalInt.of(it.config().nodeId()) : OptionalInt.empty());
  }

  private static ApiHandler<?> describeQuorum(BrokerParts it) {
    return it.leader().isPresent()
        ? new QuorumClientHandler<>(
            it.leader().get(),
            operationOn(CLUSTER, ApiKey.DESCRIBE_QUORUM),
            e -> new DescribeQuorumResponse().errorCode(e))
        : new LoneQuorumHandler(it.config().nodeId(), it.image(), it.controller());
  }

  /** All APIs that clients are served, each with the permissions that it needs. */
  public static List<ApiRow<?>> ofBrokers() {
    return Stream.of(ROWS, GroupApis.ROWS, ShareApis.ROWS)
        .flatMap(List::stream)
        .filter(row -> row.server().isAssignableFrom(BrokerParts.class))
        .<ApiRow<?>>map(ApiRow::withPermissions)
        .toList();
  }

  /** The APIs that only controllers serve. */
  public static List<ApiRow<?>> ofControllers() {
    return ControllerApis.ROWS.stream().<ApiRow<?>>map(ApiRow::withPermissions).toList();
  }

  /** Makes the handlers of all that a broker's or a controller's listeners serve. */
  public static ApiTable of(NodeParts node) {
    return new ApiTable(
        Stream.of(ROWS, GroupApis.ROWS, ShareApis.ROWS, ControllerApis.ROWS)
            .flatMap(List::stream)
            .filter(row -> row.isServedBy(node))
            .map(row -> row.serve(node))
            .toList(),
        node.access(),
        node.quotas());
  }
}
