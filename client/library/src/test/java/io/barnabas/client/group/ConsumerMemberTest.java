package io.barnabas.client.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.SimulatedBroker;
import io.barnabas.environment.Defects;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ConsumerMemberTest {
  private static final Uuid TOPIC_ID = SimulatedBroker.idOf("t");
  private static final int INTERVAL_MS = 5_000;

  private final Queue<ConsumerGroupHeartbeatResponse> answers = new ArrayDeque<>();
  private final List<ConsumerGroupHeartbeatRequest> sent = new ArrayList<>();
  private final SimulatedBroker broker = new SimulatedBroker(this::answer).knowing("t");
  private boolean isAsleep;
  private final RecordingReader reader =
      new RecordingReader(() -> isAsleep ? 0 : broker.shard().clock().monotonicNs());
  private int epoch;

  private Optional<Message> answer(Message request) {
    return Optional.of(
        switch (request) {
          case FindCoordinatorRequest _ ->
              new FindCoordinatorResponse().nodeId(1).host("127.0.0.1").port(9092);
          case ConsumerGroupHeartbeatRequest heartbeat -> {
            sent.add(heartbeat);
            yield answers.isEmpty() ? success(null) : answers.remove();
          }
          default -> throw new AssertionError(request);
        });
  }

  private ConsumerGroupHeartbeatResponse success(
      ConsumerGroupHeartbeatResponse.@Nullable Assignment assignment) {
    return new ConsumerGroupHeartbeatResponse()
        .memberId("m")
        .memberEpoch(epoch)
        .heartbeatIntervalMs(INTERVAL_MS)
        .assignment(assignment);
  }

  private void assign(Integer... partitions) {
    epoch++;
    answers.add(
        success(
            new ConsumerGroupHeartbeatResponse.Assignment()
                .topicPartitions(
                    partitions.length == 0
                        ? List.of()
                        : List.of(
                            new ConsumerGroupHeartbeatResponse.TopicPartitions()
                                .topicId(TOPIC_ID)
                                .partitions(List.of(partitions))))));
  }

  private void refuse(ErrorCode error) {
    answers.add(new ConsumerGroupHeartbeatResponse().errorCode(error.code()));
  }

  private GroupMember member(Subscription subscription, Map<String, String> more) {
    Map<String, String> properties = new HashMap<>(more);
    properties.put("group.id", "g");
    properties.put("group.protocol", "consumer");
    GroupMember member =
        GroupMembers.create(
            broker.shard(),
            broker.brokers(),
            broker.retries(),
            GroupConfig.from(new ClientProperties(properties)),
            subscription,
            false,
            reader);
    broker.run(member::join, 1_000);
    return member;
  }

  private GroupMember joined(Map<String, String> more) {
    assign(0, 1);
    GroupMember member = member(new Subscription.Topics(Set.of("t")), more);
    assertThat(reader.takeEvents()).containsExactly("take [t-0, t-1]");
    return member;
  }

  @Test
  void heartbeats_continue_after_an_unexpected_exception() {
    assign(0);
    member(new Subscription.Topics(Set.of("t")), Map.of());
    sent.clear();
    RuntimeException defect = reader.plantDefect();
    broker.pass(10 * INTERVAL_MS);
    assertThat(Defects.drain()).containsExactly(defect);
    assertThat(sent).hasSize(10);
  }

  @Test
  void the_first_heartbeat_tells_all_and_what_it_brings_is_taken_and_confirmed() {
    GroupMember member = joined(Map.of("group.remote.assignor", "range", "client.rack", "r"));
    ConsumerGroupHeartbeatRequest first = sent.getFirst();
    assertThat(first.memberEpoch()).isZero();
    assertThat(first.subscribedTopicNames()).containsExactly("t");
    assertThat(first.serverAssignor()).isEqualTo("range");
    assertThat(first.rackId()).isEqualTo("r");
    assertThat(first.rebalanceTimeoutMs()).isEqualTo(300_000);
    assertThat(first.topicPartitions()).isEmpty();
    assertThat(sent).hasSize(2);
    ConsumerGroupHeartbeatRequest second = sent.getLast();
    assertThat(second.memberEpoch()).isEqualTo(1);
    assertThat(second.subscribedTopicNames()).isNull();
    assertThat(second.topicPartitions())
        .containsExactly(
            new ConsumerGroupHeartbeatRequest.TopicPartitions()
                .topicId(TOPIC_ID)
                .partitions(List.of(0, 1)));
    assertThat(member.committer()).isEqualTo(new Committer(first.memberId(), 1, null));
  }

  @Test
  void an_expression_is_left_to_the_broker() {
    member(new Subscription.Matching("t.*"), Map.of());
    assertThat(sent.getFirst().subscribedTopicRegex()).isEqualTo("t.*");
  }

  @Test
  void heartbeats_come_at_the_brokers_pace_and_tell_only_what_is_new() {
    joined(Map.of());
    broker.pass(10 * INTERVAL_MS);
    assertThat(sent).hasSize(12);
    assertThat(sent.getLast().topicPartitions()).isNull();
  }

  @Test
  void what_is_to_go_is_given_up_and_the_group_told_when_that_is_done() {
    joined(Map.of());
    reader.beginLongWork();
    assign(1);
    broker.pass(10 * INTERVAL_MS);
    assertThat(reader.takeEvents()).containsExactly("give up [t-0]");
    assertThat(sent.getLast().topicPartitions()).isNull();
    broker.run(reader::endLongWork, 1_000);
    assertThat(sent.getLast().topicPartitions().getFirst().partitions()).containsExactly(1);
    assertThat(reader.owned()).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(
      value = ErrorCode.class,
      names = {"UNKNOWN_MEMBER_ID", "FENCED_MEMBER_EPOCH"})
  void a_fenced_member_loses_all_and_joins_again_when_it_has_let_go(ErrorCode error) {
    joined(Map.of());
    reader.beginLongWork();
    refuse(error);
    broker.pass(3 * INTERVAL_MS);
    assertThat(reader.takeEvents()).containsExactly("lose [t-0, t-1]");
    assertThat(sent).hasSize(3);
    assign(1);
    broker.run(reader::endLongWork, 1_000);
    assertThat(reader.takeEvents()).containsExactly("take [t-1]");
    assertThat(sent.get(3).memberEpoch()).isZero();
    assertThat(sent.get(3).subscribedTopicNames()).containsExactly("t");
  }

  @Test
  void after_a_failure_everything_is_told_again() {
    joined(Map.of());
    refuse(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    broker.pass(INTERVAL_MS + 1_000);
    ConsumerGroupHeartbeatRequest last = sent.getLast();
    assertThat(last.memberEpoch()).isEqualTo(1);
    assertThat(last.subscribedTopicNames()).containsExactly("t");
    assertThat(last.topicPartitions()).hasSize(1);
    assertThat(reader.takeEvents()).isEmpty();
  }

  @Test
  void a_refusal_is_told_to_the_reader() {
    refuse(ErrorCode.UNSUPPORTED_ASSIGNOR);
    member(new Subscription.Topics(Set.of("t")), Map.of());
    assertThat(reader.takeEvents())
        .containsExactly("refused: " + ErrorCode.UNSUPPORTED_ASSIGNOR.message());
  }

  @Test
  void a_member_that_reads_nothing_for_too_long_leaves_and_comes_back() {
    joined(Map.of());
    isAsleep = true;
    reader.beginLongWork();
    broker.pass(310_000);
    assertThat(sent.getLast().memberEpoch()).isEqualTo(-1);
    assertThat(reader.takeEvents()).containsExactly("lose [t-0, t-1]");
    isAsleep = false;
    assign(0);
    broker.run(reader::endLongWork, 1_000);
    assertThat(reader.takeEvents()).containsExactly("take [t-0]");
  }

  @Test
  void a_static_member_leaves_for_a_while() {
    GroupMember member = joined(Map.of("group.instance.id", "i"));
    broker.run(member::leave, 100);
    assertThat(sent.getFirst().instanceId()).isEqualTo("i");
    assertThat(sent.getLast().memberEpoch()).isEqualTo(-2);
    assertThat(sent.getLast().instanceId()).isEqualTo("i");
  }
}
