package io.barnabas.metadata.controller;

import static io.barnabas.metadata.controller.ControllerFixture.heartbeat;
import static io.barnabas.metadata.controller.ControllerFixture.registration;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.AlterPartitionRequest;
import io.barnabas.protocol.message.AlterPartitionRequest.BrokerState;
import io.barnabas.protocol.message.AlterPartitionResponse;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerHeartbeatResponse;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.protocol.message.ElectLeadersRequest.TopicPartitions;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What becomes of a partition with the replicas 1, 2 and 3 as its brokers come and go. */
class LeaderElectionTest {
  private static final byte PREFERRED = 0;
  private static final byte UNCLEAN = 1;

  private final ControllerFixture fixture = new ControllerFixture();

  @BeforeEach
  void startThreeBrokers() {
    fixture.registerBrokers(1, 2, 3);
  }

  private void create(String... configs) {
    List<CreatableTopicConfig> settings = new ArrayList<>();
    for (int i = 0; i < configs.length; i += 2) {
      settings.add(new CreatableTopicConfig().name(configs[i]).value(configs[i + 1]));
    }
    CreatableTopic topic =
        new CreatableTopic()
            .name("t")
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .configs(settings)
            .assignments(
                List.of(
                    new CreatableReplicaAssignment()
                        .partitionIndex(0)
                        .brokerIds(List.of(1, 2, 3))));
    assertThat(fixture.create(topic).topics().getFirst().errorCode()).isZero();
  }

  private TopicImage topic() {
    return fixture.controller.image().topics().find("t");
  }

  private PartitionImage partition() {
    return topic().partitions().getFirst();
  }

  private long epochOf(int broker) {
    return fixture.controller.image().brokers().get(broker).epoch();
  }

  private void fence(int... brokers) {
    for (int id : brokers) {
      fixture.run(new Command.BrokerHeartbeat(heartbeat(id, epochOf(id)).wantFence(true)));
    }
  }

  private void unfence(int id) {
    fixture.run(new Command.BrokerHeartbeat(heartbeat(id, epochOf(id))));
  }

  private AlterPartitionResponse.PartitionData propose(int leader, List<BrokerState> isr) {
    AlterPartitionRequest.PartitionData wish =
        new AlterPartitionRequest.PartitionData()
            .leaderEpoch(partition().leaderEpoch())
            .partitionEpoch(partition().partitionEpoch())
            .newIsrWithEpochs(isr);
    return propose(leader, wish);
  }

  private AlterPartitionResponse.PartitionData propose(
      int leader, AlterPartitionRequest.PartitionData wish) {
    AlterPartitionRequest request =
        new AlterPartitionRequest()
            .brokerId(leader)
            .brokerEpoch(epochOf(leader))
            .topics(
                List.of(
                    new AlterPartitionRequest.TopicData()
                        .topicId(topic().id())
                        .partitions(List.of(wish))));
    AlterPartitionResponse response = fixture.run(new Command.AlterPartition(request));
    return response.topics().getFirst().partitions().getFirst();
  }

  private BrokerState member(int id) {
    return new BrokerState().brokerId(id).brokerEpoch(epochOf(id));
  }

  private ErrorCode elect(byte type) {
    ElectLeadersRequest request =
        new ElectLeadersRequest()
            .electionType(type)
            .topicPartitions(List.of(new TopicPartitions().topic("t").partitions(List.of(0))));
    return ErrorCode.forCode(
        fixture
            .run(new Command.ElectLeaders(request))
            .replicaElectionResults()
            .getFirst()
            .partitionResult()
            .getFirst()
            .errorCode());
  }

  @Test
  void theNextInTheOrderOfTheReplicasLeadsWhenALeaderIsFenced() {
    create();
    int epoch = partition().leaderEpoch();
    fence(1);
    assertThat(partition().leader()).isEqualTo(2);
    assertThat(partition().leaderEpoch()).isEqualTo(epoch + 1);
    assertThat(partition().isr()).containsExactly(2, 3);
    fence(3);
    assertThat(partition().leader()).isEqualTo(2);
    assertThat(partition().leaderEpoch()).isEqualTo(epoch + 1);
    assertThat(partition().isr()).containsExactly(2);
  }

  @Test
  void theLastInSyncIsWaitedForAndNobodyElseLeads() {
    create();
    fence(2, 3, 1);
    assertThat(partition().leader()).isEqualTo(PartitionImage.NO_LEADER);
    unfence(2);
    assertThat(partition().leader()).isEqualTo(PartitionImage.NO_LEADER);
    unfence(1);
    assertThat(partition().leader()).isEqualTo(1);
    assertThat(partition().isr()).containsExactly(1);
  }

