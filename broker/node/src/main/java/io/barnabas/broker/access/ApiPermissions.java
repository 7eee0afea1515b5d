package io.barnabas.broker.access;

import static io.barnabas.broker.access.RequiredPermissions.nothing;
import static io.barnabas.broker.access.RequiredPermissions.on;
import static io.barnabas.broker.access.RequiredPermissions.onCluster;
import static io.barnabas.broker.access.RequiredPermissions.onEach;
import static io.barnabas.broker.access.RequiredPermissions.onTopics;
import static io.barnabas.config.acl.Operation.ALTER;
import static io.barnabas.config.acl.Operation.ALTER_CONFIGS;
import static io.barnabas.config.acl.Operation.CLUSTER_ACTION;
import static io.barnabas.config.acl.Operation.CREATE;
import static io.barnabas.config.acl.Operation.CREATE_TOKENS;
import static io.barnabas.config.acl.Operation.DELETE;
import static io.barnabas.config.acl.Operation.DESCRIBE;
import static io.barnabas.config.acl.Operation.DESCRIBE_CONFIGS;
import static io.barnabas.config.acl.Operation.DESCRIBE_TOKENS;
import static io.barnabas.config.acl.Operation.IDEMPOTENT_WRITE;
import static io.barnabas.config.acl.Operation.READ;
import static io.barnabas.config.acl.Operation.WRITE;
import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.config.acl.ResourceType.CLUSTER_NAME;
import static io.barnabas.config.acl.ResourceType.DELEGATION_TOKEN;
import static io.barnabas.config.acl.ResourceType.GROUP;
import static io.barnabas.config.acl.ResourceType.TOPIC;
import static io.barnabas.config.acl.ResourceType.TRANSACTIONAL_ID;
import static io.barnabas.config.acl.ResourceType.USER;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.metadata.controller.RestoredTopic;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.token.TokenOffice;
import io.barnabas.observability.export.MetricsText;
import io.barnabas.observability.status.NodeAlerts;
import io.barnabas.observability.status.SyncTimes;
import io.barnabas.observability.status.TaskStatus;
import io.barnabas.plugin.ExternalAuthorizer.Audit;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.AddOffsetsToTxnRequest;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.CreateDelegationTokenRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeTransactionsRequest;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.OffsetForLeaderEpochRequest;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.mirror.MirrorOrigin;
import io.barnabas.protocol.mirror.MirrorWire;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Declares which operations each API needs, and on which resources of its request. The entries
 * drive the handlers' checks through {@link Rights}, the calls to an authorizer plugin, and the
 * reference page.
 *
 * <p>A handler passes only a resource type, which selects the entry's first operation on that type.
 * Any other operation that a handler checks is a constant in this class.
 */
public final class ApiPermissions {
  /** Required on the cluster for the parts of client APIs that only brokers use. */
  public static final Operation TO_ACT_AS_BROKER = CLUSTER_ACTION;

  /** Required on the cluster to change a mirror link, or to create a mirrored or restored topic. */
  public static final Operation TO_COPY_TOPICS = ALTER;

  /** Required on the topic or on the cluster, including for auto-creation. */
  public static final Operation TO_CREATE_TOPIC = CREATE;

  public static final Operation TO_DELETE_TOPIC = DELETE;
  public static final Operation TO_SEE_NEW_CONFIGS = DESCRIBE_CONFIGS;

  /** Required on the topics that a group's subscription matches. */
  public static final Operation TO_SUBSCRIBE = DESCRIBE;

  /** Required on the topic. Having it on any topic also allows idempotent producing (KIP-679). */
  public static final Operation TO_PRODUCE = WRITE;

  /**
   * Required on the cluster to see its authorized operations (KIP-430), and to look up an unknown
   * coordinator type.
   */
  public static final Operation TO_SEE_CLUSTER = DESCRIBE;

