package io.barnabas.coordinator.group.share;

import static io.barnabas.coordinator.group.script.ProtocolStage.CLIENT;
import static io.barnabas.coordinator.group.script.ProtocolStage.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.coordinator.group.HeartbeatSender;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.assignor.GroupAssignment;
import io.barnabas.coordinator.group.assignor.MemberSpec;
import io.barnabas.coordinator.group.member.MemberSettings;
import io.barnabas.coordinator.group.script.ProtocolStage;
import io.barnabas.coordinator.runtime.InMemoryRuntime;
import io.barnabas.coordinator.share.state.ShareStateSummary;
import io.barnabas.environment.Defects;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.JoinGroupRequest;
import io.barnabas.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Sessions last 45 s, assignments are 1 s apart, and a group may have three members. */
final class ShareGroupsTest {
  private final FakeShareStates states = new FakeShareStates();
  private final ProtocolStage<ShareGroups> world =
      new ProtocolStage<>(
          ShareGroups.class,
          host ->
              new ShareGroups(
                  host, _ -> new MemberSettings(45_000, 5_000, 1_000, 3), states, 30_000));
  private final InMemoryRuntime<GroupCoordinator> runtime = world.stage.runtime();
  private final Uuid jobs = world.topics.create("jobs", 2).id();

  private CompletableFuture<ShareGroupHeartbeatResponse> join(String memberId) {
    return send(
        new ShareGroupHeartbeatRequest().memberId(memberId).subscribedTopicNames(List.of("jobs")));
  }

  private CompletableFuture<ShareGroupHeartbeatResponse> heartbeat(String memberId, int epoch) {
    return send(new ShareGroupHeartbeatRequest().memberId(memberId).memberEpoch(epoch));
  }

  private CompletableFuture<ShareGroupHeartbeatResponse> send(ShareGroupHeartbeatRequest request) {
    return world.ask(it -> it.heartbeat(request.groupId("g"), new HeartbeatSender(CLIENT, true)));
  }

  private static List<Integer> partitions(CompletableFuture<ShareGroupHeartbeatResponse> response) {
    return Objects.requireNonNull(response.resultNow().assignment()).topicPartitions().stream()
        .flatMap(it -> it.partitions().stream())
        .toList();
  }

  private CompletableFuture<List<Short>> alter(long startOffset) {
    var topic =
        new AlterShareGroupOffsetsRequestTopic()
            .topicName("jobs")
            .partitions(
                Stream.of(0, 1)
                    .map(
                        it ->
                            new AlterShareGroupOffsetsRequestPartition()
                                .partitionIndex(it)
                                .startOffset(startOffset))
                    .toList());
    return world
        .ask(it -> it.offsets().alter("g", List.of(topic)))
        .thenApply(all -> all.getFirst().partitions().stream().map(it -> it.errorCode()).toList());
  }

  private CompletableFuture<Boolean> deleteGroup() {
    return world
        .ask(it -> it.offsets().deleteAll("g"))
        .thenCompose(_ -> world.askCoordinator(it -> it.administration().delete("g")));
  }

  @Test
  void theResponseToAJoinHasThePartitionsAsSoonAsTheirStateIsThere() {
    states.gate = new CompletableFuture<>();
    var joined = join("a");
    assertThat(joined).isNotDone();
    states.gate.complete(null);
    assertThat(partitions(joined)).containsExactly(0, 1);
    assertThat(states.starts()).containsExactly(-1L, -1L);
  }

  @Test
  void aLaterMemberNeedNotWaitForTheAssignmentInterval() {
    int epoch = join("a").resultNow().memberEpoch();
    assertThat(partitions(join("b"))).containsExactly(1);
    assertThat(heartbeat("a", epoch).resultNow().assignment()).isNull();
    world.stage.pass(1_000);
    assertThat(partitions(heartbeat("a", epoch))).containsExactly(0);
  }

