package io.barnabas.broker.handler;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DeleteShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.barnabas.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.barnabas.protocol.message.ShareGroupDescribeRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupDescribeRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupTopologyDescriptionUpdateRequest;
import java.util.List;

/** The {@link SampleRequests} of share and streams groups. */
final class GroupSamples {
  private static final String GROUP = "team";
  private static final List<String> TOPICS = List.of(SampleRequests.TOPIC);

  private GroupSamples() {}

  static Message of(ApiKey api) {
    return switch (api) {
      case SHARE_GROUP_HEARTBEAT ->
          new ShareGroupHeartbeatRequest()
              .groupId(GROUP)
              .memberId("m")
              .subscribedTopicNames(TOPICS);
      case SHARE_GROUP_DESCRIBE -> new ShareGroupDescribeRequest().groupIds(List.of(GROUP));
      case DESCRIBE_SHARE_GROUP_OFFSETS ->
          new DescribeShareGroupOffsetsRequest()
              .groups(
                  List.of(
                      new DescribeShareGroupOffsetsRequestGroup()
                          .groupId(GROUP)
                          .topics(
                              List.of(
                                  new DescribeShareGroupOffsetsRequestTopic()
                                      .topicName(SampleRequests.TOPIC)
                                      .partitions(List.of(99))))));
      case ALTER_SHARE_GROUP_OFFSETS -> new AlterShareGroupOffsetsRequest().groupId(GROUP);
      case DELETE_SHARE_GROUP_OFFSETS -> new DeleteShareGroupOffsetsRequest().groupId(GROUP);
      case STREAMS_GROUP_HEARTBEAT ->
          new StreamsGroupHeartbeatRequest()
              .groupId(GROUP)
              .memberId("m")
              .topology(
                  new StreamsGroupHeartbeatRequest.Topology()
                      .subtopologies(
                          List.of(
                              new StreamsGroupHeartbeatRequest.Subtopology()
                                  .sourceTopics(TOPICS))));
      case STREAMS_GROUP_DESCRIBE -> new StreamsGroupDescribeRequest().groupIds(List.of(GROUP));
      case STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE ->
          new StreamsGroupTopologyDescriptionUpdateRequest().groupId(GROUP);
      default -> throw new IllegalArgumentException(api.toString());
    };
  }
}
