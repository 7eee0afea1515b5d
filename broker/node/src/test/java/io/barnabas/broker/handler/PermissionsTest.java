package io.barnabas.broker.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barnabas.broker.ApiRow;
import io.barnabas.broker.ApiRow.Permission;
import io.barnabas.broker.ServedApis;
import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.access.Rights;
import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.metadata.controller.RestoredTopic;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.primitive.Uuid;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Has every API of a broker show that it asks for its {@link KafkaPermissions}. */
class PermissionsTest {
  private static final Set<ErrorCode> REFUSALS =
      EnumSet.of(
          ErrorCode.TOPIC_AUTHORIZATION_FAILED,
          ErrorCode.GROUP_AUTHORIZATION_FAILED,
          ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
          ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);

  /** These leave out what may not be seen, and so have nothing to refuse. */
  private static final Map<ApiKey, ResourceType> LISTS =
      Map.of(
          ApiKey.LIST_GROUPS,
          ResourceType.GROUP,
          ApiKey.LIST_TRANSACTIONS,
          ResourceType.TRANSACTIONAL_ID,
          ApiKey.DESCRIBE_CLUSTER,
          ResourceType.CLUSTER,
          ApiKey.DESCRIBE_TRANSACTIONS,
          ResourceType.TOPIC,
          ApiKey.CONSUMER_GROUP_DESCRIBE,
          ResourceType.TOPIC,
          ApiKey.SHARE_GROUP_DESCRIBE,
          ResourceType.TOPIC,
          ApiKey.STREAMS_GROUP_DESCRIBE,
          ResourceType.TOPIC);

  /** Their coordinator's answer, which this broker does not have, would tell. */
  private static final Set<ApiKey> OF_COORDINATORS =
      Set.of(
          ApiKey.OFFSET_FETCH,
          ApiKey.OFFSET_DELETE,
          ApiKey.ALTER_SHARE_GROUP_OFFSETS,
          ApiKey.DELETE_SHARE_GROUP_OFFSETS);

  /** Served only where there is a quorum of controllers, which this broker does not have. */
  private static final Set<ApiKey> OF_QUORUM =
      Set.of(ApiKey.DESCRIBE_QUORUM, ApiKey.ADD_RAFT_VOTER, ApiKey.REMOVE_RAFT_VOTER);

  /** Refused to this client, which has no name. DelegationTokensTest shows their permissions. */
  private static final Set<ApiKey> OF_USERS =
      Set.of(ApiKey.CREATE_DELEGATION_TOKEN, ApiKey.DESCRIBE_DELEGATION_TOKEN);

  private TestBroker broker =
      new TestBroker(
          Map.of(
              "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"));
  private TestClient client = broker.connect();

  @Test
  void everyApiAsksForItsPermissions() {
    broker.createTopic(SampleRequests.TOPIC);
    broker.createTopic(ShareSamples.TOPIC);
    List<String> wrong = new ArrayList<>();
    for (ApiRow<?> row : ServedApis.ofBrokers()) {
      if (OF_QUORUM.contains(row.key()) || OF_USERS.contains(row.key())) {
        continue;
      }
      List<Permission> demanded = KafkaPermissions.OF_BROKERS.of(row.key());
      for (Permission permission : demanded) {
        broker.allow(demanded);
        broker.deny(permission);
        if (refusals(row.key(), permission).isEmpty() && !isSilent(row.key(), permission)) {
          wrong.add(row.key() + " does not ask for " + permission);
        }
        broker.forget("another");
        broker.allow(demanded);
        if (!refusals(row.key(), permission).isEmpty()) {
          wrong.add(row.key() + " refuses who has " + demanded);
        }
        broker.forget("another");
      }
    }
    assertThat(wrong).isEmpty();
    // An API that ChangeResults lacks is always unconfirmed. This broker has no group coordinator.
    assertThat(broker.auditedChanges())
        .isNotEmpty()
        .noneMatch(it -> it.contains("unconfirmed") && !it.contains(" GROUP "));
  }

  /** A handler that needs a verdict which nobody asked for has its connection closed. */
  @Test
  void everyApiAsksAPluginForItsPermissions() {
    broker = new TestBroker(Map.of("authorizer.class.name", "com.acme.Own"));
    client = broker.connect();
    everyApiAsksForItsPermissions();
  }

  @Test
  void theDeclaredPermissionsAreKafkas() {
    for (ApiRow<?> row : ServedApis.ofBrokers()) {
      assertThat(row.permissions())
          .as("%s", row.key())
          .isEqualTo(KafkaPermissions.OF_BROKERS.of(row.key()));
    }
    for (ApiRow<?> row : ServedApis.ofControllers()) {
      assertThat(row.permissions())
          .as("%s", row.key())
          .isEqualTo(KafkaPermissions.OF_CONTROLLERS.of(row.key()));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"org.apache.kafka.metadata.authorizer.StandardAuthorizer", "com.acme.Own"})
  void anAlternativePermissionSuffices(String authorizer) {
    broker = new TestBroker(Map.of("authorizer.class.name", authorizer));
    client = broker.connect();
    broker.createTopic(SampleRequests.TOPIC);
    broker.createTopic(ShareSamples.TOPIC);
    assertSuffices(ApiKey.OFFSET_FOR_LEADER_EPOCH, Operation.CLUSTER_ACTION, ResourceType.CLUSTER);
    assertSuffices(ApiKey.WRITE_TXN_MARKERS, Operation.ALTER, ResourceType.CLUSTER);
    assertSuffices(ApiKey.INIT_PRODUCER_ID, Operation.WRITE, ResourceType.TOPIC);
    assertSuffices(ApiKey.DELETE_TOPICS, Operation.DELETE, ResourceType.CLUSTER);
  }

