package io.barnabas.client.group;

import io.barnabas.client.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.message.HeartbeatRequest;
import io.barnabas.protocol.message.HeartbeatResponse;
import io.barnabas.protocol.message.JoinGroupRequest;
import io.barnabas.protocol.message.JoinGroupResponse;
import io.barnabas.protocol.message.LeaveGroupRequest;
import io.barnabas.protocol.message.LeaveGroupResponse;
import io.barnabas.protocol.message.SyncGroupRequest;
import io.barnabas.protocol.message.SyncGroupResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/**
 * A classic group with one real member, which leads it unless an assignment is given; fails as it
 * is told.
 */
final class ScriptedGroup {
  static final String MEMBER_ID = "member-1";

  private final List<Message> received = new ArrayList<>();
  private final Queue<ErrorCode> joinErrors = new ArrayDeque<>();
  private final Queue<ErrorCode> syncErrors = new ArrayDeque<>();
  private final Queue<ErrorCode> heartbeatErrors = new ArrayDeque<>();
  private final Queue<List<TopicPartition>> assignments = new ArrayDeque<>();
  private int generation;

  Optional<Message> answer(Message request) {
    received.add(request);
    return Optional.of(
        switch (request) {
          case FindCoordinatorRequest _ ->
              new FindCoordinatorResponse().nodeId(1).host("127.0.0.1").port(9092);
          case JoinGroupRequest join -> join(join);
          case SyncGroupRequest sync -> sync(sync);
          case HeartbeatRequest _ ->
              new HeartbeatResponse().errorCode(next(heartbeatErrors).code());
          case LeaveGroupRequest _ -> new LeaveGroupResponse();
          default -> throw new AssertionError(request);
        });
  }

  /** The requests of one kind, in the order they came. */
  <T> List<T> received(Class<T> type) {
    return received.stream().filter(type::isInstance).map(type::cast).toList();
  }

  ScriptedGroup failJoin(ErrorCode... errors) {
    joinErrors.addAll(List.of(errors));
    return this;
  }

  ScriptedGroup failSync(ErrorCode... errors) {
    syncErrors.addAll(List.of(errors));
    return this;
  }

  ScriptedGroup failHeartbeat(ErrorCode... errors) {
    heartbeatErrors.addAll(List.of(errors));
    return this;
  }

  /** Another member leads, and assigns that in the next generation. */
  ScriptedGroup assign(TopicPartition... partitions) {
    assignments.add(List.of(partitions));
    return this;
  }

  private static ErrorCode next(Queue<ErrorCode> errors) {
    return errors.isEmpty() ? ErrorCode.NONE : errors.remove();
  }

  private Message join(JoinGroupRequest request) {
    ErrorCode error = next(joinErrors);
    if (error == ErrorCode.NONE && request.memberId().isEmpty()) {
      error = ErrorCode.MEMBER_ID_REQUIRED;
    }
    JoinGroupRequest.JoinGroupRequestProtocol protocol = request.protocols().getFirst();
    return new JoinGroupResponse()
        .errorCode(error.code())
        .generationId(error == ErrorCode.NONE ? ++generation : -1)
        .protocolType("consumer")
        .protocolName(protocol.name())
        .memberId(MEMBER_ID)
        .leader(assignments.isEmpty() ? MEMBER_ID : "another")
        .members(
            List.of(
                new JoinGroupResponse.JoinGroupResponseMember()
                    .memberId(MEMBER_ID)
                    .metadata(protocol.metadata())));
  }

  private Message sync(SyncGroupRequest request) {
    ErrorCode error = next(syncErrors);
    SyncGroupResponse response = new SyncGroupResponse().errorCode(error.code());
    if (error == ErrorCode.NONE) {
      response.assignment(
          assignments.isEmpty()
              ? request.assignments().getFirst().assignment()
              : ClientAssignment.write(assignments.remove()));
    }
    return response;
  }
}
