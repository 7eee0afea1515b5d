package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.GroupProtocol;
import io.barnabas.coordinator.group.GroupType;
import io.barnabas.coordinator.group.consumer.CurrentAssignment;
import io.barnabas.coordinator.group.member.Sessions;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles members that leave, permanently or temporarily, or whose session or rebalance timeout
 * expires.
 */
final class StreamsSessions {
  private static final Logger log = LoggerFactory.getLogger(StreamsSessions.class);

  private final GroupProtocol.Host host;
  private final Function<String, StreamsSettings> settings;
  private final StreamsAssignments assignments;
  private final Sessions sessions;

  StreamsSessions(
      GroupProtocol.Host host,
      Function<String, StreamsSettings> settings,
      StreamsAssignments assignments) {
    this.host = host;
    this.settings = settings;
    this.assignments = assignments;
    this.sessions = new Sessions(host.context(), this::expire);
  }

  void heardOf(String groupId, String memberId) {
    sessions.heardOf(groupId, memberId, settings.apply(groupId).members().sessionTimeoutMs());
  }

  /** Starts or cancels the rebalance timeout after a member's assignment has changed. */
  void moved(String groupId, StreamsMember member) {
    if (member.current().pendingRevocation().isEmpty()) {
      sessions.revoked(groupId, member.memberId());
    } else {
      sessions.awaitRevocation(groupId, member.memberId(), member.metadata().rebalanceTimeoutMs());
    }
  }

  Decision<StreamsHeartbeat> leave(StreamsGroup group, StreamsGroupHeartbeatRequest request) {
    StreamsMember member = StreamsAdmission.known(group, request);
    if (request.shutdownApplication()) {
      group.soft().requestShutdown(member.memberId());
    }
    StreamsChange change = new StreamsChange(group);
    if (request.memberEpoch() == CurrentAssignment.STATIC_LEFT) {
      change.putCurrent(member.with(member.current().awaitingReturn()));
      sessions.revoked(group.groupId(), member.memberId());
    } else {
      remove(change, member);
    }
    var response =
        new StreamsGroupHeartbeatResponse()
            .memberId(member.memberId())
            .memberEpoch(request.memberEpoch())
            .status(List.of());
    return guarded(change, new StreamsHeartbeat(response, List.of()));
  }

  private Decision<Void> expire(String groupId, String memberId, String why) {
    if (!(host.groups().find(groupId) instanceof StreamsGroup group)
        || group.member(memberId) == null) {
      return Decision.unasked(List.of());
    }
    log.info("Removing member {} from streams group {}: {}", memberId, groupId, why);
    StreamsChange change = new StreamsChange(group);
    remove(change, group.requireMember(memberId));
    return Decision.unasked(change.records()).withOutcome(outcome(change));
  }

  private void remove(StreamsChange change, StreamsMember member) {
    StreamsGroup group = change.group();
    StreamsEpoch last = group.epoch();
    change.remove(member);
    change.advance(
        last.group().metadataHash(), last.validatedTopologyEpoch(), last.assignmentConfigs());
    if (group.members().size() == 1) {
      change.putTargetEpoch(0);
    } else {
      assignments.assignLater(group);
    }
    if (member.metadata().endpoint() != null) {
      group.soft().advanceEndpointEpoch(1);
    }
    sessions.end(group.groupId(), member.memberId());
  }

  <T> Decision<T> guarded(StreamsChange change, T response) {
    Decision<T> decision = Decision.of(change.records(), response);
    return change.records().isEmpty() ? decision : decision.withOutcome(outcome(change));
  }

  /** If the write fails, restarts the timers to match the rolled-back group. */
  private Decision.Outcome outcome(StreamsChange change) {
    boolean rebalances = change.advances();
    return Decision.Outcome.of(
        () -> {
          if (rebalances) {
            host.metrics().onRebalanced(GroupType.STREAMS);
          }
        },
        _ -> watch(change.group()));
  }

  /** Starts the timers of all members, after a load or a failed write. */
  void watch(StreamsGroup group) {
    // Jump to a random endpoint epoch, so that an epoch from the previous coordinator does not look
    // current.
    group.soft().advanceEndpointEpoch(1 + host.context().randomness().nextInt(1 << 30));
    group.soft().keepOffsetsOf(group.members().keySet());
    for (StreamsMember member : group.members().values()) {
      heardOf(group.groupId(), member.memberId());
      moved(group.groupId(), member);
    }
  }

  void onUnloaded() {
    sessions.endAll();
  }
}