  @Test
  void noStateIsWrittenBeforeTheGroupHasNotedIt() {
    runtime.holdWrites();
    var joined = join("a");
    runtime.failWrites(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    assertThat(errorOf(joined)).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    assertThat(states.states).isEmpty();
    assertThat(partitions(join("a"))).containsExactly(0, 1);
  }

  @Test
  void aTopicThatFailedInPartIsInitializedAgainAsAWhole() {
    states.fails = key -> key.partition() == 1;
    var joined = join("a");
    // The first two attempts are followed by pauses of 0.5 s and 1 s.
    world.stage.pass(2_000);
    assertThat(partitions(joined)).isEmpty();
    states.fails = _ -> false;
    int epoch = heartbeat("a", joined.resultNow().memberEpoch()).resultNow().memberEpoch();
    assertThat(partitions(heartbeat("a", epoch))).containsExactly(0, 1);
    assertThat(states.starts()).containsExactly(-1L, -1L);
  }

  @Test
  void anExceptionInAnAttemptDoesNotEndTheRetries() {
    RuntimeException planted = new IllegalStateException("planted");
    states.gate = CompletableFuture.failedFuture(planted);
    var joined = join("a");
    world.stage.pass(2_000);
    assertThat(Defects.drain()).containsExactly(planted);
    states.gate = CompletableFuture.completedFuture(null);
    int epoch = heartbeat("a", joined.resultNow().memberEpoch()).resultNow().memberEpoch();
    assertThat(partitions(heartbeat("a", epoch))).containsExactly(0, 1);
  }

  @Test
  void aFormerCoordinatorCannotResetWhatItsSuccessorHasInitialized() {
    CompletableFuture<Void> late = new CompletableFuture<>();
    states.gate = late;
    var joined = join("a");
    runtime.reload();
    assertThat(errorOf(joined)).isEqualTo(ErrorCode.NOT_COORDINATOR);
    states.gate = CompletableFuture.completedFuture(null);
    assertThat(partitions(join("a"))).containsExactly(0, 1);
    states.states.replaceAll((_, it) -> new ShareStateSummary(it.stateEpoch(), 0, 7, 0));
    late.complete(null);
    assertThat(states.starts()).containsExactly(7L, 7L);
  }

  @Test
  void aNewPartitionIsConsumedFromItsStart() {
    int epoch = join("a").resultNow().memberEpoch();
    world.topics.grow("jobs", 3);
    epoch = heartbeat("a", epoch).resultNow().memberEpoch();
    assertThat(partitions(heartbeat("a", epoch))).containsExactly(0, 1, 2);
    assertThat(states.starts()).containsExactly(-1L, -1L, 0L);
  }

  @Test
  void aLostResponseIsRepeatedAndOtherEpochsAreFenced() {
    int epoch = join("a").resultNow().memberEpoch();
    world.stage.pass(1_000);
    assertThat(partitions(join("b"))).containsExactly(1);
    assertThat(partitions(heartbeat("a", epoch))).containsExactly(0);
    assertThat(partitions(heartbeat("a", epoch))).containsExactly(0);
    assertThat(errorOf(heartbeat("a", epoch - 1))).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
    assertThat(errorOf(heartbeat("a", 99))).isEqualTo(ErrorCode.FENCED_MEMBER_EPOCH);
    assertThat(errorOf(join("c"))).isEqualTo(ErrorCode.NONE);
    assertThat(errorOf(join("d"))).isEqualTo(ErrorCode.GROUP_MAX_SIZE_REACHED);
  }

  @Test
  void aSilentMembersPartitionsGoToTheOthersAlsoAfterAFailover() {
    assertThat(partitions(join("a"))).hasSize(2);
    world.stage.pass(1_000);
    int epoch = join("b").resultNow().memberEpoch();
    var before = world.protocol().describe("g");
    runtime.reload();
    assertThat(world.protocol().describe("g")).isEqualTo(before);
    world.stage.pass(30_000);
    assertThat(errorOf(heartbeat("b", epoch))).isEqualTo(ErrorCode.NONE);
    world.stage.pass(30_000);
    assertThat(partitions(heartbeat("b", epoch))).containsExactly(0, 1);
  }

  @Test
  void anEmptyGroupNeitherExpiresNorGivesWay() {
    assertThat(alter(5).resultNow()).containsOnly((short) 0);
    world.stage.pass(600_000);
    var consumer =
        new ConsumerGroupHeartbeatRequest()
            .groupId("g")
            .memberId("m")
            .rebalanceTimeoutMs(1)
            .subscribedTopicNames(List.of())
            .topicPartitions(List.of());
    assertThat(
            errorOf(
                world.askCoordinator(
                    it -> it.consumer().heartbeat(consumer, new HeartbeatSender(CLIENT, true)))))
        .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
    var classic =
        new JoinGroupRequest()
            .groupId("g")
            .sessionTimeoutMs(10_000)
            .protocolType("consumer")
            .protocols(List.of(new JoinGroupRequestProtocol().name("range")));
    assertThat(world.askCoordinator(it -> it.joinGroup(CLIENT, classic)).resultNow().errorCode())
        .isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL.code());
    assertThat(partitions(join("a"))).containsExactly(0, 1);
    assertThat(states.starts()).containsExactly(5L, 5L);
  }

