package io.barnabas.metadata.controller;

import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.election.Elections;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.ElectLeadersRequest;
import io.barnabas.protocol.message.ElectLeadersRequest.TopicPartitions;
import io.barnabas.protocol.message.ElectLeadersResponse;
import io.barnabas.protocol.message.ElectLeadersResponse.PartitionResult;
import io.barnabas.protocol.message.ElectLeadersResponse.ReplicaElectionResult;
import io.barnabas.protocol.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Decides ElectLeaders: the preferred replica leads, or at any price somebody (KIP-460). */
final class LeaderChoice {
  private static final byte PREFERRED = 0;
  private static final byte UNCLEAN = 1;

  private final Elections elections;
  private final ClusterImage image;
  private final List<Message> records = new ArrayList<>();

  LeaderChoice(Elections elections, ClusterImage image) {
    this.elections = elections;
    this.image = image;
  }

  ControllerResult<ElectLeadersResponse> decide(ElectLeadersRequest request) {
    byte type = request.electionType();
    if (type != PREFERRED && type != UNCLEAN) {
      return new ControllerResult<>(
          List.of(), new ElectLeadersResponse().errorCode(ErrorCode.INVALID_REQUEST.code()));
    }
    List<TopicPartitions> asked = request.topicPartitions();
    List<ReplicaElectionResult> results =
        asked == null
            ? all().stream().map(topic -> withoutNeedless(decide(type, topic))).toList()
            : asked.stream().map(topic -> decide(type, topic)).toList();
    return new ControllerResult<>(
        records, new ElectLeadersResponse().replicaElectionResults(results));
  }

  private List<TopicPartitions> all() {
    return image.topics().all().stream()
        .map(
            topic ->
                new TopicPartitions()
                    .topic(topic.name())
                    .partitions(IntStream.range(0, topic.partitions().size()).boxed().toList()))
        .toList();
  }

  /** Who asks about all partitions is told only of those that were not as wanted. */
  private static ReplicaElectionResult withoutNeedless(ReplicaElectionResult result) {
    return result.partitionResult(
        result.partitionResult().stream()
            .filter(it -> it.errorCode() != ErrorCode.ELECTION_NOT_NEEDED.code())
            .toList());
  }

  private ReplicaElectionResult decide(byte type, TopicPartitions asked) {
    List<PartitionResult> results = new ArrayList<>();
    for (int number : asked.partitions()) {
      PartitionResult result = new PartitionResult().partitionId(number).errorMessage(null);
      try {
        records.add(elect(type, asked.topic(), number));
      } catch (RefusedException e) {
        result.errorCode(e.error().code()).errorMessage(e.getMessage());
      }
      results.add(result);
    }
    return new ReplicaElectionResult().topic(asked.topic()).partitionResult(results);
  }

  private PartitionChangeRecord elect(byte type, String name, int number) {
    TopicImage topic = image.topics().find(name);
    PartitionImage partition = topic == null ? null : topic.partition(number);
    if (topic == null || partition == null) {
      throw new RefusedException(
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
          topic == null
              ? "No such topic as " + name
              : "No such partition as " + name + "-" + number);
    }
    boolean isPreferred = type == PREFERRED;
    boolean isAsWanted =
        isPreferred
            ? partition.leader() == partition.replicas().getFirst()
            : partition.leader() != PartitionImage.NO_LEADER;
    if (isAsWanted) {
      throw refusal(ErrorCode.ELECTION_NOT_NEEDED);
    }
    if (isPreferred && elections.awaitsHandOver(topic, number)) {
      throw new RefusedException(ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE, HandOvers.PENDING);
    }
    Optional<PartitionChangeRecord> change =
        isPreferred ? elections.preferred(topic, number) : elections.unclean(topic, number);
    return change.orElseThrow(
        () ->
            refusal(
                isPreferred
                    ? ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE
                    : ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE));
  }

  private static RefusedException refusal(ErrorCode error) {
    return new RefusedException(error, error.message());
  }
}
