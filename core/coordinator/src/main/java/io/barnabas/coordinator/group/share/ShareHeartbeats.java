package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.GroupProtocol;
import io.barnabas.coordinator.group.GroupType;
import io.barnabas.coordinator.group.HeartbeatSender;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.member.HeartbeatPace;
import io.barnabas.coordinator.group.member.MemberErrors;
import io.barnabas.coordinator.group.member.MemberSettings;
import io.barnabas.coordinator.group.member.Sessions;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.StateBudget;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse.TopicPartitions;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles the heartbeats and session timeouts of share group members. */
final class ShareHeartbeats {
  private static final Logger log = LoggerFactory.getLogger(ShareHeartbeats.class);

  private final GroupProtocol.Host host;
  private final Function<String, MemberSettings> settings;
  private final ShareAssignments assignments;
  private final ShareStates states;
  private final Sessions sessions;

  ShareHeartbeats(
      GroupProtocol.Host host,
      Function<String, MemberSettings> settings,
      ShareAssignments assignments,
      ShareStates states) {
    this.host = host;
    this.settings = settings;
    this.assignments = assignments;
    this.states = states;
    this.sessions = new Sessions(host.context(), this::expire);
  }

  /**
   * The response to a join waits briefly for share state initialization, so that it can include the
   * assignment.
   */
  Decision<ShareGroupHeartbeatResponse> heartbeat(
      ShareGroup group, ShareGroupHeartbeatRequest request, HeartbeatSender sender) {
    Decision<ShareGroupHeartbeatResponse> decision =
        update(group, admit(group, request), request, sender);
    if (request.memberEpoch() != 0 || !states.isBusy(group.groupId())) {
      return decision;
    }
    return new Decision<>(
        decision.records(),
        states
            .soonIdle(group.groupId())
            .thenCompose(_ -> host.context().ask(() -> resume(request, sender))),
        decision.outcome());
  }

  private Decision<ShareGroupHeartbeatResponse> resume(
      ShareGroupHeartbeatRequest request, HeartbeatSender sender) {
    if (host.groups().find(request.groupId()) instanceof ShareGroup group) {
      return update(group, group.requireMember(request.memberId()), request, sender);
    }
    throw MemberErrors.unknownMember(request.groupId(), request.memberId());
  }

  private ShareMember admit(ShareGroup group, ShareGroupHeartbeatRequest request) {
    int epoch = request.memberEpoch();
    if (epoch == 0 && group.member(request.memberId()) == null) {
      int maxSize = settings.apply(group.groupId()).maxSize();
      if (group.members().size() >= maxSize) {
        throw MemberErrors.groupFull(group.groupId(), maxSize);
      }
      return ShareMember.joining(request.memberId());
    }
    ShareMember member = group.requireMember(request.memberId());
    if (epoch != 0 && epoch != member.epoch() && epoch != member.previousEpoch()) {
      throw MemberErrors.fencedEpoch(epoch, member.epoch());
    }
    return member;
  }

  private Decision<ShareGroupHeartbeatResponse> update(
      ShareGroup group,
      ShareMember before,
      ShareGroupHeartbeatRequest request,
      HeartbeatSender sender) {
    ShareChange change = new ShareChange(group, host.catalog().get());
    ShareMember updated = before.updatedBy(request, sender.requester());
    boolean subscribes = putMetadata(change, before, updated);
    Assignment initializing =
        subscribes || group.isToBeCheckedWith(change.catalog())
            ? checkTopics(change)
            : Assignment.EMPTY;
    assignments.assignOrWait(change);
    if (subscribes) {
      assignments.assignAhead(change, updated.memberId());
    }
    ShareMember after = reconcile(change, updated);
    MemberSettings terms = settings.apply(group.groupId());
    sessions.heardOf(group.groupId(), after.memberId(), terms.sessionTimeoutMs());
    ShareGroupHeartbeatResponse response =
        new ShareGroupHeartbeatResponse()
            .memberId(after.memberId())
            .memberEpoch(after.epoch())
            .heartbeatIntervalMs(pace(change, terms, sender));
    // A member that sends its previous epoch has missed a response, so resend its assignment.
    if (request.subscribedTopicNames() != null
        || request.memberEpoch() != before.epoch()
        || !after.assigned().equals(before.assigned())) {
      response.assignment(
          new ShareGroupHeartbeatResponse.Assignment()
              .topicPartitions(
                  after
                      .assigned()
                      .map((id, all) -> new TopicPartitions().topicId(id).partitions(all))));
    }
    Decision<ShareGroupHeartbeatResponse> decision = guarded(change, response);
    return initializing.isEmpty()
        ? decision
        : decision.withOutcome(
            decision.outcome().and(states.initializeSubscribed(change, initializing)));
  }

