package io.barnabas.client.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.SimulatedBroker;
import io.barnabas.client.TopicPartition;
import io.barnabas.environment.Defects;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.HeartbeatRequest;
import io.barnabas.protocol.message.JoinGroupRequest;
import io.barnabas.protocol.message.LeaveGroupRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ClassicMemberTest {
  private static final TopicPartition FIRST = new TopicPartition("t", 0);
  private static final TopicPartition SECOND = new TopicPartition("t", 1);
  private static final int HEARTBEAT_MS = 3_000;

  private final ScriptedGroup group = new ScriptedGroup();
  private final SimulatedBroker broker = new SimulatedBroker(group::answer);
  private boolean isAsleep;
  private final RecordingReader reader =
      new RecordingReader(() -> isAsleep ? 0 : broker.shard().clock().monotonicNs());

  private GroupMember member(String assignors, Map<String, String> more) {
    Map<String, String> properties = new HashMap<>(more);
    properties.put("group.id", "g");
    properties.put("partition.assignment.strategy", assignors);
    GroupMember member =
        GroupMembers.create(
            broker.shard(),
            broker.brokers(),
            broker.retries(),
            GroupConfig.from(new ClientProperties(properties)),
            new Subscription.Topics(Set.of("t")),
            false,
            reader);
    broker.run(member::join, 1_000);
    return member;
  }

  private GroupMember joined(String assignors) {
    GroupMember member = member(assignors, Map.of());
    assertThat(reader.takeEvents()).containsExactly("take [t-0, t-1]");
    return member;
  }

  @Test
  void a_new_member_is_named_leads_and_takes_all() {
    GroupMember member = member("range", Map.of());
    assertThat(reader.takeEvents()).containsExactly("take [t-0, t-1]");
    assertThat(member.committer()).isEqualTo(new Committer(ScriptedGroup.MEMBER_ID, 1, null));
    assertThat(group.received(JoinGroupRequest.class))
        .extracting(JoinGroupRequest::memberId)
        .containsExactly("", ScriptedGroup.MEMBER_ID);
  }

  @Test
  void heartbeats_are_sent_when_they_are_due() {
    joined("range");
    broker.pass(10 * HEARTBEAT_MS);
    assertThat(group.received(HeartbeatRequest.class)).hasSize(10);
    assertThat(group.received(JoinGroupRequest.class)).hasSize(2);
    assertThat(reader.takeEvents()).isEmpty();
  }

  @Test
  void heartbeats_continue_after_an_unexpected_exception() {
    joined("range");
    RuntimeException defect = reader.plantDefect();
    broker.pass(10 * HEARTBEAT_MS);
    assertThat(Defects.drain()).containsExactly(defect);
    assertThat(group.received(HeartbeatRequest.class)).hasSize(10);
  }

  @Test
  void an_eager_member_gives_up_all_before_it_joins_again() {
    GroupMember member = joined("range");
    group.failHeartbeat(ErrorCode.REBALANCE_IN_PROGRESS).assign(SECOND);
    broker.pass(HEARTBEAT_MS);
    assertThat(reader.takeEvents()).containsExactly("give up [t-0, t-1]", "take [t-1]");
    assertThat(member.committer().generationOrEpoch()).isEqualTo(2);
  }

  @Test
  void while_a_message_is_dealt_with_the_member_stays_and_the_group_waits() {
    joined("range");
    reader.beginLongWork();
    group.failHeartbeat(ErrorCode.REBALANCE_IN_PROGRESS, ErrorCode.REBALANCE_IN_PROGRESS);
    broker.pass(100 * HEARTBEAT_MS);
    assertThat(reader.takeEvents()).containsExactly("give up [t-0, t-1]");
    assertThat(group.received(HeartbeatRequest.class)).hasSize(100);
    assertThat(group.received(JoinGroupRequest.class)).hasSize(2);
    broker.run(reader::endLongWork, 1_000);
    assertThat(reader.takeEvents()).containsExactly("take [t-0, t-1]");
    assertThat(group.received(JoinGroupRequest.class)).hasSize(3);
  }

  @Test
  void a_cooperative_member_gives_up_only_what_it_must_and_then_joins_again() {
    GroupMember member = joined("cooperative-sticky");
    group.failHeartbeat(ErrorCode.REBALANCE_IN_PROGRESS).assign(SECOND).assign(SECOND);
    broker.pass(HEARTBEAT_MS);
    assertThat(reader.takeEvents()).containsExactly("give up [t-0]");
    assertThat(reader.owned()).containsExactly(SECOND);
    assertThat(member.committer().generationOrEpoch()).isEqualTo(3);
  }

  @Test
  void a_cooperative_member_tells_what_it_has() {
    joined("cooperative-sticky");
    group.failHeartbeat(ErrorCode.REBALANCE_IN_PROGRESS);
    broker.pass(HEARTBEAT_MS);
    JoinGroupRequest last = group.received(JoinGroupRequest.class).getLast();
    assertThat(
            ClientSubscription.read("m", null, last.protocols().getFirst().metadata(), false)
                .owned())
        .containsExactly(FIRST, SECOND);
    assertThat(reader.takeEvents()).isEmpty();
  }

  @Test
  void a_sticky_member_tells_what_it_had_even_after_a_failed_attempt() {
    joined("sticky");
    group.failHeartbeat(ErrorCode.REBALANCE_IN_PROGRESS).failSync(ErrorCode.REBALANCE_IN_PROGRESS);
    broker.pass(HEARTBEAT_MS);
    JoinGroupRequest last = group.received(JoinGroupRequest.class).getLast();
    var told = ClientSubscription.read("m", null, last.protocols().getFirst().metadata(), true);
    assertThat(told.owned()).containsExactlyInAnyOrder(FIRST, SECOND);
    assertThat(told.generation()).isEqualTo(1);
  }

  @ParameterizedTest
  @EnumSource(
      value = ErrorCode.class,
      names = {"UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION"})
  void a_member_that_was_given_up_has_lost_all_and_joins_anew(ErrorCode error) {
    joined("range");
    group.failHeartbeat(error);
    broker.pass(HEARTBEAT_MS);
    assertThat(reader.takeEvents()).containsExactly("lose [t-0, t-1]", "take [t-0, t-1]");
  }

  @Test
  void what_passes_is_waited_for() {
    group
        .failJoin(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, ErrorCode.NOT_COORDINATOR)
        .failSync(ErrorCode.REBALANCE_IN_PROGRESS, ErrorCode.UNKNOWN_MEMBER_ID);
    joined("range");
  }

  @Test
  void a_refusal_is_told_to_the_reader() {
    group.failJoin(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    member("range", Map.of());
    assertThat(reader.takeEvents())
        .containsExactly("refused: " + ErrorCode.INCONSISTENT_GROUP_PROTOCOL.message());
  }

  @Test
  void a_static_member_that_was_replaced_stops_for_good() {
    member("range", Map.of("group.instance.id", "i"));
    assertThat(reader.takeEvents()).containsExactly("take [t-0, t-1]");
    group.failHeartbeat(ErrorCode.FENCED_INSTANCE_ID);
    broker.pass(10 * HEARTBEAT_MS);
    assertThat(reader.takeEvents())
        .containsExactly("lose [t-0, t-1]", "refused: " + ErrorCode.FENCED_INSTANCE_ID.message());
    assertThat(group.received(HeartbeatRequest.class)).hasSize(1);
  }

  @Test
  void a_member_that_reads_nothing_for_too_long_leaves_and_comes_back() {
    member("range", Map.of("max.poll.interval.ms", "60000"));
    assertThat(reader.takeEvents()).containsExactly("take [t-0, t-1]");
    isAsleep = true;
    reader.beginLongWork();
    broker.pass(70_000);
    assertThat(group.received(LeaveGroupRequest.class)).hasSize(1);
    assertThat(reader.takeEvents()).containsExactly("lose [t-0, t-1]");
    isAsleep = false;
    broker.run(reader::endLongWork, 1_000);
    assertThat(reader.takeEvents()).containsExactly("take [t-0, t-1]");
  }

  @Test
  void a_dynamic_member_says_that_it_leaves_and_a_static_one_does_not() {
    broker.run(joined("range")::leave, 100);
    assertThat(group.received(LeaveGroupRequest.class))
        .extracting(LeaveGroupRequest::memberId)
        .containsExactly(ScriptedGroup.MEMBER_ID);
    broker.run(member("range", Map.of("group.instance.id", "i"))::leave, 100);
    assertThat(group.received(LeaveGroupRequest.class)).hasSize(1);
  }

  @Test
  void the_leader_looks_for_new_partitions_now_and_then() {
    joined("range");
    broker.setPartitionCount(3);
    broker.pass(60_000);
    assertThat(reader.takeEvents()).isEmpty();
    broker.pass(300_000);
    assertThat(reader.takeEvents()).containsExactly("give up [t-0, t-1]", "take [t-0, t-1, t-2]");
  }

  @Test
  void a_member_that_votes_for_two_ways_is_eager_unless_both_are_cooperative() {
    joined("range,cooperative-sticky");
    assertThat(group.received(JoinGroupRequest.class).getLast().protocols())
        .extracting(JoinGroupRequest.JoinGroupRequestProtocol::name)
        .isEqualTo(List.of("range", "cooperative-sticky"));
    group.failHeartbeat(ErrorCode.REBALANCE_IN_PROGRESS);
    broker.pass(HEARTBEAT_MS);
    assertThat(reader.takeEvents()).containsExactly("give up [t-0, t-1]", "take [t-0, t-1]");
  }
}