  @Test
  void whoWasInSyncWhenTooFewWereLeftIsEligible() {
    create("min.insync.replicas", "2");
    fence(3, 2);
    assertThat(partition().isr()).containsExactly(1);
    assertThat(partition().replicaSet().eligibleLeaders()).containsExactly(2);
    fence(1);
    assertThat(partition().isr()).isEmpty();
    assertThat(partition().replicaSet().eligibleLeaders()).containsExactly(1, 2);
    unfence(3);
    assertThat(partition().leader()).isEqualTo(PartitionImage.NO_LEADER);
    unfence(2);
    assertThat(partition().leader()).isEqualTo(2);
    assertThat(partition().isr()).containsExactly(2);
    assertThat(partition().replicaSet().eligibleLeaders()).containsExactly(1);
  }

  @Test
  void nobodyStaysEligibleWhenTheLeaderMayCommitAlone() {
    create("min.insync.replicas", "2");
    fence(3, 2);
    set("min.insync.replicas", "1");
    fence(1);
    unfence(2);
    assertThat(partition().leader()).isEqualTo(PartitionImage.NO_LEADER);
  }

  @Test
  void aLowerMinimumKeepsTheEligibleWhileNobodyLeads() {
    create("min.insync.replicas", "2");
    fence(3, 2, 1);
    set("min.insync.replicas", "1");
    assertThat(partition().replicaSet().eligibleLeaders()).containsExactly(1, 2);
  }

  @Test
  void allowingUncleanElectionsHoldsOneAtOnce() {
    create();
    fence(2, 3, 1);
    unfence(3);
    set("unclean.leader.election.enable", "true");
    assertThat(partition().leader()).isEqualTo(3);
  }

  private void set(String name, String value) {
    var topic =
        new AlterConfigsRequest.AlterConfigsResource()
            .resourceType(ConfigResource.Type.TOPIC.id())
            .resourceName("t")
            .configs(List.of(new AlterConfigsRequest.AlterableConfig().name(name).value(value)));
    fixture.run(new Command.AlterConfigs(new AlterConfigsRequest().resources(List.of(topic))));
  }

  @Test
  void aBrokerThatForgotItsEpochIsNotEligible() {
    create("min.insync.replicas", "2");
    fence(3, 2, 1);
    restart(1, -1);
    assertThat(partition().replicaSet().eligibleLeaders()).containsExactly(2);
    restart(2, epochOf(2));
    assertThat(partition().replicaSet().eligibleLeaders()).containsExactly(2);
  }

  private void restart(int broker, long rememberedEpoch) {
    Command.RegisterBroker command = registration(broker);
    command.request().incarnationId(new Uuid(6, broker)).previousBrokerEpoch(rememberedEpoch);
    fixture.run(command);
  }

  @Test
  void whoLedLastLeadsAgainWhenNobodyIsSureToHaveEverything() {
    create();
    fence(2, 3);
    restart(1, -1);
    assertThat(partition().isr()).isEmpty();
    assertThat(partition().replicaSet().eligibleLeaders()).isEmpty();
    unfence(2);
    assertThat(partition().leader()).isEqualTo(PartitionImage.NO_LEADER);
    unfence(1);
    assertThat(partition().leader()).isEqualTo(1);
    assertThat(partition().leaderRecoveryState()).isEqualTo((byte) 1);
    assertThat(propose(1, List.of(member(1), member(2))).errorCode()).isZero();
    assertThat(partition().leaderRecoveryState()).isZero();
  }

  @Test
  void aTopicMayPreferAnyLeaderToNone() {
    create("unclean.leader.election.enable", "true");
    fence(2, 3, 1);
    unfence(3);
    assertThat(partition().leader()).isEqualTo(3);
    assertThat(partition().isr()).containsExactly(3);
  }

  @Test
  void aLeaderSaysWhoIsInSync() {
    create();
    AlterPartitionResponse.PartitionData answer = propose(1, List.of(member(1)));
    assertThat(answer.errorCode()).isZero();
    assertThat(answer.isr()).containsExactly(1);
    assertThat(answer.partitionEpoch()).isEqualTo(partition().partitionEpoch()).isEqualTo(1);
    assertThat(partition().isr()).containsExactly(1);
    assertThat(propose(1, List.of(member(1), member(3))).errorCode()).isZero();
    assertThat(partition().isr()).containsExactly(1, 3);
  }

