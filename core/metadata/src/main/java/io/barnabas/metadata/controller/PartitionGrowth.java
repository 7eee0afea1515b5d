package io.barnabas.metadata.controller;

import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest.CreatePartitionsAssignment;
import io.barnabas.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.barnabas.protocol.message.CreatePartitionsResponse;
import io.barnabas.protocol.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Decides CreatePartitions. */
record PartitionGrowth(ReplicaPlacer placer) {

  ControllerResult<CreatePartitionsResponse> decide(
      ClusterImage image, CreatePartitionsRequest request, PartitionLimit limit) {
    List<Message> records = new ArrayList<>();
    List<CreatePartitionsTopicResult> results = new ArrayList<>();
    List<String> repeated =
        Repetition.in(request.topics().stream().map(CreatePartitionsTopic::name).toList());
    Set<String> answered = new HashSet<>();
    for (CreatePartitionsTopic topic : request.topics()) {
      if (!answered.add(topic.name())) {
        continue;
      }
      CreatePartitionsTopicResult result = new CreatePartitionsTopicResult().name(topic.name());
      try {
        if (repeated.contains(topic.name())) {
          throw RefusedException.invalidRequest("Duplicate topic name.");
        }
        if (MirrorTopic.isReadOnly(image, topic.name())) {
          throw new RefusedException(
              ErrorCode.POLICY_VIOLATION,
              topic.name() + " is a mirror topic: add partitions at its source.");
        }
        if (!ScheduleSettings.targetIn(image.configs(ConfigResource.ofTopic(topic.name())))
            .isEmpty()) {
          throw new RefusedException(
              ErrorCode.POLICY_VIOLATION,
              topic.name()
                  + " is a schedule topic: with more partitions, a cancellation would miss its record. You can add partitions to its target topic instead.");
        }
        records.addAll(grow(image, topic, limit));
      } catch (RefusedException e) {
        result.errorCode(e.error().code()).errorMessage(e.getMessage());
      }
      results.add(result);
    }
    if (request.validateOnly()) {
      records.clear();
    }
    return new ControllerResult<>(records, new CreatePartitionsResponse().results(results));
  }

  List<Message> grow(ClusterImage image, CreatePartitionsTopic request, PartitionLimit limit) {
    TopicImage topic = image.topics().find(request.name());
    if (topic == null) {
      throw new RefusedException(
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
          "The topic '" + request.name() + "' does not exist.");
    }
    int current = topic.partitions().size();
    int additional = request.count() - current;
    checkAdditional(topic, additional);
    int factor = ReplicaPlan.of(topic.partitions().getFirst()).goal().size();
    List<CreatePartitionsAssignment> manual = request.assignments();
    List<List<Integer>> assignment =
        manual == null || manual.isEmpty()
            ? placer.place(image, additional, factor)
            : manualAssignment(image, manual, additional, factor);
    limit.add(topic.name(), assignment);
    return NewPartitions.records(image, topic.id(), current, assignment);
  }

  private static void checkAdditional(TopicImage topic, int additional) {
    int current = topic.partitions().size();
    if (additional == 0) {
      throw new RefusedException(
          ErrorCode.INVALID_PARTITIONS, "Topic already has " + current + " partition(s).");
    }
    if (additional < 0) {
      throw new RefusedException(
          ErrorCode.INVALID_PARTITIONS,
          "The topic "
              + topic.name()
              + " currently has "
              + current
              + " partition(s); "
              + (current + additional)
              + " would not be an increase.");
    }
    if (additional > TopicCreation.MAX_PARTITIONS_PER_REQUEST) {
      throw new RefusedException(
          ErrorCode.POLICY_VIOLATION,
          "Excessively large number of partitions per request: the limit is "
              + TopicCreation.MAX_PARTITIONS_PER_REQUEST);
    }
  }

  private static List<List<Integer>> manualAssignment(
      ClusterImage image, List<CreatePartitionsAssignment> manual, int additional, int factor) {
    if (manual.size() != additional) {
      throw ReplicaPlacer.invalid(
          "Attempted to add "
              + additional
              + " additional partition(s), but "
              + manual.size()
              + " assignment(s) were specified.");
    }
    List<List<Integer>> assignment = new ArrayList<>();
    for (CreatePartitionsAssignment partition : manual) {
      ReplicaPlacer.checkManual(image, partition.brokerIds(), factor);
      assignment.add(partition.brokerIds());
    }
    return assignment;
  }
}
