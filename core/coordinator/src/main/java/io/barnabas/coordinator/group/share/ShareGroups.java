package io.barnabas.coordinator.group.share;

import io.barnabas.coordinator.group.GroupProtocol;
import io.barnabas.coordinator.group.HeartbeatSender;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.member.MemberErrors;
import io.barnabas.coordinator.group.member.MemberSettings;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.RecordOrigin;
import io.barnabas.coordinator.share.state.ShareStateAdmin;
import io.barnabas.protocol.message.ShareGroupDescribeResponse;
import io.barnabas.protocol.message.ShareGroupDescribeResponse.DescribedGroup;
import io.barnabas.protocol.message.ShareGroupDescribeResponse.Member;
import io.barnabas.protocol.message.ShareGroupDescribeResponse.TopicPartitions;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The share groups of one partition of {@code __consumer_offsets}. Confined to that partition's
 * shard.
 */
public final class ShareGroups implements GroupProtocol {
  private static final int LEAVE_EPOCH = -1;

  /** Kafka's limit: the length of a UUID with hyphens. */
  private static final int MAX_MEMBER_ID_CHARS = 36;

  private final Host host;
  private final ShareLookup groups;
  private final ShareReplay replay;
  private final ShareAssignments assignments;
  private final ShareStates states;
  private final ShareHeartbeats heartbeats;
  private final ShareOffsets offsets;

  /**
   * @param settings looks up a group's current settings by group id
   * @param maxRetryMs the maximum back-off before retrying a failed state initialization
   */
  public ShareGroups(
      Host host, Function<String, MemberSettings> settings, ShareStateAdmin admin, int maxRetryMs) {
    this.host = host;
    groups = new ShareLookup(host);
    replay = new ShareReplay(host.groups(), host.context().undoLog());
    assignments = new ShareAssignments(host, settings);
    states = new ShareStates(host, admin, assignments, maxRetryMs);
    heartbeats = new ShareHeartbeats(host, settings, assignments, states);
    offsets = new ShareOffsets(host, groups, states);
  }

  /** Returns a coordinator's share groups. The coordinator must host this group type. */
  public static ShareGroups of(GroupCoordinator coordinator) {
    return coordinator.protocol(ShareGroups.class);
  }

  public ShareOffsets offsets() {
    return offsets;
  }

  /**
   * Handles a ShareGroupHeartbeat request.
   *
   * @throws RefusedException with the error to return to the member
   */
  public Decision<ShareGroupHeartbeatResponse> heartbeat(
      ShareGroupHeartbeatRequest request, HeartbeatSender sender) {
    validate(request);
    String groupId = request.groupId();
    return switch (request.memberEpoch()) {
      case LEAVE_EPOCH -> heartbeats.leave(groups.require(groupId), request);
      case 0 -> heartbeats.heartbeat(groups.findOrNew(groupId), request, sender);
      default -> heartbeats.heartbeat(groups.require(groupId), request, sender);
    };
  }

  private static void validate(ShareGroupHeartbeatRequest request) {
    MemberErrors.requireNotBlank(request.memberId(), "member");
    MemberErrors.requireNotBlank(request.groupId(), "group");
    MemberErrors.requireNotBlank(request.rackId(), "rack");
    if (request.memberId().length() > MAX_MEMBER_ID_CHARS) {
      throw MemberErrors.invalid("a member id has at most " + MAX_MEMBER_ID_CHARS + " characters");
    }
    List<String> topics = request.subscribedTopicNames();
    if (request.memberEpoch() == 0 && (topics == null || topics.isEmpty())) {
      throw MemberErrors.invalid("a joining member must subscribe to topics");
    }
    if (request.memberEpoch() < LEAVE_EPOCH) {
      throw MemberErrors.invalid("invalid member epoch " + request.memberEpoch());
    }
  }

  /**
   * Describes a group, omitting deleted topics.
   *
   * @throws RefusedException GROUP_ID_NOT_FOUND
   */
  public DescribedGroup describe(String groupId) {
    ShareGroup group = groups.require(groupId);
    return new DescribedGroup()
        .groupId(groupId)
        .groupState(group.stateName())
        .groupEpoch(group.epoch().epoch())
        .assignmentEpoch(group.targetEpoch().epoch())
        .assignorName(SimpleAssignor.NAME)
        .members(new TreeMap<>(group.members()).values().stream().map(this::describe).toList());
  }

  private Member describe(ShareMember member) {
    List<TopicPartitions> topics =
        member
            .assigned()
            .map(
                host.catalog().get(),
                (topic, all) ->
                    new TopicPartitions()
                        .topicId(topic.id())
                        .topicName(topic.name())
                        .partitions(all));
    ShareMember.Metadata metadata = member.metadata();
    return new Member()
        .memberId(member.memberId())
        .memberEpoch(member.epoch())
        .rackId(metadata.rackId())
        .clientId(metadata.clientId())
        .clientHost(metadata.clientHost())
        .subscribedTopicNames(List.copyOf(metadata.topics()))
        .assignment(new ShareGroupDescribeResponse.Assignment().topicPartitions(topics));
  }

  @Override
  public boolean replay(CoordinatorRecord record, RecordOrigin origin) {
    return replay.replay(record, origin);
  }

  @Override
  public void onTopicDeleted(Uuid topicId) {
    for (ShareGroup group : host.groups().all(ShareGroup.class)) {
      if (group.partitions().names().containsKey(topicId)) {
        host.context().decide(() -> forget(group.groupId(), topicId));
      }
    }
  }

  private Decision<Void> forget(String groupId, Uuid topicId) {
    if (!(host.groups().find(groupId) instanceof ShareGroup group)) {
      return Decision.unasked(List.of());
    }
    ShareChange change = new ShareChange(group, host.catalog().get());
    change.putPartitions(change.partitions().without(Set.of(topicId)));
    return Decision.unasked(change.records());
  }

  @Override
  public void onLoaded() {
    host.groups().all(ShareGroup.class).forEach(heartbeats::watch);
  }

  @Override
  public void onUnloaded() {
    heartbeats.onUnloaded();
    assignments.cancelAll();
    states.onUnloaded();
  }
}
