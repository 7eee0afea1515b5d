package io.barnabas.broker.access;

import static io.barnabas.metadata.acl.Operation.ALTER;
import static io.barnabas.metadata.acl.Operation.ALTER_CONFIGS;
import static io.barnabas.metadata.acl.Operation.CLUSTER_ACTION;
import static io.barnabas.metadata.acl.Operation.CREATE;
import static io.barnabas.metadata.acl.Operation.CREATE_TOKENS;
import static io.barnabas.metadata.acl.Operation.DELETE;
import static io.barnabas.metadata.acl.Operation.DESCRIBE;
import static io.barnabas.metadata.acl.Operation.DESCRIBE_CONFIGS;
import static io.barnabas.metadata.acl.Operation.IDEMPOTENT_WRITE;
import static io.barnabas.metadata.acl.Operation.READ;
import static io.barnabas.metadata.acl.Operation.WRITE;
import static io.barnabas.metadata.acl.ResourceType.CLUSTER;
import static io.barnabas.metadata.acl.ResourceType.CLUSTER_NAME;
import static io.barnabas.metadata.acl.ResourceType.GROUP;
import static io.barnabas.metadata.acl.ResourceType.TOPIC;
import static io.barnabas.metadata.acl.ResourceType.TRANSACTIONAL_ID;
import static io.barnabas.metadata.acl.ResourceType.USER;

