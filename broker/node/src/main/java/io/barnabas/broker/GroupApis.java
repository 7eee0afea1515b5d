package io.barnabas.broker;

import static io.barnabas.broker.ApiRow.broker;

import io.barnabas.broker.group.EndOffsets;
import io.barnabas.broker.handler.group.AlterShareGroupOffsetsHandler;
import io.barnabas.broker.handler.group.DeleteShareGroupOffsetsHandler;
import io.barnabas.broker.handler.group.DescribeShareGroupOffsetsHandler;
import io.barnabas.broker.handler.group.ShareGroupDescribeHandler;
import io.barnabas.broker.handler.group.ShareGroupHeartbeatHandler;
import io.barnabas.broker.handler.group.StreamsGroupDescribeHandler;
import io.barnabas.broker.handler.group.StreamsGroupHeartbeatHandler;
import io.barnabas.broker.handler.group.TopologyDescriptionHandler;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.share.HostedShares;
import io.barnabas.protocol.ApiKey;
import java.util.List;

/** Lists the group coordinator's APIs for share groups and streams groups. */
final class GroupApis {
  static final List<ApiRow<?>> ROWS =
      List.of(
          // Version 0 of the next two APIs was a preview, which Kafka has withdrawn.
          broker(
                  ApiKey.SHARE_GROUP_HEARTBEAT,
                  it -> new ShareGroupHeartbeatHandler(it.groups(), it.shareGate()))
              .since(1),
          broker(
                  ApiKey.SHARE_GROUP_DESCRIBE,
                  it -> new ShareGroupDescribeHandler(it.groups(), it.shareGate()))
              .since(1),
          broker(ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, GroupApis::describeShareOffsets),
          broker(
              ApiKey.ALTER_SHARE_GROUP_OFFSETS,
              it -> new AlterShareGroupOffsetsHandler(it.groups(), it.shareGate())),
          broker(
              ApiKey.DELETE_SHARE_GROUP_OFFSETS,
              it -> new DeleteShareGroupOffsetsHandler(it.groups(), it.shareGate())),
          broker(
              ApiKey.STREAMS_GROUP_HEARTBEAT,
              it ->
                  new StreamsGroupHeartbeatHandler(it.groups(), it.streamsGate(), it.controller())),
          broker(
              ApiKey.STREAMS_GROUP_DESCRIBE,
              it -> new StreamsGroupDescribeHandler(it.groups(), it.streamsGate())),
          broker(
              ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
              it -> new TopologyDescriptionHandler(it.streamsGate())));

  private GroupApis() {}

  private static ApiHandler<?> describeShareOffsets(BrokerParts it) {
    Coordination coordination = it.coordination();
    return new DescribeShareGroupOffsetsHandler(
        it.groups(),
        it.shareGate(),
        it.image(),
        coordination.shareStates(),
        new EndOffsets(it.partitions(), coordination.participants().others()),
        coordination.shares().map(HostedShares::partitions));
  }
}
