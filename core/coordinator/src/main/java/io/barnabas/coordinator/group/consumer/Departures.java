package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.member.Sessions;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.protocol.coordinator.GroupMetadataValue;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.JoinGroupResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Members go: on their own, for a while, or because they must. */
record Departures(
    Supplier<TopicCatalog> catalog,
    Sessions sessions,
    DelayedAssignments assignments,
    Conversions conversions) {
  /** A heartbeat that says goodbye. */
  Decision<ConsumerGroupHeartbeatResponse> leave(
      ConsumerGroup group, ConsumerGroupHeartbeatRequest request) {
    ConsumerMember member = MemberAdmission.known(group, request.memberId(), request.instanceId());
    ConsumerGroupHeartbeatResponse response =
        new ConsumerGroupHeartbeatResponse()
            .memberId(request.memberId())
            .memberEpoch(request.memberEpoch());
    if (request.instanceId() != null && request.memberEpoch() == CurrentAssignment.STATIC_LEFT) {
      GroupChange change = new GroupChange(group);
      change.putCurrent(member.with(member.current().awaitingReturn()));
      sessions.revoked(group.groupId(), member.memberId());
      return Decision.of(change.records(), response);
    }
    return take(group, List.of(member), response);
  }

  /** A member must go. */
  Decision<Void> putOut(ConsumerGroup group, ConsumerMember member) {
    Decision<Boolean> taken = take(group, List.of(member), true);
    return Decision.unasked(taken.records()).withOutcome(taken.outcome());
  }

  /** Takes members out; when those who stay all speak the classic protocol, the group may too. */
  <T> Decision<T> take(ConsumerGroup group, Collection<ConsumerMember> members, T response) {
    List<CoordinatorRecord> conversion = toClassic(group, members);
    if (conversion != null) {
      return Decision.of(conversion, response).withOutcome(becomingClassic(group, false));
    }
    GroupChange change = new GroupChange(group);
    remove(change, members);
    return Decision.of(change.records(), response);
  }

  private @Nullable List<CoordinatorRecord> toClassic(
      ConsumerGroup group, Collection<ConsumerMember> leaving) {
    if (group.members().size() == leaving.size()
        || !group.members().stream()
            .allMatch(m -> m.usesClassicProtocol() || leaving.contains(m))) {
      return null;
    }
    return conversions.toClassic(
        group, group.members().stream().filter(member -> !leaving.contains(member)).toList());
  }

  /**
   * A static member that speaks the classic protocol takes the place of the last one that does not:
   * the group becomes a classic one, and goes on with what has been assigned.
   *
   * @return null when the group must stay what it is
   */
  @Nullable Decision<JoinGroupResponse> replaceLast(
      ConsumerGroup group, ConsumerMember last, ConsumerMember successor) {
    List<ConsumerMember> members = new ArrayList<>(group.members());
    members.remove(last);
    members.add(successor);
    List<CoordinatorRecord> conversion = conversions.toClassic(group, members);
    if (conversion == null
        || !(conversion.getLast().value() instanceof GroupMetadataValue classic)) {
      return null;
    }
    boolean isAssigned =
        group.targetEpoch().epoch() == group.epoch().epoch()
            && group.members().stream()
                .allMatch(it -> it.current().held().equals(group.target(it.memberId())))
            && last.metadata().subscription().pattern() == null
            && last.metadata()
                .subscription()
                .topicNames()
                .equals(successor.metadata().subscription().topicNames());
    JoinGroupResponse joined =
        new JoinGroupResponse()
            .memberId(successor.memberId())
            .generationId(classic.generation())
            .protocolType(classic.protocolType())
            .protocolName(classic.protocol());
    return Decision.of(conversion, joined).withOutcome(becomingClassic(group, isAssigned));
  }

  private Decision.Outcome becomingClassic(ConsumerGroup group, boolean isAssigned) {
    List<String> memberIds = group.members().stream().map(ConsumerMember::memberId).toList();
    return Decision.Outcome.of(
        () -> {
          memberIds.forEach(memberId -> sessions.end(group.groupId(), memberId));
          conversions.becameClassic(group.groupId(), isAssigned);
        },
        _ -> {});
  }

  /** Takes members out; the rest is to be assigned anew. */
  void remove(GroupChange change, Collection<ConsumerMember> members) {
    members.forEach(change::remove);
    forgetPatterns(change);
    change.advance(true, catalog.get());
    if (change.memberCount() == 0) {
      // Whoever joins next need not wait for the assignment interval.
      change.putTargetEpoch(0);
    }
    String groupId = change.group().groupId();
    members.forEach(member -> sessions.end(groupId, member.memberId()));
    assignments.assignLater(change);
  }

  /** Nobody subscribes to them any more. */
  private static void forgetPatterns(GroupChange change) {
    SortedSet<String> unused = new TreeSet<>(change.resolvedPatterns().keySet());
    unused.removeAll(change.subscribedPatterns());
    unused.forEach(change::removePattern);
  }
}
