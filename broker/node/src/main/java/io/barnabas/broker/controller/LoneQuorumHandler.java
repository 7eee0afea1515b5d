package io.barnabas.broker.controller;

import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeQuorumRequest;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.protocol.message.DescribeQuorumResponse.PartitionData;
import io.barnabas.protocol.message.DescribeQuorumResponse.ReplicaState;
import io.barnabas.protocol.message.DescribeQuorumResponse.TopicData;
import java.util.List;
import java.util.function.Supplier;

/**
 * Handles DescribeQuorum on a standalone node, which reports itself as the only voter and the
 * leader.
 */
public record LoneQuorumHandler(
    int nodeId, Supplier<ClusterImage> image, ControllerClient controller)
    implements ApiHandler<DescribeQuorumRequest> {
  private static final String METADATA_TOPIC = "__cluster_metadata";

  @Override
  public void handle(Call<DescribeQuorumRequest> call) {
    if (call.rights().allowOnCluster()) {
      call.answer(controller.epoch(call.shard()).thenApply(epoch -> describe(call, epoch)));
    } else {
      call.answer(
          new DescribeQuorumResponse().errorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()));
    }
  }

  private DescribeQuorumResponse describe(Call<DescribeQuorumRequest> call, int epoch) {
    PartitionData quorum = quorum(epoch, call.shard().clock().wallMs());
    DescribeQuorumResponse response =
        new DescribeQuorumResponse()
            .topics(call.request().topics().stream().map(topic -> answer(topic, quorum)).toList());
    boolean isFound = response.topics().stream().anyMatch(it -> it.partitions().contains(quorum));
    return call.version() < 2 || !isFound
        ? response
        : response.nodes(List.of(new DescribeQuorumResponse.Node().nodeId(nodeId)));
  }

  private static TopicData answer(DescribeQuorumRequest.TopicData topic, PartitionData quorum) {
    boolean isMetadata = topic.topicName().equals(METADATA_TOPIC);
    return new TopicData()
        .topicName(topic.topicName())
        .partitions(
            topic.partitions().stream()
                .map(
                    it ->
                        isMetadata && it.partitionIndex() == 0
                            ? quorum
                            : unknown(it.partitionIndex()))
                .toList());
  }

  private static PartitionData unknown(int index) {
    return new PartitionData()
        .partitionIndex(index)
        .errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
  }

  private PartitionData quorum(int epoch, long nowMs) {
    long endOffset = image.get().offset() + 1;
    ReplicaState self =
        new ReplicaState()
            .replicaId(nodeId)
            .logEndOffset(endOffset)
            .lastFetchTimestamp(nowMs)
            .lastCaughtUpTimestamp(nowMs);
    return new PartitionData()
        .leaderId(nodeId)
        .leaderEpoch(epoch)
        .highWatermark(endOffset)
        .currentVoters(List.of(self));
  }
}
