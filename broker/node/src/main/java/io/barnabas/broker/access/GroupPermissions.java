package io.barnabas.broker.access;

import static io.barnabas.broker.access.ApiPermissions.TO_SUBSCRIBE;
import static io.barnabas.broker.access.RequiredPermissions.on;
import static io.barnabas.broker.access.RequiredPermissions.onEach;
import static io.barnabas.broker.access.RequiredPermissions.onTopics;
import static io.barnabas.config.acl.Operation.DELETE;
import static io.barnabas.config.acl.Operation.DESCRIBE;
import static io.barnabas.config.acl.Operation.READ;
import static io.barnabas.config.acl.ResourceType.GROUP;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest;
import io.barnabas.protocol.message.ConsumerGroupDescribeRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.DeleteGroupsRequest;
import io.barnabas.protocol.message.DeleteShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeGroupsRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest;
import io.barnabas.protocol.message.HeartbeatRequest;
import io.barnabas.protocol.message.JoinGroupRequest;
import io.barnabas.protocol.message.LeaveGroupRequest;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetDeleteRequest;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.ShareAcknowledgeRequest;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareGroupDescribeRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupDescribeRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupTopologyDescriptionUpdateRequest;
import io.barnabas.protocol.message.SyncGroupRequest;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The entries of {@link ApiPermissions} for the APIs of groups. */
final class GroupPermissions {
  private GroupPermissions() {}

  static RequiredPermissions<?> of(ApiKey api) {
    return switch (api) {
      case JOIN_GROUP -> on(READ, GROUP, (JoinGroupRequest it) -> it.groupId());
      case SYNC_GROUP -> on(READ, GROUP, (SyncGroupRequest it) -> it.groupId());
      case HEARTBEAT -> on(READ, GROUP, (HeartbeatRequest it) -> it.groupId());
      case LEAVE_GROUP -> on(READ, GROUP, (LeaveGroupRequest it) -> it.groupId());
      case DESCRIBE_GROUPS -> onEach(DESCRIBE, GROUP, (DescribeGroupsRequest it) -> it.groups());
      case LIST_GROUPS -> on(DESCRIBE, GROUP).orOnCluster(DESCRIBE);
      case DELETE_GROUPS -> onEach(DELETE, GROUP, (DeleteGroupsRequest it) -> it.groupsNames());
      case OFFSET_COMMIT ->
          on(READ, GROUP, (OffsetCommitRequest it) -> it.groupId())
              .and(onTopics(READ, it -> it.topics(), t -> t.name(), t -> t.topicId()));
      case OFFSET_FETCH ->
          on(DESCRIBE, GROUP).and(on(DESCRIBE, TOPIC)).namedBy(GroupPermissions::offsetFetch);
      case OFFSET_DELETE ->
          on(DELETE, GROUP, (OffsetDeleteRequest it) -> it.groupId())
              .and(onTopics(READ, it -> it.topics(), t -> t.name()));
      case CONSUMER_GROUP_HEARTBEAT ->
          on(READ, GROUP, (ConsumerGroupHeartbeatRequest it) -> it.groupId())
              .and(onEach(TO_SUBSCRIBE, TOPIC, it -> it.subscribedTopicNames()));
      case CONSUMER_GROUP_DESCRIBE ->
          describing((ConsumerGroupDescribeRequest it) -> it.groupIds());
      case SHARE_GROUP_HEARTBEAT ->
          on(READ, GROUP, (ShareGroupHeartbeatRequest it) -> it.groupId())
              .and(onEach(TO_SUBSCRIBE, TOPIC, it -> it.subscribedTopicNames()));
      case SHARE_GROUP_DESCRIBE -> describing((ShareGroupDescribeRequest it) -> it.groupIds());
      case SHARE_FETCH ->
          on(READ, GROUP, (ShareFetchRequest it) -> it.groupId())
              .and(onTopics(READ, it -> it.topics(), _ -> null, t -> t.topicId()));
      case SHARE_ACKNOWLEDGE ->
          on(READ, GROUP, (ShareAcknowledgeRequest it) -> it.groupId())
              .and(onTopics(READ, it -> it.topics(), _ -> null, t -> t.topicId()));
      case DESCRIBE_SHARE_GROUP_OFFSETS ->
          on(DESCRIBE, GROUP).and(on(DESCRIBE, TOPIC)).namedBy(GroupPermissions::shareOffsets);
      case ALTER_SHARE_GROUP_OFFSETS ->
          on(READ, GROUP, (AlterShareGroupOffsetsRequest it) -> it.groupId())
              .and(onTopics(READ, it -> it.topics(), t -> t.topicName()));
      case DELETE_SHARE_GROUP_OFFSETS ->
          on(DELETE, GROUP, (DeleteShareGroupOffsetsRequest it) -> it.groupId())
              .and(onTopics(READ, it -> it.topics(), t -> t.topicName()));
      case STREAMS_GROUP_HEARTBEAT ->
          on(READ, GROUP, (StreamsGroupHeartbeatRequest it) -> it.groupId())
              .and(on(TO_SUBSCRIBE, TOPIC));
      case STREAMS_GROUP_DESCRIBE -> describing((StreamsGroupDescribeRequest it) -> it.groupIds());
      case STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE ->
          on(READ, GROUP, (StreamsGroupTopologyDescriptionUpdateRequest it) -> it.groupId());
      default -> throw new IllegalArgumentException("No permissions are declared for " + api);
    };
  }

  /** Describing a group also needs Describe on its topics, because the response names them. */
  private static <Q> RequiredPermissions<Q> describing(
      Function<Q, @Nullable List<String>> groupIds) {
    return onEach(DESCRIBE, GROUP, groupIds).and(on(DESCRIBE, TOPIC));
  }

  private static boolean offsetFetch(OffsetFetchRequest request, AuthorizationPrefetch ask) {
    return ask.version() < 8
        ? ask.one(GROUP, request.groupId()) && ask.topics(request.topics(), t -> t.name())
        : ask.all(
            request.groups(),
            it ->
                ask.one(GROUP, it.groupId())
                    && ask.topics(it.topics(), t -> t.name(), t -> t.topicId()));
  }

  private static boolean shareOffsets(
      DescribeShareGroupOffsetsRequest request, AuthorizationPrefetch ask) {
    return ask.all(
        request.groups(),
        it -> ask.one(GROUP, it.groupId()) && ask.topics(it.topics(), t -> t.topicName()));
  }
}