  // The key types of FindCoordinator.
  private static final byte GROUP_KEY = 0;
  private static final byte TRANSACTION_KEY = 1;
  private static final byte SHARE_KEY = 2;

  /** Filled on first use, to keep start-up short. Entries are immutable, so a race is harmless. */
  private static final @Nullable RequiredPermissions<?>[] ENTRIES =
      new RequiredPermissions<?>[2 * ApiKey.values().length];

  private ApiPermissions() {}

  /** The operation that an API needs on a type of resource, at a broker's listeners. */
  public static Operation operationOn(ResourceType type, ApiKey api) {
    return of(api, false).operationOn(type);
  }

  /**
   * Lists an API's permissions for the reference page, omitting cluster permissions that can
   * replace them.
   */
  public static <T> List<T> list(
      ApiKey api, boolean isController, BiFunction<Operation, ResourceType, T> form) {
    return of(api, isController).listed().stream()
        .map(it -> form.apply(it.operation(), it.type()))
        .toList();
  }

  @SuppressWarnings("EnumOrdinal") // an index that never leaves the process
  static RequiredPermissions<?> of(ApiKey api, boolean isController) {
    int index = 2 * api.ordinal() + (isController ? 1 : 0);
    RequiredPermissions<?> entry = ENTRIES[index];
    if (entry == null) {
      entry = isController ? ofController(api) : ofRecords(api);
      ENTRIES[index] = entry;
    }
    return entry;
  }

  private static RequiredPermissions<?> ofController(ApiKey api) {
    return switch (api) {
      case FETCH -> onCluster(CLUSTER_ACTION);
      case DESCRIBE_CLUSTER ->
          on(ALTER, CLUSTER)
              .and(on(TO_ACT_AS_BROKER, CLUSTER))
              .namedBy(
                  (DescribeClusterRequest it, AuthorizationPrefetch ask) ->
                      TaskStatus.nodeAskedIn(it).isPresent()
                          ? ask.cluster(TO_ACT_AS_BROKER)
                          : ask.cluster() && describeCluster(it, ask));
      default -> ofRecords(api);
    };
  }

  private static RequiredPermissions<?> ofRecords(ApiKey api) {
    return switch (api) {
      case PRODUCE ->
          on(TO_PRODUCE, TOPIC).and(on(WRITE, TRANSACTIONAL_ID)).namedBy(ApiPermissions::produce);
      case FETCH -> on(READ, TOPIC).and(on(CLUSTER_ACTION, CLUSTER)).namedBy(ApiPermissions::fetch);
      case LIST_OFFSETS ->
          onTopics(DESCRIBE, (ListOffsetsRequest it) -> it.topics(), t -> t.name());
      case OFFSET_FOR_LEADER_EPOCH ->
          onTopics(DESCRIBE, (OffsetForLeaderEpochRequest it) -> it.topics(), t -> t.topic())
              .orOnCluster(CLUSTER_ACTION);
      case DELETE_RECORDS ->
          onTopics(DELETE, (DeleteRecordsRequest it) -> it.topics(), t -> t.name());
      case DESCRIBE_PRODUCERS ->
          onTopics(READ, (DescribeProducersRequest it) -> it.topics(), t -> t.name());
      case FIND_COORDINATOR ->
          on(DESCRIBE, GROUP)
              .and(on(DESCRIBE, TRANSACTIONAL_ID))
              .namedBy(ApiPermissions::findCoordinator);
      case INIT_PRODUCER_ID ->
          on(WRITE, TRANSACTIONAL_ID)
              .and(on(IDEMPOTENT_WRITE, CLUSTER))
              .namedBy(ApiPermissions::initProducerId);
      case ADD_PARTITIONS_TO_TXN ->
          on(WRITE, TRANSACTIONAL_ID)
              .and(on(WRITE, TOPIC))
              .and(on(CLUSTER_ACTION, CLUSTER))
              .namedBy(ApiPermissions::addPartitionsToTxn);
      case ADD_OFFSETS_TO_TXN ->
          on(WRITE, TRANSACTIONAL_ID, (AddOffsetsToTxnRequest it) -> it.transactionalId())
              .and(on(READ, GROUP, it -> it.groupId()));
      case TXN_OFFSET_COMMIT ->
          on(WRITE, TRANSACTIONAL_ID, (TxnOffsetCommitRequest it) -> it.transactionalId())
              .and(on(READ, GROUP, it -> it.groupId()))
              .and(onTopics(READ, it -> it.topics(), t -> t.name(), t -> t.topicId()));
      case END_TXN -> on(WRITE, TRANSACTIONAL_ID, (EndTxnRequest it) -> it.transactionalId());
      case WRITE_TXN_MARKERS -> onCluster(CLUSTER_ACTION).orOnCluster(ALTER);
      case DESCRIBE_TRANSACTIONS ->
          onEach(
                  DESCRIBE,
                  TRANSACTIONAL_ID,
                  (DescribeTransactionsRequest it) -> it.transactionalIds())
              .and(on(DESCRIBE, TOPIC));
      case LIST_TRANSACTIONS -> on(DESCRIBE, TRANSACTIONAL_ID);
      default -> ofAdministration(api);
    };
  }