import io.barnabas.broker.handler.CoordinatorType;
import io.barnabas.console.figures.SyncTimes;
import io.barnabas.console.figures.TaskStatus;
import io.barnabas.metadata.acl.Operation;
import io.barnabas.metadata.controller.RestoredTopic;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.token.TokenOffice;
import io.barnabas.plugin.ExternalAuthorizer.Audit;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.AddOffsetsToTxnRequest;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest;
import io.barnabas.protocol.message.ConsumerGroupDescribeRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.CreateDelegationTokenRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.DeleteGroupsRequest;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeGroupsRequest;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeTransactionsRequest;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.HeartbeatRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.JoinGroupRequest;
import io.barnabas.protocol.message.LeaveGroupRequest;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetDeleteRequest;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetForLeaderEpochRequest;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ShareAcknowledgeRequest;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareGroupDescribeRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupDescribeRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.barnabas.protocol.message.SyncGroupRequest;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.mirror.MirrorOrigin;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks an authorizer plugin, as Kafka would, for the permissions that a request itself names. Its
 * handler then finds the verdicts without waiting. What turns up only later, such as the topics of
 * a group, the handler asks in {@link Rights#decide}. Each method tells whether all was allowed.
 */
record Questions(
    Verdicts verdicts, AccessControl control, Principal principal, ApiKey api, short version) {
  boolean ask(Message request) {
    return switch (request) {
      case ProduceRequest it -> produce(it);
      case FetchRequest it ->
          (!control.trustsBrokers() && it.replicaId() < 0 && it.replicaState().replicaId() == -1)
              || cluster(CLUSTER_ACTION);
      case MetadataRequest it ->
          it.topics() == null
              ? verdicts.ask(DESCRIBE, TOPIC, control.topicNames(), Audit.ALLOWED)
              : topics(DESCRIBE, it.topics(), topic -> nameOf(topic.name(), topic.topicId()));
      case ListOffsetsRequest it -> topics(DESCRIBE, it.topics(), topic -> topic.name());
      case OffsetForLeaderEpochRequest it ->
          wholeCluster(CLUSTER_ACTION) || topics(DESCRIBE, it.topics(), topic -> topic.topic());
      case DeleteRecordsRequest it -> topics(DELETE, it.topics(), topic -> topic.name());
      case DescribeProducersRequest it -> topics(READ, it.topics(), topic -> topic.name());
      case FindCoordinatorRequest it -> coordinators(it);
      case InitProducerIdRequest it ->
          it.transactionalId() != null
              ? transaction(it.transactionalId())
              : wholeCluster(IDEMPOTENT_WRITE)
                  || verdicts.allows(WRITE, TOPIC, null, Audit.ALLOWED);
      case AddPartitionsToTxnRequest it ->
          version >= 4
              ? cluster(CLUSTER_ACTION)
              : transaction(it.v3AndBelowTransactionalId())
                  && topics(WRITE, it.v3AndBelowTopics(), topic -> topic.name());
      case AddOffsetsToTxnRequest it ->
          transaction(it.transactionalId()) && group(READ, it.groupId());
      case TxnOffsetCommitRequest it ->
          transaction(it.transactionalId())
              && group(READ, it.groupId())
              && topics(READ, it.topics(), topic -> nameOf(topic.name(), topic.topicId()));
      case EndTxnRequest it -> transaction(it.transactionalId());
      case DescribeTransactionsRequest it ->
          verdicts.ask(DESCRIBE, TRANSACTIONAL_ID, it.transactionalIds(), Audit.ALL);
      default -> ofGroups(request);
    };
  }

  private boolean ofGroups(Message request) {
    return switch (request) {
      case JoinGroupRequest it -> group(READ, it.groupId());
      case SyncGroupRequest it -> group(READ, it.groupId());
      case HeartbeatRequest it -> group(READ, it.groupId());
      case LeaveGroupRequest it -> group(READ, it.groupId());
      case DescribeGroupsRequest it -> groups(DESCRIBE, it.groups());
      case DeleteGroupsRequest it -> groups(DELETE, it.groupsNames());
      case OffsetCommitRequest it ->
          group(READ, it.groupId())
              && topics(READ, it.topics(), topic -> nameOf(topic.name(), topic.topicId()));
      case OffsetFetchRequest it ->
          version < 8
              ? group(DESCRIBE, it.groupId())
                  && topics(DESCRIBE, it.topics(), topic -> topic.name())
              : each(
                  it.groups(),
                  one ->
                      group(DESCRIBE, one.groupId())
                          && topics(
                              DESCRIBE,
                              one.topics(),
                              topic -> nameOf(topic.name(), topic.topicId())));
      case OffsetDeleteRequest it ->
          group(DELETE, it.groupId()) && topics(READ, it.topics(), topic -> topic.name());
      case ConsumerGroupHeartbeatRequest it ->
          group(READ, it.groupId()) && topics(DESCRIBE, it.subscribedTopicNames(), name -> name);
      case ConsumerGroupDescribeRequest it -> groups(DESCRIBE, it.groupIds());
      case ShareGroupHeartbeatRequest it ->
          group(READ, it.groupId()) && topics(DESCRIBE, it.subscribedTopicNames(), name -> name);
      case ShareGroupDescribeRequest it -> groups(DESCRIBE, it.groupIds());
      case ShareFetchRequest it ->
          group(READ, it.groupId())
              && topics(READ, it.topics(), topic -> control.topicName(topic.topicId()));
      case ShareAcknowledgeRequest it ->
          group(READ, it.groupId())
              && topics(READ, it.topics(), topic -> control.topicName(topic.topicId()));
      case DescribeShareGroupOffsetsRequest it ->
          each(
              it.groups(),
              one ->
                  group(DESCRIBE, one.groupId())
                      && topics(DESCRIBE, one.topics(), topic -> topic.topicName()));
      case AlterShareGroupOffsetsRequest it ->
          group(READ, it.groupId()) && topics(READ, it.topics(), topic -> topic.topicName());
      case DeleteShareGroupOffsetsRequest it ->
          group(DELETE, it.groupId()) && topics(READ, it.topics(), topic -> topic.topicName());
      case StreamsGroupHeartbeatRequest it -> group(READ, it.groupId());
      case StreamsGroupDescribeRequest it -> groups(DESCRIBE, it.groupIds());
      case StreamsGroupTopologyDescriptionUpdateRequest it -> group(READ, it.groupId());
      default -> ofAdministration(request);
    };
  }

  private boolean ofAdministration(Message request) {
    return switch (request) {
      case CreateTopicsRequest it -> create(it);
      case DeleteTopicsRequest it ->
          wholeCluster(DELETE)
              || each(
                  List.of(DESCRIBE, DELETE),
                  operation ->
                      it.topics().isEmpty()
                          ? topics(operation, it.topicNames(), name -> name)
                          : topics(
                              operation,
                              it.topics(),
                              topic -> nameOf(topic.name(), topic.topicId())));
      case CreatePartitionsRequest it -> topics(ALTER, it.topics(), topic -> topic.name());
      case DescribeConfigsRequest it ->
          each(
              it.resources(),
              one -> configs(DESCRIBE_CONFIGS, one.resourceType(), one.resourceName()));
      case AlterConfigsRequest it ->
          each(
              it.resources(),
              one -> configs(ALTER_CONFIGS, one.resourceType(), one.resourceName()));
      case IncrementalAlterConfigsRequest it ->
          each(
              it.resources(),
              one -> configs(ALTER_CONFIGS, one.resourceType(), one.resourceName()));
      case DescribeClusterRequest it -> describeCluster(it);
      case CreateDelegationTokenRequest it -> {
        Principal owner = TokenOffice.ownerIn(it, principal);
        yield owner.equals(principal)
            || verdicts.allows(CREATE_TOKENS, USER, owner.toString(), Audit.ALL);
      }
      case DescribeLogDirsRequest it when SyncTimes.areAskedIn(it) ->
          wholeCluster(CLUSTER_ACTION) || cluster(DESCRIBE);
      default -> ofCluster();
    };
  }

  private boolean ofCluster() {
    return switch (api) {
      case API_VERSIONS,
          SASL_HANDSHAKE,
          SASL_AUTHENTICATE,
          RENEW_DELEGATION_TOKEN,
          EXPIRE_DELEGATION_TOKEN,
          DESCRIBE_DELEGATION_TOKEN,
          DESCRIBE_TOPIC_PARTITIONS,
          LIST_TRANSACTIONS,
          GET_TELEMETRY_SUBSCRIPTIONS,
          PUSH_TELEMETRY ->
          true;
      case LIST_GROUPS -> wholeCluster(DESCRIBE);
      case WRITE_TXN_MARKERS -> wholeCluster(ALTER) || cluster(CLUSTER_ACTION);
      case DESCRIBE_LOG_DIRS,
          LIST_PARTITION_REASSIGNMENTS,
          DESCRIBE_ACLS,
          DESCRIBE_USER_SCRAM_CREDENTIALS,
          DESCRIBE_QUORUM ->
          cluster(DESCRIBE);
      case LIST_CONFIG_RESOURCES, DESCRIBE_CLIENT_QUOTAS -> cluster(DESCRIBE_CONFIGS);
      case ALTER_CLIENT_QUOTAS -> cluster(ALTER_CONFIGS);
      case ALTER_REPLICA_LOG_DIRS,
          ELECT_LEADERS,
          ALTER_PARTITION_REASSIGNMENTS,
          UPDATE_FEATURES,
          UNREGISTER_CONTROLLER,
          UNREGISTER_BROKER,
          CREATE_ACLS,
          DELETE_ACLS,
          ALTER_USER_SCRAM_CREDENTIALS,
          ADD_RAFT_VOTER,
          REMOVE_RAFT_VOTER ->
          cluster(ALTER);
      default -> cluster(CLUSTER_ACTION);
    };
  }

  private boolean produce(ProduceRequest request) {
    boolean mayTransact =
        request.transactionalId() == null || transaction(request.transactionalId());
    List<String> names = new ArrayList<>();
    for (var topic : request.topicData()) {
      String name = nameOf(topic.name(), topic.topicId());
      if (name != null) {
        names.addAll(Collections.nCopies(Math.max(1, topic.partitionData().size()), name));
      }
    }
    return verdicts.ask(WRITE, TOPIC, names, Audit.ALL) && mayTransact;
  }

  private boolean coordinators(FindCoordinatorRequest request) {
    List<String> keys = version >= 4 ? request.coordinatorKeys() : List.of(request.key());
    return switch (CoordinatorType.of(request.keyType())) {
      case GROUP -> groups(DESCRIBE, keys);
      case TRANSACTION -> verdicts.ask(DESCRIBE, TRANSACTIONAL_ID, keys, Audit.ALL);
      case SHARE -> cluster(CLUSTER_ACTION);
      case null -> verdicts.ask(DESCRIBE, CLUSTER, keys, Audit.ALL);
    };
  }

  private boolean create(CreateTopicsRequest request) {
    List<String> names = request.topics().stream().map(topic -> topic.name()).toList();
    boolean mayUseTags =
        request.topics().stream().noneMatch(it -> RestoredTopic.isIn(it) || MirrorOrigin.isIn(it))
            || cluster(ALTER);
    boolean isAllowed = wholeCluster(CREATE) || verdicts.ask(CREATE, TOPIC, names, Audit.ALL);
    return verdicts.ask(DESCRIBE_CONFIGS, TOPIC, names, Audit.ALLOWED) && isAllowed && mayUseTags;
  }

  private boolean configs(Operation operation, byte type, String name) {
    return switch (ConfigResource.Type.forId(type)) {
      case TOPIC -> verdicts.allows(operation, TOPIC, name, Audit.ALL);
      case GROUP -> group(operation, name);
      case BROKER, BROKER_LOGGER, CLIENT_METRICS -> cluster(operation);
      case null ->
          type != MirrorWire.RESOURCE_TYPE
              || (operation == ALTER_CONFIGS
                  ? cluster(ALTER) && cluster(operation)
                  : wholeCluster(CLUSTER_ACTION) || cluster(operation));
    };
  }

  private boolean describeCluster(DescribeClusterRequest request) {
    if (TaskStatus.nodeAskedIn(request).isPresent()) {
      return cluster(control.trustsBrokers() ? CLUSTER_ACTION : DESCRIBE);
    }
    boolean isAllowed = !control.trustsBrokers() || cluster(ALTER);
    if (isAllowed && request.includeClusterAuthorizedOperations() && cluster(DESCRIBE)) {
      verdicts.askAllOperations(CLUSTER, CLUSTER_NAME);
    }
    return isAllowed;
  }

  private boolean cluster(Operation operation) {
    return verdicts.allows(operation, CLUSTER, CLUSTER_NAME, Audit.ALL);
  }

  /** A denial is no event: a narrower permission will do. */
  private boolean wholeCluster(Operation operation) {
    return verdicts.allows(operation, CLUSTER, CLUSTER_NAME, Audit.ALLOWED);
  }

  private boolean transaction(String id) {
    return verdicts.allows(WRITE, TRANSACTIONAL_ID, id, Audit.ALL);
  }

  private boolean group(Operation operation, @Nullable String id) {
    return id != null && verdicts.allows(operation, GROUP, id, Audit.ALL);
  }

  private boolean groups(Operation operation, List<String> ids) {
    return verdicts.ask(operation, GROUP, ids, Audit.ALL);
  }

  private <T> boolean topics(
      Operation operation, @Nullable List<T> topics, Function<T, @Nullable String> name) {
    return topics == null
        || verdicts.ask(
            operation,
            TOPIC,
            topics.stream().map(name).filter(Objects::nonNull).toList(),
            Audit.ALL);
  }

  private @Nullable String nameOf(@Nullable String name, Uuid id) {
    return id.equals(Uuid.ZERO) ? name : control.topicName(id);
  }

  /** Goes on after a denial. */
  private static <T> boolean each(List<T> parts, Predicate<T> question) {
    return Sifted.of(parts, question).refused().isEmpty();
  }
}
