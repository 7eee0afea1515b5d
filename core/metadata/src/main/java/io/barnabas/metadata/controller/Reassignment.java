package io.barnabas.metadata.controller;

import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.election.Elections;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.DefaultReplication;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides AlterPartitionReassignments (KIP-455): begins to move partitions to other brokers, and
 * turns back. How a move ends is decided when its replicas come into sync.
 */
final class Reassignment {
  private final Elections elections;
  private final ClusterImage image;
  private final PartitionLimit limit;
  private final List<Message> records = new ArrayList<>();
  private final Set<String> unmarked = new HashSet<>();

  Reassignment(Elections elections, ClusterImage image, PartitionLimit limit) {
    this.limit = limit;
    this.elections = elections;
    this.image = image;
  }

  ControllerResult<AlterPartitionReassignmentsResponse> decide(
      AlterPartitionReassignmentsRequest request) {
    List<ReassignableTopicResponse> topics = new ArrayList<>();
    for (ReassignableTopic topic : request.topics()) {
      topics.add(
          new ReassignableTopicResponse()
              .name(topic.name())
              .partitions(
                  topic.partitions().stream()
                      .map(it -> decide(topic.name(), it, request.allowReplicationFactorChange()))
                      .toList()));
    }
    return new ControllerResult<>(
        records,
        new AlterPartitionReassignmentsResponse()
            .allowReplicationFactorChange(request.allowReplicationFactorChange())
            .errorMessage(null)
            .responses(topics));
  }

  private ReassignablePartitionResponse decide(
      String topic, ReassignablePartition wish, boolean mayChangeFactor) {
    ReassignablePartitionResponse answer =
        new ReassignablePartitionResponse()
            .partitionIndex(wish.partitionIndex())
            .errorMessage(null);
    try {
      alter(topic, wish, mayChangeFactor);
    } catch (RefusedException e) {
      answer.errorCode(e.error().code()).errorMessage(e.getMessage());
    }
    return answer;
  }

  private void alter(String name, ReassignablePartition wish, boolean mayChangeFactor) {
    TopicImage topic = image.topics().find(name);
    if (topic == null) {
      throw unknown("Unable to find a topic named " + name + ".");
    }
    PartitionImage partition = topic.partition(wish.partitionIndex());
    if (partition == null) {
      throw unknown("Unable to find partition " + name + ":" + wish.partitionIndex() + ".");
    }
    List<Integer> wanted = wish.replicas();
    if (wanted == null) {
      revert(topic, wish.partitionIndex(), ReplicaPlan.of(partition));
      return;
    }
    ReplicaPlacer.checkManual(image, wanted);
    ReplicaPlan plan = ReplicaPlan.of(partition);
    if (!mayChangeFactor) {
      checkFactor(plan.goal().size(), wanted.size());
    }
    List<Integer> added = wanted.stream().filter(id -> !partition.replicas().contains(id)).toList();
    Drains.of(image).checkNewReplicas(added);
    limit.add(name, List.of(added));
    elections
        .moved(topic, wish.partitionIndex(), plan.towards(wanted), partition.isr())
        .ifPresent(records::add);
    // Fewer replicas are the operator's choice, which TopicGrowth must not undo.
    if (wanted.size() < plan.goal().size()
        && DefaultReplication.isMarked(image, name)
        && unmarked.add(name)) {
      records.add(DefaultReplication.unmark(name));
    }
  }

  private static RefusedException unknown(String message) {
    return new RefusedException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, message);
  }

  private static void checkFactor(int current, int wanted) {
    if (current != wanted) {
      throw new RefusedException(
          ErrorCode.INVALID_REPLICATION_FACTOR,
          "The replication factor is changed from " + current + " to " + wanted);
    }
  }

  /** Where only new replicas are in sync, the old ones may lack something. */
  private void revert(TopicImage topic, int number, ReplicaPlan plan) {
    if (!plan.isUnderWay()) {
      throw new RefusedException(
          ErrorCode.NO_REASSIGNMENT_IN_PROGRESS, ErrorCode.NO_REASSIGNMENT_IN_PROGRESS.message());
    }
    ReplicaPlan before = plan.reverted();
    PartitionImage partition = topic.partitions().get(number);
    if (plan.adding().contains(partition.leader())
        && partition.isr().containsAll(before.replicas())) {
      // As a reassignment back, it waits for the leader's hand-over.
      elections
          .moved(topic, number, plan.towards(before.replicas()), partition.isr())
          .ifPresent(records::add);
      return;
    }
    List<Integer> inSync = new ArrayList<>(partition.isr());
    inSync.retainAll(before.replicas());
    if (inSync.isEmpty()) {
      if (!elections.allowsUnclean(topic)) {
        throw ReplicaPlacer.invalid(
            "Unable to revert partition assignment for "
                + topic.name()
                + ":"
                + number
                + " because it would require an unclean leader election.");
      }
      inSync.add(before.replicas().getFirst());
    }
    elections.moved(topic, number, before, inSync).ifPresent(records::add);
  }
}