  @Test
  void whatIsNotALeadersToSayIsRefused() {
    create();
    assertThat(error(propose(2, List.of(member(2))))).isEqualTo(ErrorCode.INVALID_REQUEST);
    assertThat(error(propose(1, List.of(member(2))))).isEqualTo(ErrorCode.INVALID_REQUEST);
    assertThat(error(propose(1, List.of(member(1), member(1)))))
        .isEqualTo(ErrorCode.INVALID_REQUEST);
    BrokerState earlierRun = new BrokerState().brokerId(2).brokerEpoch(epochOf(2) - 1);
    assertThat(error(propose(1, List.of(member(1), earlierRun))))
        .isEqualTo(ErrorCode.INELIGIBLE_REPLICA);
    fence(3);
    assertThat(error(propose(1, List.of(member(1), member(3)))))
        .isEqualTo(ErrorCode.INELIGIBLE_REPLICA);
    AlterPartitionRequest.PartitionData wish =
        new AlterPartitionRequest.PartitionData().newIsrWithEpochs(List.of(member(1)));
    assertThat(error(propose(1, wish.partitionEpoch(0))))
        .isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
    assertThat(error(propose(1, wish.partitionEpoch(9)))).isEqualTo(ErrorCode.NOT_CONTROLLER);
    fence(1);
    assertThat(error(propose(1, wish.partitionEpoch(0)))).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH);
  }

  private static ErrorCode error(AlterPartitionResponse.PartitionData answer) {
    return ErrorCode.forCode(answer.errorCode());
  }

  @Test
  void thePreferredReplicaLeadsAgainWhenThatIsAskedFor() {
    create();
    assertThat(elect(PREFERRED)).isEqualTo(ErrorCode.ELECTION_NOT_NEEDED);
    fence(1);
    assertThat(elect(PREFERRED)).isEqualTo(ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE);
    unfence(1);
    assertThat(elect(PREFERRED)).isEqualTo(ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE);
    propose(2, List.of(member(1), member(2)));
    assertThat(partition().leader()).isEqualTo(2);
    assertThat(elect(PREFERRED)).isEqualTo(ErrorCode.NONE);
    assertThat(partition().leader()).isEqualTo(1);
  }

  @Test
  void anyReplicaLeadsWhenThatIsAskedFor() {
    create();
    fence(2, 3, 1);
    assertThat(elect(UNCLEAN)).isEqualTo(ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE);
    unfence(3);
    assertThat(elect(UNCLEAN)).isEqualTo(ErrorCode.NONE);
    assertThat(partition().leader()).isEqualTo(3);
    assertThat(elect(UNCLEAN)).isEqualTo(ErrorCode.ELECTION_NOT_NEEDED);
  }

  @Test
  void aBrokerThatStopsHandsOverFirst() {
    create();
    BrokerHeartbeatRequest goodbye = heartbeat(1, epochOf(1)).wantShutDown(true);
    BrokerHeartbeatResponse first = fixture.run(new Command.BrokerHeartbeat(goodbye));
    assertThat(first.shouldShutDown()).isFalse();
    assertThat(partition().leader()).isEqualTo(2);
    assertThat(fixture.controller.image().brokers().get(1).isFenced()).isFalse();
    assertThat(fixture.run(new Command.BrokerHeartbeat(goodbye)).shouldShutDown()).isTrue();
    assertThat(fixture.controller.image().brokers().get(1).isFenced()).isTrue();
  }

  /** By the epoch consumers notice that the end of a log may have been lost (KIP-320). */
  @Test
  void whatOnlyOneBrokerHasGetsANewEpochAfterItsCrash() {
    CreatableReplicaAssignment alone =
        new CreatableReplicaAssignment().partitionIndex(0).brokerIds(List.of(2));
    fixture.create(
        new CreatableTopic()
            .name("t")
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(List.of(alone)));
    int epoch = partition().leaderEpoch();

    restart(2, epochOf(2));
    assertThat(partition().leader()).isEqualTo(2);
    assertThat(partition().leaderEpoch()).isEqualTo(epoch + 1);

    unfence(2);
    fixture.run(new Command.BrokerHeartbeat(heartbeat(2, epochOf(2)).wantShutDown(true)));
    Command.RegisterBroker afterCleanShutdown = registration(2);
    afterCleanShutdown.request().previousBrokerEpoch(epochOf(2));
    fixture.run(afterCleanShutdown);
    assertThat(partition().leaderEpoch()).isEqualTo(epoch + 1);

    unfence(2);
    fixture.run(new Command.BrokerHeartbeat(heartbeat(2, epochOf(2)).wantShutDown(true)));
    restart(2, -1);
    assertThat(partition().leaderEpoch())
        .as("a clean shutdown that the disk does not prove, as with an older copy")
        .isEqualTo(epoch + 2);
  }

  @Test
  void aBrokerIsPutIntoServiceOnceItHasSeenItsRegistration() {
    restart(1, epochOf(1));
    BrokerHeartbeatResponse early =
        fixture.run(
            new Command.BrokerHeartbeat(
                heartbeat(1, epochOf(1)).currentMetadataOffset(epochOf(1) - 1)));
    assertThat(early.isCaughtUp()).isFalse();
    assertThat(early.isFenced()).isTrue();
    unfence(1);
    assertThat(fixture.controller.image().brokers().get(1).isInService()).isTrue();
  }
}
