package io.barnabas.broker.handler;

import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.handler.ListenerView.PartitionView;
import io.barnabas.metadata.controller.TopicNameRules;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeTopicPartitionsResponse;
import io.barnabas.protocol.message.DescribeTopicPartitionsResponse.Cursor;
import io.barnabas.protocol.message.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponsePartition;
import io.barnabas.protocol.message.DescribeTopicPartitionsResponse.DescribeTopicPartitionsResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One answer to DescribeTopicPartitions, filled until its limit of partitions is reached. */
final class TopicPage {
  private final ListenerView view;
  private final List<DescribeTopicPartitionsResponseTopic> topics = new ArrayList<>();
  private final Rights rights;
  private int room;
  private @Nullable Cursor next;

  /**
   * @param room partitions that may be told, at least one
   */
  TopicPage(ListenerView view, int room, Rights rights) {
    this.view = view;
    this.room = room;
    this.rights = rights;
  }

  /** Tells a topic from a partition on, as far as there is room; else the next page begins here. */
  void add(String name, int firstPartition) {
    if (next != null) {
      return;
    }
    TopicImage topic = view.image().topics().find(name);
    if (room == 0) {
      next = new Cursor().topicName(name).partitionIndex(firstPartition);
    } else if (topic == null) {
      topics.add(missing(name));
    } else {
      add(topic, firstPartition);
    }
  }

  /** Tells that the client may not see a topic, and not whether it is there. */
  void refuse(String name) {
    topics.add(
        new DescribeTopicPartitionsResponseTopic()
            .name(name)
            .errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()));
  }

  private void add(TopicImage topic, int firstPartition) {
    int count = topic.partitions().size();
    int first = Math.min(firstPartition, count);
    int end = first + Math.min(room, count - first);
    topics.add(
        new DescribeTopicPartitionsResponseTopic()
            .name(topic.name())
            .topicId(topic.id())
            .isInternal(InternalTopics.contains(topic.name()))
            .topicAuthorizedOperations(rights.operationsOn(TOPIC, topic.name()))
            .partitions(
                IntStream.range(first, end).mapToObj(index -> partition(topic, index)).toList()));
    room -= end - first;
    if (end < count) {
      next = new Cursor().topicName(topic.name()).partitionIndex(end);
    }
  }

  private DescribeTopicPartitionsResponseTopic missing(String name) {
    ErrorCode error =
        TopicNameRules.isLegal(name)
            ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
            : ErrorCode.INVALID_TOPIC_EXCEPTION;
    return new DescribeTopicPartitionsResponseTopic()
        .name(name)
        .errorCode(error.code())
        .topicAuthorizedOperations(rights.operationsOn(TOPIC, name))
        .isInternal(InternalTopics.contains(name));
  }

  private DescribeTopicPartitionsResponsePartition partition(TopicImage topic, int index) {
    PartitionImage partition = topic.partitions().get(index);
    PartitionView seen = view.partition(topic, index);
    return new DescribeTopicPartitionsResponsePartition()
        .partitionIndex(index)
        .leaderId(seen.leader())
        .leaderEpoch(partition.leaderEpoch())
        .replicaNodes(partition.replicas())
        .isrNodes(partition.isr())
        .eligibleLeaderReplicas(partition.replicaSet().eligibleLeaders())
        .lastKnownElr(partition.replicaSet().lastKnownLeaders())
        .offlineReplicas(seen.offlineReplicas());
  }

  DescribeTopicPartitionsResponse answer() {
    return new DescribeTopicPartitionsResponse().topics(topics).nextCursor(next);
  }
}
