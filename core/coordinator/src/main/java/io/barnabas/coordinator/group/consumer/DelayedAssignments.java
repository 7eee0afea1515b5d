package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.group.Groups;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.member.AssignmentTimers;
import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.Decision;
import java.util.List;
import java.util.function.Supplier;

/**
 * Computes target assignments, at most one for a group in each interval (KIP-1263): who come or go
 * together are assigned together. What has to wait is done when the interval is over, without
 * waiting for another heartbeat.
 */
final class DelayedAssignments {
  private final CoordinatorContext context;
  private final Groups groups;
  private final Supplier<TopicCatalog> catalog;
  private final ConsumerGroupSettings settings;
  private final TargetAssigner assigner;
  private final AssignmentTimers timers;

  DelayedAssignments(
      CoordinatorContext context,
      Groups groups,
      Supplier<TopicCatalog> catalog,
      ConsumerGroupSettings settings,
      TargetAssigner assigner) {
    this.context = context;
    this.groups = groups;
    this.catalog = catalog;
    this.settings = settings;
    this.assigner = assigner;
    this.timers = new AssignmentTimers(context, this::assign);
  }

  /** Computes the target that a change asks for, or sees to it that this is done later. */
  void assignOrWait(GroupChange change) {
    if (change.targetEpoch() >= change.epoch()) {
      return;
    }
    long waitMs = waitMs(change.group());
    if (waitMs == 0) {
      assigner.assign(change, catalog.get(), context.clock().wallMs());
    } else {
      timers.schedule(change.group().groupId(), waitMs);
    }
  }

  /** Sees to it that a target that is behind is computed without another heartbeat. */
  void assignLater(GroupChange change) {
    if (change.targetEpoch() < change.epoch() && change.memberCount() > 0) {
      timers.schedule(change.group().groupId(), waitMs(change.group()));
    }
  }

  private long waitMs(ConsumerGroup group) {
    return timers.waitMs(
        group.targetEpoch().computedMs(), settings.assignmentIntervalMs(group.groupId()));
  }

  private Decision<Void> assign(String groupId) {
    if (!(groups.find(groupId) instanceof ConsumerGroup group) || group.isEmpty()) {
      return Decision.unasked(List.of());
    }
    GroupChange change = new GroupChange(group);
    assignOrWait(change);
    return Decision.unasked(change.records());
  }

  void cancelAll() {
    timers.cancelAll();
  }
}
