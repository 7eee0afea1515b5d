package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.GroupProtocol;
import io.barnabas.coordinator.group.assignor.GroupAssignment;
import io.barnabas.coordinator.group.assignor.MemberSpec;
import io.barnabas.coordinator.group.member.AssignmentTimers;
import io.barnabas.coordinator.group.member.MemberSettings;
import io.barnabas.coordinator.runtime.Decision;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Computes the target assignments of share groups, at most once per assignment interval. */
final class ShareAssignments {
  private final GroupProtocol.Host host;
  private final Function<String, MemberSettings> settings;
  private final AssignmentTimers timers;

  ShareAssignments(GroupProtocol.Host host, Function<String, MemberSettings> settings) {
    this.host = host;
    this.settings = settings;
    this.timers = new AssignmentTimers(host.context(), this::onTime);
  }

  /**
   * If the target assignment is outdated, computes it now or schedules it for the end of the
   * interval.
   */
  void assignOrWait(ShareChange change) {
    if (change.targetEpoch() >= change.epoch()) {
      return;
    }
    if (waitMs(change.group()) == 0) {
      assign(change);
    } else {
      assignLater(change.group());
    }
  }

  void assignLater(ShareGroup group) {
    timers.schedule(group.groupId(), waitMs(group));
  }

  void assign(ShareChange change) {
    GroupAssignment targets = compute(change);
    change.members().keySet().forEach(memberId -> change.putTarget(memberId, targets.of(memberId)));
    change.putTargetEpoch(host.context().clock().wallMs());
  }

  /**
   * Assigns one member immediately. Partitions are shared, so it need not wait for the others to be
   * reassigned.
   */
  void assignAhead(ShareChange change, String memberId) {
    if (change.targetEpoch() < change.epoch()) {
      change.putTarget(memberId, compute(change).of(memberId));
    }
  }

  private static GroupAssignment compute(ShareChange change) {
    SortedMap<String, MemberSpec> members = new TreeMap<>();
    change
        .members()
        .forEach(
            (id, member) ->
                members.put(
                    id,
                    new MemberSpec(
                        null,
                        member.metadata().rackId(),
                        change.topicIdsOf(member),
                        change.target(id))));
    return SimpleAssignor.assign(members, change.partitions().initialized());
  }

  private long waitMs(ShareGroup group) {
    return timers.waitMs(
        group.targetEpoch().computedMs(), settings.apply(group.groupId()).assignmentIntervalMs());
  }

  private Decision<Void> onTime(String groupId) {
    if (!(host.groups().find(groupId) instanceof ShareGroup group) || group.isEmpty()) {
      return Decision.unasked(List.of());
    }
    ShareChange change = new ShareChange(group, host.catalog().get());
    assignOrWait(change);
    return Decision.unasked(change.records());
  }

  void cancelAll() {
    timers.cancelAll();
  }
}
