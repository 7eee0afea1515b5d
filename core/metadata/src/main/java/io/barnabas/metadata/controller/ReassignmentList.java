package io.barnabas.metadata.controller;

import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.ListPartitionReassignmentsRequest;
import io.barnabas.protocol.message.ListPartitionReassignmentsRequest.ListPartitionReassignmentsTopics;
import io.barnabas.protocol.message.ListPartitionReassignmentsResponse;
import io.barnabas.protocol.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.barnabas.protocol.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Answers ListPartitionReassignments: which partitions are on their way to other brokers. */
final class ReassignmentList {
  private ReassignmentList() {}

  /** What is not there, or does not move, is left out. */
  static ControllerResult<ListPartitionReassignmentsResponse> decide(
      ClusterImage image, ListPartitionReassignmentsRequest request) {
    List<OngoingTopicReassignment> topics = new ArrayList<>();
    List<ListPartitionReassignmentsTopics> asked = request.topics();
    if (asked == null) {
      image.topics().all().stream()
          .sorted(Comparator.comparing(TopicImage::name))
          .forEach(
              topic ->
                  add(
                      topics,
                      topic,
                      IntStream.range(0, topic.partitions().size()).boxed().toList()));
    } else {
      for (ListPartitionReassignmentsTopics one : asked) {
        TopicImage topic = image.topics().find(one.name());
        if (topic != null) {
          add(topics, topic, one.partitionIndexes());
        }
      }
    }
    return new ControllerResult<>(
        List.of(), new ListPartitionReassignmentsResponse().errorMessage(null).topics(topics));
  }

  private static void add(
      List<OngoingTopicReassignment> topics, TopicImage topic, List<Integer> partitions) {
    List<OngoingPartitionReassignment> ongoing = new ArrayList<>();
    for (int number : partitions) {
      PartitionImage partition = topic.partition(number);
      if (partition != null && ReplicaPlan.of(partition).isUnderWay()) {
        ongoing.add(
            new OngoingPartitionReassignment()
                .partitionIndex(number)
                .replicas(partition.replicas())
                .addingReplicas(partition.replicaSet().adding())
                .removingReplicas(partition.replicaSet().removing()));
      }
    }
    if (!ongoing.isEmpty()) {
      topics.add(new OngoingTopicReassignment().name(topic.name()).partitions(ongoing));
    }
  }
}