  private static RequiredPermissions<?> ofAdministration(ApiKey api) {
    return switch (api) {
      case METADATA ->
          on(DESCRIBE, TOPIC).and(on(TO_CREATE_TOPIC, TOPIC)).namedBy(ApiPermissions::metadata);
      case DESCRIBE_TOPIC_PARTITIONS -> on(DESCRIBE, TOPIC);
      case DESCRIBE_CLUSTER -> on(TO_SEE_CLUSTER, CLUSTER).namedBy(ApiPermissions::describeCluster);
      case DESCRIBE_LOG_DIRS -> on(DESCRIBE, CLUSTER).namedBy(ApiPermissions::describeLogDirs);
      case CREATE_TOPICS ->
          on(TO_CREATE_TOPIC, TOPIC)
              .and(on(TO_SEE_NEW_CONFIGS, TOPIC))
              .namedBy(ApiPermissions::createTopics);
      case DELETE_TOPICS ->
          on(DESCRIBE, TOPIC)
              .and(on(TO_DELETE_TOPIC, TOPIC))
              .orOnCluster(TO_DELETE_TOPIC)
              .namedBy(ApiPermissions::deleteTopics);
      case CREATE_PARTITIONS ->
          onTopics(ALTER, (CreatePartitionsRequest it) -> it.topics(), t -> t.name());
      case DESCRIBE_CONFIGS ->
          onConfigs(
              DESCRIBE_CONFIGS,
              (DescribeConfigsRequest it) -> it.resources(),
              r -> r.resourceType(),
              r -> r.resourceName());
      case ALTER_CONFIGS ->
          onConfigs(
              ALTER_CONFIGS,
              (AlterConfigsRequest it) -> it.resources(),
              r -> r.resourceType(),
              r -> r.resourceName());
      case INCREMENTAL_ALTER_CONFIGS ->
          onConfigs(
              ALTER_CONFIGS,
              (IncrementalAlterConfigsRequest it) -> it.resources(),
              r -> r.resourceType(),
              r -> r.resourceName());
      // A user's own tokens need no permission.
      case CREATE_DELEGATION_TOKEN -> on(CREATE_TOKENS, USER).namedBy(ApiPermissions::createToken);
      case DESCRIBE_DELEGATION_TOKEN ->
          on(DESCRIBE, DELEGATION_TOKEN).and(on(DESCRIBE_TOKENS, USER));
      case API_VERSIONS,
          SASL_HANDSHAKE,
          SASL_AUTHENTICATE,
          RENEW_DELEGATION_TOKEN,
          EXPIRE_DELEGATION_TOKEN,
          GET_TELEMETRY_SUBSCRIPTIONS,
          PUSH_TELEMETRY ->
          nothing();
      default -> ofCluster(api);
    };
  }

