package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.GroupProtocol;
import io.barnabas.coordinator.group.HeartbeatSender;
import io.barnabas.coordinator.group.consumer.CurrentAssignment;
import io.barnabas.coordinator.group.member.MemberErrors;
import io.barnabas.coordinator.group.streams.StreamsSoftState.TaskOffsets;
import io.barnabas.coordinator.group.streams.task.TaskId;
import io.barnabas.coordinator.group.streams.task.Tasks;
import io.barnabas.coordinator.group.streams.topology.Topology;
import io.barnabas.coordinator.group.streams.topology.TopologyPlan;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.StateBudget;
import io.barnabas.environment.Clock;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest.TaskOffset;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Handles streams group heartbeats, except those that leave the group. */
record StreamsHeartbeats(
    GroupProtocol.Host host,
    Function<String, StreamsSettings> settings,
    StreamsAssignments assignments,
    StreamsSessions sessions) {
  /**
   * @param sent the topology sent by a joining member, or null
   */
  Decision<StreamsHeartbeat> heartbeat(
      StreamsChange change,
      StreamsGroupHeartbeatRequest request,
      @Nullable Topology sent,
      HeartbeatSender sender) {
    host.context().requireCommittedEnd();
    StreamsGroup group = change.group();
    StreamsSettings terms = settings.apply(group.groupId());
    Tasks owned = StreamsAdmission.owned(request);
    StreamsMember before =
        StreamsAdmission.admit(change, request, owned, terms.members().maxSize());
    StreamsMember updated = before.with(before.metadata().updatedBy(request, sender.requester()));
    StreamsSoftState.Check check = group.soft().check(topology(change, sent), host.catalog().get());
    requireKnownTasks(check.plan(), owned);
    advance(change, putMetadata(change, before, updated), check, terms);
    noteSoftState(change, request, terms);
    assignments.assignOrWait(change, check.plan());
    StreamsMember after = reconcile(change, before, updated, owned);
    sessions.heardOf(group.groupId(), after.memberId());
    StreamsResponse response = new StreamsResponse(change, check.plan(), terms, request, after);
    if (group.hasTopology() && response.changesEndpoints(before)) {
      group.soft().advanceEndpointEpoch(1);
    }
    Clock clock = host.context().clock();
    boolean creates =
        !check.plan().missingTopics().isEmpty()
            && group.soft().takeTurnToCreate(clock.monotonicNs());
    return sessions.guarded(
        change,
        new StreamsHeartbeat(
            response.build(before, sender, clock.wallMs()),
            creates ? check.plan().missingTopics() : List.of()));
  }

  /** The first member brings the topology; as in Kafka, it can't be changed afterwards. */
  private Topology topology(StreamsChange change, @Nullable Topology sent) {
    StreamsGroup group = change.group();
    if (sent != null && !group.hasTopology()) {
      requireHeap(StateBudget.Demand.NEW, group.heap().bytes() + sent.heapBytes());
      change.putTopology(sent);
      return sent;
    }
    if (sent != null
        && sent.epoch() >= group.topology().epoch()
        && !sent.isEquivalentTo(group.topology())) {
      throw MemberErrors.invalid(
          "streams group "
              + group.groupId()
              + " has another topology, which can't be updated; use a new application.id, or delete the group");
    }
    return group.topology();
  }

  private static void requireKnownTasks(TopologyPlan plan, @Nullable Tasks owned) {
    if (owned != null && plan.isReady()) {
      for (TaskId task : owned.ids()) {
        if (!plan.hasTask(task.subtopologyId(), task.partition())) {
          throw MemberErrors.invalid("the topology has no task " + task);
        }
      }
    }
  }

  /** Stores the member's metadata, and returns whether the change requires a new assignment. */
  private boolean putMetadata(StreamsChange change, StreamsMember before, StreamsMember updated) {
    if (updated.equals(before)) {
      return false;
    }
    boolean isNew = change.member(before.memberId()) == null;
    requireHeap(StateBudget.Demand.GROWTH, updated.heapBytes() - (isNew ? 0 : before.heapBytes()));
    change.putMetadata(updated);
    return isNew
        || updated.metadata().instanceId() == null
        || !updated.metadata().isAssignedLike(before.metadata());
  }

  private void advance(
      StreamsChange change, boolean must, StreamsSoftState.Check check, StreamsSettings terms) {
    StreamsEpoch last = change.group().epoch();
    TopologyPlan plan = check.plan();
    int validated = plan.isReady() ? plan.topology().epoch() : -1;
    if (plan.isReady() && last.validatedTopologyEpoch() != validated) {
      // Each task replica is stored twice: in the target assignment and in the current assignment.
      requireHeap(
          StateBudget.Demand.GROWTH,
          2 * Tasks.TASK_BYTES * plan.taskCount() * (1 + terms.rules().standbys()));
    }
    SortedMap<String, String> configs = terms.assignmentConfigs();
    if (must
        || check.metadataHash() != last.group().metadataHash()
        || validated != last.validatedTopologyEpoch()
        || !configs.equals(last.assignmentConfigs())) {
      change.advance(check.metadataHash(), validated, configs);
    }
  }

  private void noteSoftState(
      StreamsChange change, StreamsGroupHeartbeatRequest request, StreamsSettings terms) {
    StreamsGroup group = change.group();
    if (request.taskOffsets() != null || request.taskEndOffsets() != null) {
      noteOffsets(group.soft(), request);
    }
    // Static members stay in the group while their application is down, so treat that case as
    // empty.
    if (group.members().values().stream()
        .allMatch(it -> it.epoch() == CurrentAssignment.STATIC_LEFT)) {
      group.soft().onEmpty();
    }
    if (group.isEmpty()) {
      assignments.delayFirst(group.groupId(), terms.initialDelayMs());
    }
    if (request.shutdownApplication()) {
      group.soft().requestShutdown(request.memberId());
    }
  }

  private void noteOffsets(StreamsSoftState soft, StreamsGroupHeartbeatRequest request) {
    TaskOffsets known = soft.offsetsOf(request.memberId());
    TaskOffsets reported =
        new TaskOffsets(
            offsets(request.taskOffsets(), known.restored()),
            offsets(request.taskEndOffsets(), known.end()));
    try {
      requireHeap(StateBudget.Demand.GROWTH, reported.heapBytes() - known.heapBytes());
      soft.setOffsets(request.memberId(), reported);
    } catch (RefusedException budgetIsFull) {
      // Drop the offsets: they are only hints, and an error would kill the stream thread. The
      // budget has logged a warning.
      soft.setOffsets(request.memberId(), TaskOffsets.NONE);
    }
  }

  private static SortedMap<TaskId, Long> offsets(
      @Nullable List<TaskOffset> sent, SortedMap<TaskId, Long> known) {
    if (sent == null) {
      return known;
    }
    SortedMap<TaskId, Long> offsets = new TreeMap<>();
    sent.forEach(it -> offsets.put(new TaskId(it.subtopologyId(), it.partition()), it.offset()));
    return offsets;
  }

  private StreamsMember reconcile(
      StreamsChange change, StreamsMember before, StreamsMember member, @Nullable Tasks owned) {
    boolean hasMoved = !before.metadata().processId().equals(member.metadata().processId());
    StreamsMember after =
        member.with(new TaskReconciliation(change, member, owned, hasMoved).next());
    if (!after.current().equals(member.current())) {
      change.putCurrent(after);
      sessions.moved(change.group().groupId(), after);
    }
    return after;
  }

  private void requireHeap(StateBudget.Demand demand, long bytes) {
    host.context().requireHeap(demand, bytes, ErrorCode.GROUP_MAX_SIZE_REACHED);
  }
}
