package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.group.GroupMetrics;
import io.barnabas.coordinator.group.GroupType;
import io.barnabas.coordinator.group.Groups;
import io.barnabas.coordinator.group.member.Sessions;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.protocol.coordinator.ConsumerGroupMetadataKey;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives {@link Sessions} the timeouts of consumer group members, and removes those who expire. */
record MemberSessions(
    Groups groups,
    ConsumerGroupSettings settings,
    Departures departures,
    Sessions sessions,
    GroupMetrics metrics) {
  private static final Logger log = LoggerFactory.getLogger(MemberSessions.class);

  /** The member has been heard of. */
  void heardOf(String groupId, ConsumerMember member) {
    sessions.heardOf(groupId, member.memberId(), sessionMs(groupId, member));
  }

  private int sessionMs(String groupId, ConsumerMember member) {
    ClassicMetadata classic = member.metadata().classic();
    return classic == null ? settings.sessionTimeoutMs(groupId) : classic.sessionTimeoutMs();
  }

  /** The member has another current assignment, and perhaps something to give up. */
  void moved(String groupId, ConsumerMember member) {
    String memberId = member.memberId();
    if (member.current().state() != MemberState.UNREVOKED_PARTITIONS) {
      sessions.revoked(groupId, memberId);
      return;
    }
    int epoch = member.epoch();
    sessions.awaitRevocation(
        groupId,
        memberId,
        member.metadata().rebalanceTimeoutMs(),
        () -> hasEpoch(groupId, memberId, epoch));
  }

  private boolean hasEpoch(String groupId, String memberId, int epoch) {
    ConsumerMember member = find(groupId, memberId);
    return member != null && member.epoch() == epoch;
  }

  private @Nullable ConsumerMember find(String groupId, String memberId) {
    return groups.find(groupId) instanceof ConsumerGroup group ? group.member(memberId) : null;
  }

  Decision<Void> expire(String groupId, String memberId, String why) {
    ConsumerMember member = find(groupId, memberId);
    if (member == null || !(groups.find(groupId) instanceof ConsumerGroup group)) {
      return Decision.unasked(List.of());
    }
    log.info("Removing member {} from group {}: {}", memberId, groupId, why);
    return guarded(groupId, departures.putOut(group, member));
  }

  /**
   * Begins to watch over all members of a group, as after a load. A static member that has left for
   * a while is among them: it has to be back before its session times out.
   */
  void watch(ConsumerGroup group) {
    for (ConsumerMember member : group.members()) {
      heardOf(group.groupId(), member);
      moved(group.groupId(), member);
    }
  }

  /** A member of the classic protocol is to join again, or to ask for its assignment, in time. */
  void expectNext(String groupId, ConsumerMember member, boolean anew) {
    String memberId = member.memberId();
    if (anew || !sessions.awaitsNextStep(groupId, memberId)) {
      sessions.awaitNextStep(groupId, memberId, member.metadata().rebalanceTimeoutMs());
    }
  }

  /** It has done what it was expected to. */
  void expectNothing(String groupId, ConsumerMember member) {
    sessions.tookNextStep(groupId, member.memberId());
  }

  /** If the decision can't be written, timers are as they would be without it. */
  <T> Decision<T> guarded(String groupId, Decision<T> decision) {
    if (decision.records().isEmpty()) {
      return decision;
    }
    Decision.Outcome own =
        Decision.Outcome.of(() -> countRebalance(decision), _ -> watchAgain(groupId));
    return decision.withOutcome(decision.outcome().and(own));
  }

  private void countRebalance(Decision<?> decision) {
    if (decision.records().stream().anyMatch(MemberSessions::isNewEpoch)) {
      metrics.onRebalanced(GroupType.CONSUMER);
    }
  }

  private void watchAgain(String groupId) {
    if (groups.find(groupId) instanceof ConsumerGroup group) {
      group.forgetCheck();
      watch(group);
    }
  }

  private static boolean isNewEpoch(CoordinatorRecord record) {
    return record.key() instanceof ConsumerGroupMetadataKey && record.value() != null;
  }
}
