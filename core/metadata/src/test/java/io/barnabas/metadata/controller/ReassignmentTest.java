package io.barnabas.metadata.controller;

import static io.barnabas.metadata.controller.ControllerFixture.heartbeat;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.barnabas.protocol.message.AlterPartitionRequest;
import io.barnabas.protocol.message.AlterPartitionRequest.BrokerState;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.ListPartitionReassignmentsRequest;
import io.barnabas.protocol.message.ListPartitionReassignmentsRequest.ListPartitionReassignmentsTopics;
import io.barnabas.protocol.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.barnabas.protocol.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A partition of the brokers 1, 2 and 3 that is given to others. */
class ReassignmentTest {
  private final ControllerFixture fixture = new ControllerFixture();

  @BeforeEach
  void create() {
    fixture.registerBrokers(1, 2, 3, 4, 5);
    CreatableTopic topic =
        new CreatableTopic()
            .name("t")
            .numPartitions(-1)
            .replicationFactor((short) -1)
            .assignments(List.of(new CreatableReplicaAssignment().brokerIds(List.of(1, 2, 3))));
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

  private ReassignablePartitionResponse submit(
      String name, int partition, boolean mayChangeFactor, @Nullable List<Integer> replicas) {
    AlterPartitionReassignmentsRequest request =
        new AlterPartitionReassignmentsRequest()
            .allowReplicationFactorChange(mayChangeFactor)
            .topics(
                List.of(
                    new ReassignableTopic()
                        .name(name)
                        .partitions(
                            List.of(
                                new ReassignablePartition()
                                    .partitionIndex(partition)
                                    .replicas(replicas)))));
    return fixture
        .run(new Command.AlterReassignments(request))
        .responses()
        .getFirst()
        .partitions()
        .getFirst();
  }

  private ErrorCode move(Integer... replicas) {
    return ErrorCode.forCode(submit("t", 0, true, List.of(replicas)).errorCode());
  }

  private ErrorCode cancel() {
    return ErrorCode.forCode(submit("t", 0, true, null).errorCode());
  }

  private List<OngoingPartitionReassignment> ongoing(
      @Nullable List<ListPartitionReassignmentsTopics> topics) {
    return fixture
        .run(new Command.ListReassignments(new ListPartitionReassignmentsRequest().topics(topics)))
        .topics()
        .stream()
        .map(OngoingTopicReassignment::partitions)
        .flatMap(List::stream)
        .toList();
  }

  /** The leader says who is in sync. */
  private ErrorCode inSync(int... brokers) {
    int leader = partition().leader();
    AlterPartitionRequest.PartitionData wish =
        new AlterPartitionRequest.PartitionData()
            .leaderEpoch(partition().leaderEpoch())
            .partitionEpoch(partition().partitionEpoch())
            .newIsrWithEpochs(
                IntStream.of(brokers)
                    .mapToObj(id -> new BrokerState().brokerId(id).brokerEpoch(epochOf(id)))
                    .toList());
    AlterPartitionRequest request =
        new AlterPartitionRequest()
            .brokerId(leader)
            .brokerEpoch(epochOf(leader))
            .topics(
                List.of(
                    new AlterPartitionRequest.TopicData()
                        .topicId(topic().id())
                        .partitions(List.of(wish))));
    return ErrorCode.forCode(
        fixture
            .run(new Command.AlterPartition(request))
            .topics()
            .getFirst()
            .partitions()
            .getFirst()
            .errorCode());
  }

  private void fence(int... brokers) {
    for (int id : brokers) {
      fixture.run(new Command.BrokerHeartbeat(heartbeat(id, epochOf(id)).wantFence(true)));
    }
  }

  @Test
  void aReplicaGoesWhenTheOneInItsPlaceIsInSync() {
    assertThat(move(4, 2, 3)).isEqualTo(ErrorCode.NONE);
    assertThat(partition().replicas()).containsExactly(4, 2, 3, 1);
    assertThat(partition().leader()).isEqualTo(1);
    assertThat(ongoing(null))
        .containsExactly(
            new OngoingPartitionReassignment()
                .replicas(List.of(4, 2, 3, 1))
                .addingReplicas(List.of(4))
                .removingReplicas(List.of(1)));
    int epoch = partition().leaderEpoch();
    assertThat(inSync(1, 2, 3, 4)).isEqualTo(ErrorCode.NEW_LEADER_ELECTED);
    assertThat(partition().replicas()).containsExactly(4, 2, 3);
    assertThat(partition().isr()).containsExactlyInAnyOrder(2, 3, 4);
    assertThat(partition().leader()).isEqualTo(4);
    assertThat(partition().leaderEpoch()).isEqualTo(epoch + 1);
    assertThat(partition().replicaSet().directories())
        .containsExactly(new Uuid(9, 4), new Uuid(9, 2), new Uuid(9, 3));
    assertThat(ongoing(null)).isEmpty();
  }

  @Test
  void fewerReplicasOrAnotherOrderNeedNoWaiting() {
    int epoch = partition().leaderEpoch();
    assertThat(move(2, 1)).isEqualTo(ErrorCode.NONE);
    assertThat(partition().replicas()).containsExactly(2, 1);
    assertThat(partition().leader()).isEqualTo(1);
    assertThat(partition().leaderEpoch()).as("one has gone").isEqualTo(epoch + 1);
    assertThat(move(1, 2)).isEqualTo(ErrorCode.NONE);
    assertThat(partition().leaderEpoch()).isEqualTo(epoch + 1);
    assertThat(move(1, 2, 4)).isEqualTo(ErrorCode.NONE);
    assertThat(inSync(1, 2, 4)).isEqualTo(ErrorCode.NONE);
    assertThat(partition().replicas()).containsExactly(1, 2, 4);
    assertThat(ongoing(null)).isEmpty();
  }

  @Test
  void aMoveThatIsCancelledLeavesThePartitionWhereItWas() {
    assertThat(cancel()).isEqualTo(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS);
    move(4, 5, 3);
    assertThat(inSync(1, 2, 3, 4)).isEqualTo(ErrorCode.NONE);
    assertThat(cancel()).isEqualTo(ErrorCode.NONE);
    assertThat(partition().replicas()).containsExactlyInAnyOrder(1, 2, 3);
    assertThat(partition().isr()).containsExactlyInAnyOrder(1, 2, 3);
    assertThat(ongoing(null)).isEmpty();
  }

  @Test
  void whatHasLostItsTargetIsPlannedAnewAndCanStillBeCancelled() {
    move(4, 2, 3);
    fence(4);
    assertThat(move(5, 2, 3)).isEqualTo(ErrorCode.NONE);
    assertThat(partition().replicas()).containsExactly(5, 2, 3, 1, 4);
    assertThat(partition().replicaSet().adding()).containsExactly(4, 5);
    assertThat(partition().replicaSet().removing()).containsExactly(1, 4);
    cancel();
    assertThat(partition().replicas()).containsExactlyInAnyOrder(1, 2, 3);
    move(5, 2, 3);
    inSync(1, 2, 3, 5);
    assertThat(partition().replicas()).containsExactly(5, 2, 3);
  }

  @Test
  void nobodyTurnsBackToReplicasThatMayLackSomething() {
    move(4);
    inSync(1, 2, 3);
    assertThat(partition().replicas()).containsExactly(4, 1, 2, 3);
    fence(2, 3);
    move(4, 5);
    inSync(1, 4);
    fence(1);
    assertThat(partition().leader()).isEqualTo(4);
    assertThat(cancel()).isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
    assertThat(partition().leader()).isEqualTo(4);
  }

  @Test
  void whatCantBeIsRefusedAsKafkaDoes() {
    assertThat(submit("u", 0, true, List.of(1)).errorMessage())
        .isEqualTo("Unable to find a topic named u.");
    assertThat(submit("t", 1, true, List.of(1)).errorMessage())
        .isEqualTo("Unable to find partition t:1.");
    assertThat(move()).isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
    assertThat(move(1, 9)).isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
    assertThat(move(1, 1)).isEqualTo(ErrorCode.INVALID_REPLICA_ASSIGNMENT);
    assertThat(submit("t", 0, false, List.of(1, 2)).errorCode())
        .isEqualTo(ErrorCode.INVALID_REPLICATION_FACTOR.code());
    assertThat(partition().replicas()).containsExactly(1, 2, 3);
  }

  @Test
  void onlyWhatWasAskedForIsListed() {
    move(4, 2, 3);
    ListPartitionReassignmentsTopics known =
        new ListPartitionReassignmentsTopics().name("t").partitionIndexes(List.of(0, 7));
    ListPartitionReassignmentsTopics unknown =
        new ListPartitionReassignmentsTopics().name("u").partitionIndexes(List.of(0));
    assertThat(ongoing(List.of(known, unknown))).hasSize(1);
    assertThat(ongoing(List.of(unknown))).isEmpty();
  }

  @Test
  void aPartitionThatIsAddedMeanwhileGetsNoReplicaForThoseThatLeave() {
    move(4, 5, 3);
    var wanted = new CreatePartitionsRequest.CreatePartitionsTopic().name("t").count(2);

    fixture.run(
        new Command.CreatePartitions(new CreatePartitionsRequest().topics(List.of(wanted))));

    assertThat(topic().partitions().getLast().replicas()).hasSize(3);
  }
}