  private void assertSuffices(ApiKey api, Operation operation, ResourceType type) {
    Permission sample = new Permission(operation, ResourceType.CLUSTER);
    assertThat(refusals(api, sample)).as("%s", api).isNotEmpty();
    broker.allow(List.of(new Permission(operation, type)));
    assertThat(refusals(api, sample)).as("%s", api).isEmpty();
    broker.forget("another");
  }

  @Test
  void aCheckOfAnUndeclaredResourceTypeFailsEvenWithoutAnAuthorizer() {
    Requester anybody = Requester.of(Principal.ANONYMOUS, InetAddress.getLoopbackAddress());
    Rights rights = AccessControl.NONE.of(anybody, ApiKey.HEARTBEAT);
    assertThatIllegalStateException().isThrownBy(() -> rights.allow(ResourceType.TOPIC, "orders"));
  }

  @Test
  void aPluginIsAskedWhetherATopicMayBeRestored() {
    broker = new TestBroker(Map.of("authorizer.class.name", "com.acme.Own"));
    client = broker.connect();
    var topic =
        new CreateTopicsRequest.CreatableTopic()
            .name("back")
            .numPartitions(1)
            .replicationFactor((short) 1);
    var request =
        new CreateTopicsRequest()
            .validateOnly(true)
            .topics(List.of(new RestoredTopic(new Uuid(1, 2), 3).addTo(topic)));
    broker.allow(List.of(new Permission(Operation.CREATE, ResourceType.TOPIC)));
    CreateTopicsResponse refused = client.ask(7, request);
    assertThat(refused.topics().getFirst().errorCode())
        .isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
    broker.allow(List.of(new Permission(Operation.ALTER, ResourceType.CLUSTER)));
    CreateTopicsResponse allowed = client.ask(7, request);
    assertThat(allowed.topics().getFirst().errorCode()).isZero();
  }

  private static boolean isSilent(ApiKey api, Permission permission) {
    return permission.type() == LISTS.get(api)
        || (permission.type() == ResourceType.TOPIC && OF_COORDINATORS.contains(api));
  }

  private Set<ErrorCode> refusals(ApiKey api, Permission permission) {
    SampleRequests samples = new SampleRequests(permission.type());
    Uuid topicId = Objects.requireNonNull(broker.image().topics().find(ShareSamples.TOPIC)).id();
    if (api == ApiKey.SHARE_ACKNOWLEDGE) {
      client.ask(2, ShareSamples.fetch(topicId));
    }
    Message request = ShareSamples.has(api) ? ShareSamples.of(api, topicId) : samples.of(api);
    Set<ErrorCode> errors = ErrorCodes.in(client.ask(samples.versionOf(api), request));
    errors.retainAll(REFUSALS);
    return errors;
  }

  @Test
  void onlyTheWayInTelemetryAndOnesOwnTokensNeedNoAcl() {
    assertThat(ServedApis.ofBrokers())
        .filteredOn(row -> row.permissions().isEmpty())
        .extracting(ApiRow::key)
        .containsExactlyInAnyOrder(
            ApiKey.API_VERSIONS,
            ApiKey.SASL_HANDSHAKE,
            ApiKey.SASL_AUTHENTICATE,
            ApiKey.GET_TELEMETRY_SUBSCRIPTIONS,
            ApiKey.PUSH_TELEMETRY,
            ApiKey.RENEW_DELEGATION_TOKEN,
            ApiKey.EXPIRE_DELEGATION_TOKEN);
  }

  @Test
  void topicsThatMayNotBeSeenAreNotListed() {
    broker.createTopic(SampleRequests.TOPIC);
    broker.createTopic("secret");
    broker.allow(List.of(new Permission(Operation.DESCRIBE, ResourceType.TOPIC)));
    assertThat(topics()).containsExactly(SampleRequests.TOPIC, "secret");
    broker.deny(new Permission(Operation.DESCRIBE, ResourceType.TOPIC));
    assertThat(topics()).isEmpty();
  }

  private List<String> topics() {
    MetadataResponse answer = client.ask(9, new MetadataRequest().topics(null));
    return answer.topics().stream().map(MetadataResponseTopic::name).sorted().toList();
  }

  @Test
  void nobodyPutsTheTopicsOfCoordinatorsIntoItsTransaction() {
    broker.allow(List.of(new Permission(Operation.WRITE, ResourceType.TRANSACTIONAL_ID)));
    AddPartitionsToTxnRequest request =
        new AddPartitionsToTxnRequest()
            .v3AndBelowTransactionalId("own")
            .v3AndBelowTopics(
                List.of(
                    new AddPartitionsToTxnTopic()
                        .name("__transaction_state")
                        .partitions(List.of(0))));
    assertThat(ErrorCodes.in(client.ask(3, request)))
        .contains(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
  }

  @Test
  void aControllerRefusesEachOfItsApisToWhoHasNoAcl() throws ReflectiveOperationException {
    SimulatedBroker controller = new SimulatedBroker(1);
    String address = "127.0.0.1:" + SimulatedBroker.PORT;
    controller
        .set("process.roles", "controller")
        .set("listeners", "CONTROLLER://" + address)
        .set("controller.listener.names", "CONTROLLER")
        .set("controller.quorum.bootstrap.servers", address)
        .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    controller.start();
    for (ApiRow<?> row : ServedApis.ofControllers()) {
      String type = MetadataRequest.class.getName().replace("Metadata", row.key().apiName());
      Message empty = Class.forName(type).asSubclass(Message.class).getConstructor().newInstance();
      Message answer =
          controller
              .connect()
              .ask(new SampleRequests(ResourceType.CLUSTER).versionOf(row.key()), empty);
      assertThat(ErrorCodes.in(answer)).as(type).contains(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
    }
  }
}
