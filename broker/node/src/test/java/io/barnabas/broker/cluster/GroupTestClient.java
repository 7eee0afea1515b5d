package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.ShareFetchRequest;
import io.barnabas.protocol.message.ShareFetchResponse;
import io.barnabas.protocol.message.ShareGroupHeartbeatRequest;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;

/** Sends the requests of the group {@link #GROUP} through broker 4. */
record GroupTestClient(ReplicatedTopic topic) {
  static final String GROUP = "g";
  private static final byte GROUP_RESOURCE = 32;

  int coordinator() {
    var request = new FindCoordinatorRequest().key(GROUP);
    topic.cluster.connect(4).ask(3, request);
    topic.pass(2);
    return topic.cluster.connect(4).<FindCoordinatorResponse>ask(3, request).nodeId();
  }

  /** Joins the share group with the given offset reset strategy, and returns the topic's id. */
  Uuid share(String reset) {
    var setting = new AlterableConfig().name("share.auto.offset.reset").value(reset);
    var group = new AlterConfigsResource().resourceType(GROUP_RESOURCE).resourceName(GROUP);
    topic
        .cluster
        .connect(4)
        .ask(
            1,
            new IncrementalAlterConfigsRequest()
                .resources(List.of(group.configs(List.of(setting)))));
    var join = new ShareGroupHeartbeatRequest().groupId(GROUP).memberId("m");
    ShareGroupHeartbeatResponse joined =
        topic.cluster.connect(coordinator()).ask(1, join.subscribedTopicNames(List.of("t")));
    return joined.assignment().topicPartitions().getFirst().topicId();
  }

  ShareFetchResponse.PartitionData shareFetch(Uuid topicId) {
    var wanted =
        new ShareFetchRequest.FetchTopic()
            .topicId(topicId)
            .partitions(List.of(new ShareFetchRequest.FetchPartition()));
    var request = new ShareFetchRequest().groupId(GROUP).memberId("m").topics(List.of(wanted));
    ShareFetchResponse response =
        topic
            .cluster
            .connect(topic.partition().leader())
            .ask(2, request.maxWaitMs(1_000).maxRecords(100));
    return response.responses().getFirst().partitions().getFirst();
  }

  void commit(String name, long offset) {
    var partition = new OffsetCommitRequest.OffsetCommitRequestPartition().committedOffset(offset);
    var offsets =
        new OffsetCommitRequest.OffsetCommitRequestTopic()
            .name(name)
            .partitions(List.of(partition));
    OffsetCommitResponse response =
        topic
            .cluster
            .connect(coordinator())
            .ask(7, new OffsetCommitRequest().groupId(GROUP).topics(List.of(offsets)));
    assertThat(response.topics().getFirst().partitions().getFirst().errorCode()).isZero();
  }

  long committed(String name) {
    return committed(name, 0);
  }

  long committed(String name, int partition) {
    var wanted =
        new OffsetFetchRequest.OffsetFetchRequestTopic()
            .name(name)
            .partitionIndexes(List.of(partition));
    OffsetFetchResponse response =
        topic
            .cluster
            .connect(coordinator())
            .ask(7, new OffsetFetchRequest().groupId(GROUP).topics(List.of(wanted)));
    return response.topics().getFirst().partitions().getFirst().committedOffset();
  }
}
