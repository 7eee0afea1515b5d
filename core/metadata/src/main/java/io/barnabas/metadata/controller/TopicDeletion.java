package io.barnabas.metadata.controller;

import static io.barnabas.metadata.image.ClusterState.SCHEMA_DELETIONS;

import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.DeletedMirrors;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.barnabas.protocol.message.DeleteTopicsResponse;
import io.barnabas.protocol.message.DeleteTopicsResponse.DeletableTopicResult;
import io.barnabas.protocol.metadata.RemoveTopicRecord;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides DeleteTopics.
 *
 * @param isEnabled {@code delete.topic.enable}
 */
record TopicDeletion(boolean isEnabled) {

  ControllerResult<DeleteTopicsResponse> decide(ClusterImage image, DeleteTopicsRequest request) {
    List<DeleteTopicState> asked = new ArrayList<>(request.topics());
    request.topicNames().forEach(name -> asked.add(new DeleteTopicState().name(name)));
    List<Message> records = new ArrayList<>();
    List<DeletableTopicResult> results = new ArrayList<>();
    List<Object> repeated = Repetition.in(asked.stream().map(it -> identity(image, it)).toList());
    DeletedMirrors mirrors = new DeletedMirrors(image);
    Set<Object> answered = new HashSet<>();
    for (DeleteTopicState state : asked) {
      Object identity = identity(image, state);
      if (!answered.add(identity)) {
        continue;
      }
      DeletableTopicResult result =
          new DeletableTopicResult().name(state.name()).topicId(state.topicId());
      try {
        if (repeated.contains(identity)) {
          throw RefusedException.invalidRequest("Duplicate topic name or id.");
        }
        TopicImage topic = find(image, state);
        records.addAll(mirrors.note(topic.name()));
        if (topic.name().equals(SchemasTopic.NAME)) {
          records.add(SCHEMA_DELETIONS.record(SCHEMA_DELETIONS.get(image) + 1));
        }
        records.add(new RemoveTopicRecord().topicId(topic.id()));
        result.name(topic.name()).topicId(topic.id());
      } catch (RefusedException e) {
        result.errorCode(e.error().code()).errorMessage(e.getMessage());
      }
      results.add(result);
    }
    return new ControllerResult<>(records, new DeleteTopicsResponse().responses(results));
  }

  /** The id of the topic that is meant, by whichever of its names; else what was asked for. */
  private static Object identity(ClusterImage image, DeleteTopicState state) {
    String name = state.name();
    TopicImage named = name == null ? null : image.topics().find(name);
    if (named != null && state.topicId().equals(Uuid.ZERO)) {
      return named.id();
    }
    return name == null && !state.topicId().equals(Uuid.ZERO) ? state.topicId() : state;
  }

  private TopicImage find(ClusterImage image, DeleteTopicState state) {
    if (!isEnabled) {
      throw new RefusedException(ErrorCode.TOPIC_DELETION_DISABLED, "Topic deletion is disabled.");
    }
    String name = state.name();
    boolean hasId = !state.topicId().equals(Uuid.ZERO);
    if (hasId == (name != null)) {
      throw RefusedException.invalidRequest(
          hasId
              ? "You may not specify both topic name and topic id."
              : "Neither topic name nor id were specified.");
    }
    TopicImage topic =
        name != null ? image.topics().find(name) : image.topics().find(state.topicId());
    if (topic == null) {
      throw new RefusedException(
          hasId ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
          hasId
              ? ErrorCode.UNKNOWN_TOPIC_ID.message()
              : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.message());
    }
    return topic;
  }
}