  /** Stores the member's metadata, and returns whether its subscription changed. */
  private boolean putMetadata(ShareChange change, ShareMember before, ShareMember updated) {
    if (updated.equals(before)) {
      return false;
    }
    long knownBytes = change.group().member(before.memberId()) == null ? 0 : before.heapBytes();
    host.context()
        .requireHeap(
            StateBudget.Demand.GROWTH,
            updated.heapBytes() - knownBytes,
            ErrorCode.GROUP_MAX_SIZE_REACHED);
    change.putMetadata(updated);
    boolean subscribes = !updated.metadata().topics().equals(before.metadata().topics());
    if (subscribes) {
      change.advance();
    }
    return subscribes;
  }

  /** Returns the partitions whose share state must be initialized now. */
  private Assignment checkTopics(ShareChange change) {
    if (change.haveTopicsChanged() || hasUnassigned(change)) {
      change.advance();
    }
    Assignment missing =
        states.isBusy(change.group().groupId()) ? Assignment.EMPTY : change.uninitialized();
    if (!missing.isEmpty()) {
      states.prepare(change, missing);
    }
    change.group().checkedWith(change.catalog());
    return missing;
  }

  /**
   * Detects initialized but unassigned partitions. A Kafka coordinator assigns them only on the
   * next heartbeat, and this broker may have taken over in between.
   */
  private static boolean hasUnassigned(ShareChange change) {
    ShareGroup group = change.group();
    if (change.targetEpoch() < change.epoch()) {
      return false;
    }
    Assignment.Builder all = Assignment.builder();
    group.members().keySet().forEach(memberId -> all.addAll(group.target(memberId)));
    Assignment assigned = all.build();
    return !group
        .partitions()
        .initialized()
        .filter((id, partition) -> !assigned.contains(id, partition) && isSubscribed(change, id))
        .isEmpty();
  }

  private static boolean isSubscribed(ShareChange change, Uuid topicId) {
    TopicCatalog.Topic topic = change.catalog().find(topicId);
    return topic != null && change.group().isSubscribedTo(topic.name());
  }

  /** Share groups need no revocation, so a member moves straight to its target assignment. */
  private static ShareMember reconcile(ShareChange change, ShareMember member) {
    Assignment target = change.target(member.memberId());
    if (member.epoch() == change.targetEpoch() && member.assigned().equals(target)) {
      return member;
    }
    ShareMember after = member.with(change.targetEpoch(), member.epoch(), target);
    change.putCurrent(after);
    return after;
  }

  private int pace(ShareChange change, MemberSettings terms, HeartbeatSender sender) {
    ShareGroup group = change.group();
    boolean isReconciled =
        change.epoch() == group.epoch().epoch() && change.targetEpoch() == change.epoch();
    return new HeartbeatPace(terms.heartbeatIntervalMs(), host.context().clock().wallMs())
        .of(sender, isReconciled, group.epoch().sinceMs(), group.members().size());
  }

  Decision<ShareGroupHeartbeatResponse> leave(
      ShareGroup group, ShareGroupHeartbeatRequest request) {
    return guarded(
        remove(group, group.requireMember(request.memberId())),
        new ShareGroupHeartbeatResponse()
            .memberId(request.memberId())
            .memberEpoch(request.memberEpoch()));
  }

  private Decision<Void> expire(String groupId, String memberId, String why) {
    if (!(host.groups().find(groupId) instanceof ShareGroup group)
        || group.member(memberId) == null) {
      return Decision.unasked(List.of());
    }
    log.info("Removing member {} from share group {}: {}", memberId, groupId, why);
    ShareChange change = remove(group, group.requireMember(memberId));
    return Decision.unasked(change.records()).withOutcome(outcome(change));
  }

  private ShareChange remove(ShareGroup group, ShareMember member) {
    ShareChange change = new ShareChange(group, host.catalog().get());
    change.remove(member);
    change.advance();
    if (group.members().size() == 1) {
      change.putTargetEpoch(0);
    } else {
      assignments.assignLater(group);
    }
    sessions.end(group.groupId(), member.memberId());
    return change;
  }

  private <T> Decision<T> guarded(ShareChange change, T response) {
    Decision<T> decision = Decision.of(change.records(), response);
    return change.records().isEmpty() ? decision : decision.withOutcome(outcome(change));
  }

  /** If the write fails, restarts the timers to match the rolled-back group. */
  private Decision.Outcome outcome(ShareChange change) {
    boolean rebalances = change.epoch() != change.group().epoch().epoch();
    return Decision.Outcome.of(
        () -> {
          if (rebalances) {
            host.metrics().onRebalanced(GroupType.SHARE);
          }
        },
        _ -> watch(change.group()));
  }

  /** Starts the session timers of all members, after a load or a failed write. */
  void watch(ShareGroup group) {
    group.forgetCheck();
    int timeoutMs = settings.apply(group.groupId()).sessionTimeoutMs();
    group
        .members()
        .keySet()
        .forEach(memberId -> sessions.heardOf(group.groupId(), memberId, timeoutMs));
  }

  void onUnloaded() {
    sessions.endAll();
  }
}
