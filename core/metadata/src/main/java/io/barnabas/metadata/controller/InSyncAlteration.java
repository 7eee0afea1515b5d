package io.barnabas.metadata.controller;

import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.election.Elections;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.IsrChangeReason;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AlterPartitionRequest;
import io.barnabas.protocol.message.AlterPartitionRequest.BrokerState;
import io.barnabas.protocol.message.AlterPartitionResponse;
import io.barnabas.protocol.metadata.NoOpRecord;
import io.barnabas.protocol.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides AlterPartition: a leader says which replicas are in sync with it (KIP-497). */
final class InSyncAlteration {
  private static final int NO_EPOCH = -1;

  private final Elections elections;
  private final ClusterImage image;
  private final List<Message> records = new ArrayList<>();

  InSyncAlteration(Elections elections, ClusterImage image) {
    this.elections = elections;
    this.image = image;
  }

  ControllerResult<AlterPartitionResponse> decide(AlterPartitionRequest request) {
    ErrorCode error =
        BrokerRegistry.check(image.brokers().get(request.brokerId()), request.brokerEpoch());
    if (error != ErrorCode.NONE) {
      return new ControllerResult<>(
          List.of(), new AlterPartitionResponse().errorCode(error.code()));
    }
    List<AlterPartitionResponse.TopicData> topics = new ArrayList<>();
    for (AlterPartitionRequest.TopicData topic : request.topics()) {
      // The versions before 2 name the topic.
      TopicImage found =
          topic.topicName().isEmpty()
              ? image.topics().find(topic.topicId())
              : image.topics().find(topic.topicName());
      topics.add(
          new AlterPartitionResponse.TopicData()
              .topicName(topic.topicName())
              .topicId(topic.topicId())
              .partitions(
                  topic.partitions().stream()
                      .map(wish -> decide(request.brokerId(), found, wish))
                      .toList()));
    }
    return new ControllerResult<>(records, new AlterPartitionResponse().topics(topics));
  }

  private AlterPartitionResponse.PartitionData decide(
      int asker, @Nullable TopicImage topic, AlterPartitionRequest.PartitionData wish) {
    AlterPartitionResponse.PartitionData answer =
        new AlterPartitionResponse.PartitionData().partitionIndex(wish.partitionIndex());
    if (topic == null) {
      return answer.errorCode(ErrorCode.UNKNOWN_TOPIC_ID.code());
    }
    PartitionImage partition = topic.partition(wish.partitionIndex());
    if (partition == null) {
      return answer.errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
    }
    ErrorCode error = check(asker, partition, wish);
    if (error != ErrorCode.NONE) {
      return answer.errorCode(error.code());
    }
    int number = wish.partitionIndex();
    Optional<IsrChangeReason> reason = IsrChangeReason.in(wish.unknownTaggedFields());
    Optional<PartitionChangeRecord> record =
        reason.isPresent()
            ? elections.askedFor(topic, number, members(wish), reason.get())
            : elections.withInSync(topic, number, members(wish));
    if (reason.isPresent() && record.isEmpty()) {
      return answer.errorCode(ErrorCode.INELIGIBLE_REPLICA.code());
    }
    PartitionImage after = change(topic, wish, record);
    if (after.leader() != asker) {
      // The asker has handed over, or the change has ended a move of the partition away from it.
      return answer.errorCode(ErrorCode.NEW_LEADER_ELECTED.code());
    }
    return answer
        .leaderId(after.leader())
        .leaderEpoch(after.leaderEpoch())
        .isr(after.isr())
        .leaderRecoveryState(after.leaderRecoveryState())
        .partitionEpoch(after.partitionEpoch());
  }

  private PartitionImage change(
      TopicImage topic,
      AlterPartitionRequest.PartitionData wish,
      Optional<PartitionChangeRecord> election) {
    int number = wish.partitionIndex();
    PartitionImage before = topic.partitions().get(number);
    PartitionChangeRecord record =
        election.orElseGet(
            () -> new PartitionChangeRecord().topicId(topic.id()).partitionId(number));

    if (wish.leaderRecoveryState() != before.leaderRecoveryState()) {
      record.leaderRecoveryState(wish.leaderRecoveryState());
    }
    if (record.equals(new PartitionChangeRecord().topicId(topic.id()).partitionId(number))) {
      // The leader asks whether it still leads. Only a commit shows that this controller does.
      records.add(new NoOpRecord());
      return before;
    }
    records.add(record);
    return before.changedBy(record);
  }

  private static List<Integer> members(AlterPartitionRequest.PartitionData wish) {
    return wish.newIsrWithEpochs().isEmpty()
        ? wish.newIsr()
        : wish.newIsrWithEpochs().stream().map(BrokerState::brokerId).toList();
  }

  /** The errors, and their order, are Kafka's. */
  private ErrorCode check(
      int asker, PartitionImage partition, AlterPartitionRequest.PartitionData wish) {
    if (wish.leaderEpoch() > partition.leaderEpoch()
        || wish.partitionEpoch() > partition.partitionEpoch()) {
      return ErrorCode.NOT_CONTROLLER;
    }
    if (wish.leaderEpoch() < partition.leaderEpoch()) {
      return ErrorCode.FENCED_LEADER_EPOCH;
    }
    if (asker != partition.leader()) {
      return ErrorCode.INVALID_REQUEST;
    }
    if (wish.partitionEpoch() < partition.partitionEpoch()) {
      return ErrorCode.INVALID_UPDATE_VERSION;
    }
    return checkMembers(partition, wish);
  }

  private ErrorCode checkMembers(
      PartitionImage partition, AlterPartitionRequest.PartitionData wish) {
    List<Integer> members = members(wish);
    boolean isSet = members.stream().distinct().count() == members.size();
    boolean isRecovering = wish.leaderRecoveryState() != 0;
    if (!isSet
        || !partition.replicas().containsAll(members)
        || members.isEmpty()
        || !(members.contains(partition.leader())
            || IsrChangeReason.in(wish.unknownTaggedFields()).isPresent())
        || (isRecovering && (members.size() > 1 || partition.leaderRecoveryState() == 0))) {
      return ErrorCode.INVALID_REQUEST;
    }
    boolean areInService =
        members.stream()
            .allMatch(
                id ->
                    elections.isInService(id)
                        && (partition.isr().contains(id) || !partition.replicaSet().isOffline(id)));
    boolean areOfThisRun =
        wish.newIsrWithEpochs().stream()
            .allMatch(it -> it.brokerEpoch() == NO_EPOCH || it.brokerEpoch() == epochOf(it));
    return areInService && areOfThisRun ? ErrorCode.NONE : ErrorCode.INELIGIBLE_REPLICA;
  }

  private long epochOf(BrokerState member) {
    BrokerRegistration broker = image.brokers().get(member.brokerId());
    return broker == null ? NO_EPOCH : broker.epoch();
  }
}