  private static RequiredPermissions<?> ofCluster(ApiKey api) {
    return switch (api) {
      case LIST_PARTITION_REASSIGNMENTS,
          DESCRIBE_ACLS,
          DESCRIBE_USER_SCRAM_CREDENTIALS,
          DESCRIBE_QUORUM ->
          onCluster(DESCRIBE);
      case LIST_CONFIG_RESOURCES, DESCRIBE_CLIENT_QUOTAS -> onCluster(DESCRIBE_CONFIGS);
      case ALTER_CLIENT_QUOTAS -> onCluster(ALTER_CONFIGS);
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
          onCluster(ALTER);
      case BROKER_REGISTRATION,
          BROKER_HEARTBEAT,
          ALTER_PARTITION,
          ASSIGN_REPLICAS_TO_DIRS,
          CONTROLLER_REGISTRATION,
          ENVELOPE,
          ALLOCATE_PRODUCER_IDS,
          FETCH_SNAPSHOT,
          VOTE,
          BEGIN_QUORUM_EPOCH,
          END_QUORUM_EPOCH,
          UPDATE_RAFT_VOTER,
          INITIALIZE_SHARE_GROUP_STATE,
          READ_SHARE_GROUP_STATE,
          WRITE_SHARE_GROUP_STATE,
          DELETE_SHARE_GROUP_STATE,
          READ_SHARE_GROUP_STATE_SUMMARY ->
          onCluster(CLUSTER_ACTION);
      default -> GroupPermissions.of(api);
    };
  }

  private static boolean produce(ProduceRequest request, AuthorizationPrefetch ask) {
    String id = request.transactionalId();
    boolean mayTransact = id == null || ask.one(TRANSACTIONAL_ID, id);
    List<String> names = new ArrayList<>();
    for (var topic : request.topicData()) {
      String name = ask.control().topicName(topic.name(), topic.topicId());
      if (name != null) {
        names.addAll(Collections.nCopies(Math.max(1, topic.partitionData().size()), name));
      }
    }
    return ask.each(TOPIC, names) && mayTransact;
  }

  /**
   * Checks only followers. A consumer's topics depend on its fetch session, so the handler
   * authorizes them.
   */
  private static boolean fetch(FetchRequest request, AuthorizationPrefetch ask) {
    return (request.replicaId() < 0 && request.replicaState().replicaId() == -1) || ask.cluster();
  }

  private static boolean findCoordinator(
      FindCoordinatorRequest request, AuthorizationPrefetch ask) {
    List<String> keys = ask.version() >= 4 ? request.coordinatorKeys() : List.of(request.key());
    return switch (request.keyType()) {
      case GROUP_KEY -> ask.each(GROUP, keys);
      case TRANSACTION_KEY -> ask.each(TRANSACTIONAL_ID, keys);
      case SHARE_KEY -> ask.cluster(TO_ACT_AS_BROKER);
      default -> ask.verdicts().ask(TO_SEE_CLUSTER, CLUSTER, keys, Audit.ALL);
    };
  }

  private static boolean initProducerId(InitProducerIdRequest request, AuthorizationPrefetch ask) {
    return request.transactionalId() != null
        ? ask.one(TRANSACTIONAL_ID, request.transactionalId())
        : ask.suffices(ask.needs().operationOn(CLUSTER))
            || ask.verdicts().allows(TO_PRODUCE, TOPIC, null, Audit.ALLOWED);
  }

  private static boolean addPartitionsToTxn(
      AddPartitionsToTxnRequest request, AuthorizationPrefetch ask) {
    return ask.version() >= 4
        ? ask.cluster()
        : ask.one(TRANSACTIONAL_ID, request.v3AndBelowTransactionalId())
            && ask.topics(request.v3AndBelowTopics(), t -> t.name());
  }

