package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.group.HeartbeatSender;
import io.barnabas.coordinator.group.Requester;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.assignor.Assignment;
import io.barnabas.coordinator.group.member.HeartbeatPace;
import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.StateBudget;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse.TopicPartitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides what follows from a member's heartbeat, other than a goodbye. */
record ConsumerHeartbeats(
    CoordinatorContext context,
    Supplier<TopicCatalog> catalog,
    ConsumerGroupSettings settings,
    TargetAssigner assigner,
    DelayedAssignments assignments,
    PatternSubscriptions patterns,
    MemberSessions sessions) {
  /**
   * @param change of the group, with what has been decided about it so far
   * @param memberId of the asker, or one made for it
   */
  Decision<ConsumerGroupHeartbeatResponse> heartbeat(
      GroupChange change,
      ConsumerGroupHeartbeatRequest request,
      String memberId,
      HeartbeatSender sender) {
    Requester requester = sender.requester();
    Assignment owned = owned(request.topicPartitions());
    ConsumerMember before =
        new MemberAdmission(settings.maxSize()).admit(change, request, memberId, owned);
    ConsumerMember updated = before.with(MetadataUpdate.of(before, request, requester));
    ConsumerMember after = update(change, requester, before, updated, owned);
    return Decision.of(change.records(), response(change, request, sender, before, after));
  }

  /**
   * Brings a member that has said what it wants and has a step nearer to its target.
   *
   * @param before the member as the change has it so far
   * @param updated the same with its newest metadata
   * @param owned what it says it has; null when it does not say
   */
  ConsumerMember update(
      GroupChange change,
      Requester requester,
      ConsumerMember before,
      ConsumerMember updated,
      @Nullable Assignment owned) {
    context.requireCommittedEnd();
    if (!updated.metadata().equals(before.metadata())) {
      long knownBytes = before.metadata().equals(MemberMetadata.NONE) ? 0 : ConsumerHeap.of(before);
      context.requireHeap(
          StateBudget.Demand.GROWTH,
          ConsumerHeap.of(updated) - knownBytes,
          ErrorCode.GROUP_MAX_SIZE_REACHED);
    }
    boolean subscriptionChanged = subscribe(change, requester, before, updated);
    assignments.assignOrWait(change);
    ConsumerMember after = reconcile(change, updated, subscriptionChanged, owned);
    sessions.heardOf(change.group().groupId(), after);
    return after;
  }

  /** Notes what the member says of itself; whether it subscribes to something else than before. */
  private boolean subscribe(
      GroupChange change, Requester requester, ConsumerMember before, ConsumerMember updated) {
    MemberMetadata was = before.metadata();
    MemberMetadata is = updated.metadata();
    boolean assignorChanged = !is.equals(was) && putMetadata(change, updated);
    boolean namesChanged = !is.subscription().topicNames().equals(was.subscription().topicNames());
    String patternBefore = was.subscription().pattern();
    String patternAfter = is.subscription().pattern();
    boolean topicsChanged = patterns.update(change, requester, patternBefore, patternAfter);
    boolean mustAdvance = namesChanged || topicsChanged || assignorChanged;
    if (mustAdvance || change.group().isToBeCheckedWith(catalog.get())) {
      change.advance(mustAdvance, catalog.get());
    }
    return namesChanged || !Objects.equals(patternBefore, patternAfter);
  }

  /** Whether the group now prefers another assignor. */
  private boolean putMetadata(GroupChange change, ConsumerMember updated) {
    String before = assignor(change.preferredAssignor());
    change.putMetadata(updated);
    return !before.equals(assignor(change.preferredAssignor()));
  }

  private String assignor(@Nullable String preferred) {
    return preferred == null ? assigner.defaultName() : preferred;
  }

  private ConsumerMember reconcile(
      GroupChange change,
      ConsumerMember member,
      boolean subscriptionChanged,
      @Nullable Assignment owned) {
    int targetEpoch = change.targetEpoch();
    if (!subscriptionChanged && member.current().isReconciledTo(targetEpoch)) {
      return member;
    }
    Reconciliation step =
        new Reconciliation(
            change.group(),
            targetEpoch,
            change.target(member.memberId()),
            TargetAssigner.topicIds(
                member.metadata().subscription(), change.resolvedPatterns(), catalog.get()),
            subscriptionChanged,
            owned);
    ConsumerMember after = member.with(step.next(member));
    if (!after.equals(member)) {
      change.putCurrent(after);
      sessions.moved(change.group().groupId(), after);
    }
    return after;
  }

  private ConsumerGroupHeartbeatResponse response(
      GroupChange change,
      ConsumerGroupHeartbeatRequest request,
      HeartbeatSender sender,
      ConsumerMember before,
      ConsumerMember after) {
    int settledMs = settings.heartbeatIntervalMs(change.group().groupId());
    ConsumerGroupHeartbeatResponse response =
        new ConsumerGroupHeartbeatResponse()
            .memberId(after.memberId())
            .memberEpoch(after.epoch())
            .heartbeatIntervalMs(
                new HeartbeatPace(settledMs, context.clock().wallMs())
                    .of(
                        sender,
                        isReconciled(change, after),
                        change.group().epoch().sinceMs(),
                        change.memberCount()));
    boolean changed = !before.current().assigned().equals(after.current().assigned());
    if (request.memberEpoch() == 0 || saysAll(request) || changed) {
      response.assignment(assignment(after.current().assigned()));
    }
    return response;
  }

  private static ConsumerGroupHeartbeatResponse.Assignment assignment(OwnedPartitions assigned) {
    List<TopicPartitions> topics = new ArrayList<>();
    assigned
        .topics()
        .forEach(
            (id, epochs) ->
                topics.add(
                    new TopicPartitions().topicId(id).partitions(List.copyOf(epochs.keySet()))));
    return new ConsumerGroupHeartbeatResponse.Assignment().topicPartitions(topics);
  }

  private static boolean isReconciled(GroupChange change, ConsumerMember member) {
    return change.epoch() == change.group().epoch().epoch()
        && change.targetEpoch() == change.epoch()
        && member.current().isReconciledTo(change.targetEpoch());
  }

  /** A member that has lost track of the answers says all and wants to be told all. */
  private static boolean saysAll(ConsumerGroupHeartbeatRequest request) {
    return request.rebalanceTimeoutMs() != -1
        && (request.subscribedTopicNames() != null || request.subscribedTopicRegex() != null)
        && request.topicPartitions() != null;
  }

  private static @Nullable Assignment owned(
      @Nullable List<ConsumerGroupHeartbeatRequest.TopicPartitions> topics) {
    return topics == null
        ? null
        : Assignment.from(topics, it -> it.topicId(), it -> it.partitions());
  }
}