  @Test
  void offsetsAreAlteredOnlyWhileTheGroupIsEmptyAndOneRequestAtATime() {
    assertThat(partitions(join("a"))).hasSize(2);
    assertThat(errorOf(alter(1))).isEqualTo(ErrorCode.NON_EMPTY_GROUP);
    assertThat(errorOf(deleteGroup())).isEqualTo(ErrorCode.NON_EMPTY_GROUP);
    assertThat(errorOf(heartbeat("a", -1))).isEqualTo(ErrorCode.NONE);
    states.gate = new CompletableFuture<>();
    var both = List.of(alter(2), alter(3));
    states.gate.complete(null);
    assertThat(both).allSatisfy(it -> assertThat(it.resultNow()).containsOnly((short) 0));
    assertThat(states.starts()).containsExactly(3L, 3L);
    states.fails = key -> key.partition() == 1;
    assertThat(alter(4).resultNow())
        .containsExactly((short) 0, ErrorCode.COORDINATOR_NOT_AVAILABLE.code());
  }

  @Test
  void aGroupStaysUntilAllItsStateIsDeleted() {
    assertThat(alter(5).resultNow()).containsOnly((short) 0);
    states.fails = key -> key.partition() == 1;
    assertThat(errorOf(deleteGroup())).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    runtime.reload();
    states.fails = _ -> false;
    assertThat(deleteGroup().resultNow()).isTrue();
    assertThat(states.states).isEmpty();
    Map<Message, Boolean> isLive = new HashMap<>();
    runtime.committedRecords().forEach(it -> isLive.put(it.key(), it.value() != null));
    assertThat(isLive).doesNotContainValue(true);
  }

  @Test
  void deletedOffsetsAndDeletedTopicsAreForgotten() {
    assertThat(alter(5).resultNow()).containsOnly((short) 0);
    assertThat(world.ask(it -> it.offsets().delete("g", List.of("jobs", "other"))).resultNow())
        .map(it -> ErrorCode.forCode(it.errorCode()))
        .containsExactly(ErrorCode.NONE, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    assertThat(states.states).isEmpty();
    int epoch = join("a").resultNow().memberEpoch();
    world.topics.delete("jobs");
    runtime.machine().onTopicDeleted("jobs", jobs);
    world.stage.pass(1_000);
    assertThat(world.protocol().offsets().initialized("g").isEmpty()).isTrue();
    assertThat(partitions(heartbeat("a", epoch))).isEmpty();
  }

  @Test
  void everyPartitionHasAMemberEveryMemberAPartitionAndNothingMovesWithoutAReason() {
    for (int partitions = 1; partitions <= 12; partitions++) {
      int count = partitions;
      Assignment all =
          Assignment.from(List.of(jobs), id -> id, _ -> IntStream.range(0, count).boxed().toList());
      GroupAssignment last = new GroupAssignment(Map.of());
      for (int members : List.of(1, 2, 3, 7, 8, 30, 29, 5, 1)) {
        last = assign(members, all, last);
        List<Assignment> targets = List.copyOf(last.members().values());
        assertThat(targets.stream().reduce(Assignment.EMPTY, Assignment::and)).isEqualTo(all);
        var sizes = targets.stream().mapToInt(Assignment::size).summaryStatistics();
        assertThat(sizes.getCount()).isEqualTo(members);
        assertThat(sizes.getMin()).isPositive().isGreaterThanOrEqualTo(sizes.getMax() - 1);
        GroupAssignment again = assign(members, all, last);
        last.members()
            .forEach(
                (id, had) ->
                    assertThat(again.of(id).partitions(jobs)).containsAll(had.partitions(jobs)));
      }
    }
  }

  private GroupAssignment assign(int members, Assignment all, GroupAssignment last) {
    SortedMap<String, MemberSpec> specs = new TreeMap<>();
    IntStream.range(0, members)
        .forEach(
            it ->
                specs.put(
                    "m" + it,
                    new MemberSpec(null, null, new TreeSet<>(Set.of(jobs)), last.of("m" + it))));
    return SimpleAssignor.assign(specs, all);
  }
}