  private static boolean metadata(MetadataRequest request, AuthorizationPrefetch ask) {
    Operation operation = ask.needs().operationOn(TOPIC);
    return request.topics() == null
        ? ask.verdicts().ask(operation, TOPIC, ask.control().topicNames(), Audit.ALLOWED)
        : ask.topics(request.topics(), t -> t.name(), t -> t.topicId());
  }

  private static boolean describeCluster(
      DescribeClusterRequest request, AuthorizationPrefetch ask) {
    if (TaskStatus.nodeAskedIn(request).isPresent()) {
      return NodeAlerts.areAskedIn(request) ? ask.cluster(TO_ACT_AS_BROKER) : ask.cluster();
    }
    if (request.includeClusterAuthorizedOperations() && ask.cluster(TO_SEE_CLUSTER)) {
      ask.verdicts().askAllOperations(CLUSTER, CLUSTER_NAME);
    }
    return true;
  }

  private static boolean describeLogDirs(
      DescribeLogDirsRequest request, AuthorizationPrefetch ask) {
    return ((SyncTimes.areAskedIn(request) || MetricsText.isAskedIn(request))
            && ask.suffices(TO_ACT_AS_BROKER))
        || ask.cluster();
  }

  private static boolean createTopics(CreateTopicsRequest request, AuthorizationPrefetch ask) {
    List<String> names = request.topics().stream().map(t -> t.name()).toList();
    boolean mayUseTags =
        request.topics().stream().noneMatch(it -> RestoredTopic.isIn(it) || MirrorOrigin.isIn(it))
            || ask.cluster(TO_COPY_TOPICS);
    boolean isAllowed = ask.suffices(TO_CREATE_TOPIC) || ask.each(TOPIC, names);
    return ask.verdicts().ask(TO_SEE_NEW_CONFIGS, TOPIC, names, Audit.ALLOWED)
        && isAllowed
        && mayUseTags;
  }

  private static boolean deleteTopics(DeleteTopicsRequest request, AuthorizationPrefetch ask) {
    List<String> names =
        request.topics().isEmpty()
            ? request.topicNames()
            : ask.names(request.topics(), t -> t.name(), t -> t.topicId());
    boolean areSeen = ask.each(TOPIC, names);
    return ask.verdicts().ask(TO_DELETE_TOPIC, TOPIC, names, Audit.ALL) && areSeen;
  }

  private static boolean createToken(
      CreateDelegationTokenRequest request, AuthorizationPrefetch ask) {
    Principal owner = TokenOffice.ownerIn(request, ask.principal());
    return owner.equals(ask.principal()) || ask.one(USER, owner.toString());
  }

  private static <Q, R> RequiredPermissions<Q> onConfigs(
      Operation operation,
      Function<Q, List<R>> resources,
      Function<R, Byte> type,
      Function<R, String> name) {
    return on(operation, TOPIC)
        .and(on(operation, GROUP))
        .and(on(operation, CLUSTER))
        .namedBy(
            (it, ask) ->
                ask.all(resources.apply(it), r -> configs(type.apply(r), name.apply(r), ask)));
  }

  private static boolean configs(byte type, String name, AuthorizationPrefetch ask) {
    return switch (ConfigResource.Type.forId(type)) {
      case TOPIC -> ask.one(TOPIC, name);
      case GROUP -> ask.one(GROUP, name);
      case BROKER, BROKER_LOGGER, CLIENT_METRICS -> ask.cluster();
      case null ->
          type != MirrorWire.RESOURCE_TYPE
              || (ask.needs().operationOn(CLUSTER) == ALTER_CONFIGS
                  ? ask.cluster(TO_COPY_TOPICS) && ask.cluster()
                  : ask.suffices(TO_ACT_AS_BROKER) || ask.cluster());
    };
  }
}
