package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.GroupProtocol;
import io.barnabas.coordinator.group.GroupType;
import io.barnabas.coordinator.group.HeartbeatSender;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.streams.topology.StreamsStatus;
import io.barnabas.coordinator.group.streams.topology.Topology;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.RecordOrigin;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import java.util.List;
import java.util.function.Function;

/**
 * The streams groups of one partition of {@code __consumer_offsets}. Confined to that partition's
 * shard.
 */
public final class StreamsGroups implements GroupProtocol {
  private final Host host;
  private final StreamsReplay replay;
  private final StreamsAssignments assignments;
  private final StreamsSessions sessions;
  private final StreamsHeartbeats heartbeats;

  /**
   * @param settings looks up a group's current settings by group id
   */
  public StreamsGroups(Host host, Function<String, StreamsSettings> settings) {
    this.host = host;
    replay = new StreamsReplay(host.groups(), host.context().undoLog());
    assignments = new StreamsAssignments(host, settings);
    sessions = new StreamsSessions(host, settings, assignments);
    heartbeats = new StreamsHeartbeats(host, settings, assignments, sessions);
  }

  /** Returns a coordinator's streams groups. The coordinator must host this group type. */
  public static StreamsGroups of(GroupCoordinator coordinator) {
    return coordinator.protocol(StreamsGroups.class);
  }

  /**
   * Handles a StreamsGroupHeartbeat request.
   *
   * @throws RefusedException with the error to return to the member
   */
  public Decision<StreamsHeartbeat> heartbeat(
      StreamsGroupHeartbeatRequest request, HeartbeatSender sender) {
    StreamsAdmission.validate(request);
    String groupId = request.groupId();
    if (request.topology() != null) {
      return join(request, Topology.of(request.topology()), sender);
    }
    return request.memberEpoch() < 0
        ? sessions.leave(require(groupId), request)
        : heartbeats.heartbeat(new StreamsChange(require(groupId)), request, null, sender);
  }

  private Decision<StreamsHeartbeat> join(
      StreamsGroupHeartbeatRequest request, Topology topology, HeartbeatSender sender) {
    StreamsChange change = open(request.groupId());
    Decision<StreamsHeartbeat> decision = heartbeats.heartbeat(change, request, topology, sender);
    if (host.groups().find(request.groupId()) instanceof StreamsGroup) {
      return decision;
    }
    replay.expect(change.group());
    return decision.withOutcome(
        decision.outcome().and(Decision.Outcome.of(() -> {}, _ -> replay.expect(null))));
  }

  /**
   * Replaces an empty classic group and keeps its offsets, so that a stopped application can switch
   * from {@code group.protocol=classic}.
   */
  private StreamsChange open(String groupId) {
    Group found = host.groups().find(groupId);
    if (found != null && !(found.type() == GroupType.CLASSIC && found.isEmpty())) {
      return new StreamsChange(require(groupId));
    }
    StreamsChange change = new StreamsChange(new StreamsGroup(groupId, host.context().undoLog()));
    if (found != null) {
      change.records().addAll(found.tombstones());
    }
    return change;
  }

  private StreamsGroup require(String groupId) {
    Group found = host.groups().find(groupId);
    if (found instanceof StreamsGroup group) {
      return group;
    }
    throw new RefusedException(
        ErrorCode.GROUP_ID_NOT_FOUND,
        found == null
            ? "there is no streams group " + groupId
            : "group " + groupId + " is a " + found.type().wireName() + " group");
  }

  /**
   * Describes a group, including changes that are not yet committed.
   *
   * @throws RefusedException GROUP_ID_NOT_FOUND
   */
  public DescribedGroup describe(String groupId) {
    return StreamsDescription.of(require(groupId), host.catalog().get());
  }

  /**
   * Records why internal topics could not be created. Heartbeat responses report the reason until
   * the topics exist.
   */
  public Decision<Void> onCreationFailed(String groupId, String why) {
    if (host.groups().find(groupId) instanceof StreamsGroup group) {
      group
          .soft()
          .setCreationFailure(StreamsStatus.MISSING_INTERNAL_TOPICS.with(why).statusDetail());
    }
    return Decision.unasked(List.of());
  }

  @Override
  public boolean replay(CoordinatorRecord record, RecordOrigin origin) {
    return replay.replay(record, origin);
  }

  @Override
  public void onLoaded() {
    host.groups().all(StreamsGroup.class).forEach(sessions::watch);
  }

  @Override
  public void onUnloaded() {
    sessions.onUnloaded();
    assignments.cancelAll();
  }
}
