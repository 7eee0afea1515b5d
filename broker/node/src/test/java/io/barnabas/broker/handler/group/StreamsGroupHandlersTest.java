package io.barnabas.broker.handler.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.metadata.controller.node.FeatureUpdate;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest;
import io.barnabas.protocol.message.AlterShareGroupOffsetsResponse;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.DeleteShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DeleteShareGroupOffsetsResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.protocol.message.StreamsGroupDescribeRequest;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest.KeyValue;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest.TopicInfo;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse.Status;
import io.barnabas.protocol.message.UpdateFeaturesRequest;
import io.barnabas.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.barnabas.protocol.message.UpdateFeaturesResponse;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StreamsGroupHandlersTest {
  private final SimulatedBroker broker =
      new SimulatedBroker(2)
          .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
          .set("allow.everyone.if.no.acl.found", "true")
          .set("offsets.topic.num.partitions", "2")
          .set("group.streams.initial.rebalance.delay.ms", "0");
  private final TopicInfo changelog =
      new TopicInfo()
          .name("log")
          .topicConfigs(List.of(new KeyValue().key("cleanup.policy").value("compact")));
  private WireClient client;

  @BeforeEach
  void start() {
    broker.start();
    client = broker.connect();
    new Topics(client).create("orders", 3);
    client.ask(4, new FindCoordinatorRequest().coordinatorKeys(List.of("app")));
    broker.runForMs(1_000);
  }

  /** Joins or rejoins the group, and waits for the effects. */
  private StreamsGroupHeartbeatResponse join() {
    Subtopology counting =
        new Subtopology()
            .subtopologyId("0")
            .sourceTopics(List.of("orders"))
            .stateChangelogTopics(List.of(changelog));
    StreamsGroupHeartbeatResponse response =
        client.ask(
            1,
            new StreamsGroupHeartbeatRequest()
                .groupId("app")
                .memberId("m")
                .processId("p")
                .rebalanceTimeoutMs(60_000)
                .topology(
                    new StreamsGroupHeartbeatRequest.Topology().subtopologies(List.of(counting)))
                .activeTasks(List.of())
                .standbyTasks(List.of())
                .warmupTasks(List.of()));
    broker.runForMs(2_000);
    return response;
  }

  private StreamsGroupDescribeResponse.DescribedGroup describe() {
    return client
        .<StreamsGroupDescribeResponse>ask(
            1, new StreamsGroupDescribeRequest().groupIds(List.of("app")))
        .groups()
        .getFirst();
  }

  private void acl(ResourceType type, String name, Operation operation, byte permission) {
    AclCreation acl =
        new AclCreation()
            .resourceType(type.id())
            .resourceName(name)
            .resourcePatternType(ResourcePattern.LITERAL_ID)
            .principal("User:*")
            .host("*")
            .operation(operation.id())
            .permissionType(permission);
    assertThat(
            client
                .<CreateAclsResponse>ask(3, new CreateAclsRequest().creations(List.of(acl)))
                .results()
                .getFirst()
                .errorCode())
        .isZero();
  }

  private void setLevel(String feature, int level) {
    var update =
        new FeatureUpdateKey()
            .feature(feature)
            .maxVersionLevel((short) level)
            .upgradeType(level == 0 ? FeatureUpdate.SAFE_DOWNGRADE : FeatureUpdate.UPGRADE);
    assertThat(
            client
                .<UpdateFeaturesResponse>ask(
                    2, new UpdateFeaturesRequest().featureUpdates(List.of(update)))
                .errorCode())
        .isZero();
  }

  @Test
  void internalTopicsAreCreatedAndTheGroupSurvivesACrash() {
    assertThat(join().status())
        .map(Status::statusDetail)
        .containsExactly("Internal topics are missing: log");
    assertThat(join().activeTasks().getFirst().partitions()).containsExactly(0, 1, 2);
    var before = describe();
    broker.crash();
    broker.start();
    client = broker.connect();
    broker.runForMs(1_000);
    assertThat(describe()).isEqualTo(before);
  }

  @Test
  void theMemberHearsWhyATopicCannotBeCreated() {
    changelog.replicationFactor((short) 3);
    join();
    assertThat(join().status().getFirst().statusDetail()).contains("can't be created", "log", "3");
  }

  @Test
  void aTopicIsCreatedOnlyWithTheMembersRights() {
    acl(ResourceType.TOPIC, "log", Operation.DESCRIBE, Acl.ALLOW_ID);
    acl(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME, Operation.ALTER, Acl.ALLOW_ID);
    join();
    assertThat(join().status().getFirst().statusDetail()).contains("log=not authorized");
    acl(ResourceType.TOPIC, "log", Operation.CREATE, Acl.ALLOW_ID);
    broker.runForMs(5_000);
    join();
    assertThat(join().status()).isEmpty();
    acl(ResourceType.TOPIC, "log", Operation.DESCRIBE, Acl.DENY_ID);
    assertThat(describe().errorCode()).isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
    assertThat(describe().topology()).isNull();
  }

  @Test
  void shareOffsetsOfAForbiddenTopicAreNeitherAlteredNorDeleted() {
    acl(ResourceType.TOPIC, "orders", Operation.READ, Acl.DENY_ID);
    var partition = new AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition();
    AlterShareGroupOffsetsResponse altered =
        client.ask(
            0,
            new AlterShareGroupOffsetsRequest()
                .groupId("q")
                .topics(
                    List.of(
                        new AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic()
                            .topicName("orders")
                            .partitions(List.of(partition)))));
    assertThat(altered.responses().getFirst().partitions().getFirst().errorCode())
        .isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
    assertThat(shareHeartbeat(0).errorCode()).isZero();
    assertThat(shareHeartbeat(-1).errorCode()).isZero();
    DeleteShareGroupOffsetsResponse deleted =
        client.ask(
            0,
            new DeleteShareGroupOffsetsRequest()
                .groupId("q")
                .topics(
                    List.of(
                        new DeleteShareGroupOffsetsRequest.DeleteShareGroupOffsetsRequestTopic()
                            .topicName("orders"))));
    assertThat(deleted.responses().getFirst().errorCode())
        .isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code());
  }

  private ShareGroupHeartbeatResponse shareHeartbeat(int epoch) {
    return client.ask(
        1,
        new ShareGroupHeartbeatRequest()
            .groupId("q")
            .memberId("m")
            .memberEpoch(epoch)
            .subscribedTopicNames(List.of("absent")));
  }

  @Test
  void theFeatureLevelsSwitchTheProtocolsOffAndOn() {
    setLevel("streams.version", 0);
    setLevel("share.version", 0);
    assertThat(join().errorMessage()).contains("--feature streams.version=1");
    assertThat(describe().errorCode()).isEqualTo(ErrorCode.UNSUPPORTED_VERSION.code());
    assertThat(shareHeartbeat(0).errorCode()).isEqualTo(ErrorCode.UNSUPPORTED_VERSION.code());
    setLevel("streams.version", 1);
    setLevel("share.version", 1);
    assertThat(join().errorCode()).isZero();
    assertThat(shareHeartbeat(0).errorCode()).isZero();
  }
}
