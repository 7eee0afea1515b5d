package io.barnabas.broker.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DefaultPrincipalData;
import io.barnabas.protocol.message.EnvelopeRequest;
import io.barnabas.protocol.message.EnvelopeResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sends controllers what the brokers of Apache Kafka send them for their clients. */
class EnvelopeHandlerTest {
  private static final Message CREATION =
      new CreateTopicsRequest()
          .topics(
              List.of(
                  new CreatableTopic().name("t").numPartitions(1).replicationFactor((short) 1)));

  private final SimulatedQuorum cluster = SimulatedQuorum.ofVoters(3, 2);

  @BeforeEach
  void start() {
    Map<String, String> guarded =
        Map.of(
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users",
            "User:ANONYMOUS;User:admin");
    List.of(cluster.begin(1, guarded), cluster.begin(2, guarded)).forEach(it -> cluster.await(it));
  }

  private static EnvelopeRequest from(String user, Message request) {
    MessageWriter principal = new MessageWriter();
    principal.writeShort((short) 0);
    new DefaultPrincipalData().type("User").name(user).write(principal, (short) 0);
    return new EnvelopeRequest()
        .requestData(WireClient.frame(4, request))
        .requestPrincipal(principal.toOutbound().bytes())
        .clientHostAddress(ByteBuffer.wrap(new byte[] {10, 0, 0, 1}));
  }

  /** Of the leader and of the other controller. */
  private List<EnvelopeResponse> answers(EnvelopeRequest envelope) {
    return Stream.of(1, 2)
        .map(it -> cluster.connectToController(it).<EnvelopeResponse>ask(0, envelope))
        .toList();
  }

  private List<ErrorCode> errors(EnvelopeRequest envelope) {
    return answers(envelope).stream().map(it -> ErrorCode.forCode(it.errorCode())).toList();
  }

  private List<ErrorCode> innerErrors(EnvelopeRequest envelope) {
    return answers(envelope).stream()
        .filter(it -> it.errorCode() == 0)
        .map(
            it ->
                (CreateTopicsResponse)
                    ResponseFrame.read(ApiKey.CREATE_TOPICS, (short) 4, it.responseData()))
        .map(it -> ErrorCode.forCode(it.topics().getFirst().errorCode()))
        .toList();
  }

  @Test
  void theRightsOfTheClientCountAndNotThoseOfItsBroker() {
    assertThat(innerErrors(from("eve", CREATION)))
        .containsOnly(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    assertThat(innerErrors(from("admin", CREATION))).containsExactly(ErrorCode.NONE);
  }

  @Test
  void aClientThatMayActForTheClusterGetsNoOtherRightsByThat() {
    var acl =
        new CreateAclsRequest.AclCreation()
            .resourceType(ResourceType.CLUSTER.id())
            .resourceName(ResourceType.CLUSTER_NAME)
            .principal("User:eve")
            .host("*")
            .operation(Operation.CLUSTER_ACTION.id())
            .permissionType(Acl.ALLOW_ID);
    CreateAclsResponse made =
        cluster.connect(1).ask(3, new CreateAclsRequest().creations(List.of(acl)));
    assertThat(made.results().getFirst().errorCode()).isZero();
    assertThat(innerErrors(from("eve", CREATION)))
        .containsOnly(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
  }

  @Test
  void aControllerThatDoesNotLeadSaysSoOnTheEnvelope() {
    assertThat(errors(from("admin", CREATION)))
        .containsExactlyInAnyOrder(ErrorCode.NONE, ErrorCode.NOT_CONTROLLER);
  }

  @Test
  void badEnvelopesAreRefused() {
    assertThat(errors(from("admin", CREATION).requestPrincipal(null)))
        .containsOnly(ErrorCode.PRINCIPAL_DESERIALIZATION_FAILURE);
    assertThat(errors(from("admin", CREATION).clientHostAddress(ByteBuffer.allocate(3))))
        .containsOnly(ErrorCode.INVALID_REQUEST);
    assertThat(errors(from("admin", CREATION).requestData(WireClient.frame(4, CREATION).limit(20))))
        .containsOnly(ErrorCode.INVALID_REQUEST);
    assertThat(errors(from("admin", new BrokerRegistrationRequest())))
        .containsOnly(ErrorCode.INVALID_REQUEST);
    assertThat(
            errors(
                from("admin", CREATION)
                    .requestData(WireClient.frame(4, CREATION).putShort(2, (short) 99))))
        .containsOnly(ErrorCode.UNSUPPORTED_VERSION);
  }
}
