package io.barnabas.metadata.controller.node;

import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.election.Elections;
import io.barnabas.metadata.election.Remainder;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AssignReplicasToDirsRequest;
import io.barnabas.protocol.message.AssignReplicasToDirsResponse;
import io.barnabas.protocol.message.AssignReplicasToDirsResponse.DirectoryData;
import io.barnabas.protocol.message.AssignReplicasToDirsResponse.PartitionData;
import io.barnabas.protocol.message.AssignReplicasToDirsResponse.TopicData;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.metadata.BrokerRegistrationChangeRecord;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides what follows from a broker's word about its log directories (KIP-858). The controller
 * knows where each replica is, so that others lead when one disk fails and its broker lives on. For
 * one request.
 */
public final class ReplicaDirectories {
  /** The tag of each {@link Remainder}, in their order. */
  private static final int FIRST_IF_SPARE_TAG = 10_000;

  private final Elections elections;
  private final ClusterImage image;
  private final List<Message> records = new ArrayList<>();

  public ReplicaDirectories(Elections elections, ClusterImage image) {
    this.elections = elections;
    this.image = image;
  }

  /**
   * Marks a partition whose replica is only slow or stalled. Its broker's metadata may be out of
   * date, so the controller checks that the replica can be spared.
   */
  public static RawTaggedField ifSpare(Remainder remainder) {
    int offset =
        switch (remainder) {
          case TWO -> 0;
          case MINIMUM -> 1;
          case ONE -> 2;
        };
    return TaggedFields.empty(FIRST_IF_SPARE_TAG + offset);
  }

  /** Decides AssignReplicasToDirs; errors are given partition by partition. */
  public ControllerResult<AssignReplicasToDirsResponse> assign(
      AssignReplicasToDirsRequest request) {
    BrokerRegistration broker = image.brokers().get(request.brokerId());
    if (broker == null || broker.epoch() != request.brokerEpoch()) {
      return new ControllerResult<>(
          List.of(),
          new AssignReplicasToDirsResponse().errorCode(ErrorCode.STALE_BROKER_EPOCH.code()));
    }
    List<DirectoryData> results = new ArrayList<>();
    for (AssignReplicasToDirsRequest.DirectoryData directory : request.directories()) {
      Uuid id = directory.id();
      results.add(
          new DirectoryData()
              .id(id)
              .topics(directory.topics().stream().map(it -> assign(broker, id, it)).toList()));
    }
    return new ControllerResult<>(records, new AssignReplicasToDirsResponse().directories(results));
  }

  private TopicData assign(
      BrokerRegistration broker, Uuid directory, AssignReplicasToDirsRequest.TopicData wanted) {
    TopicImage topic = image.topics().find(wanted.topicId());
    List<PartitionData> results = new ArrayList<>();
    for (AssignReplicasToDirsRequest.PartitionData partition : wanted.partitions()) {
      int number = partition.partitionIndex();
      ErrorCode error =
          topic == null ? ErrorCode.UNKNOWN_TOPIC_ID : assign(broker, directory, topic, partition);
      results.add(new PartitionData().partitionIndex(number).errorCode(error.code()));
    }
    return new TopicData().topicId(wanted.topicId()).partitions(results);
  }

  private ErrorCode assign(
      BrokerRegistration broker,
      Uuid directory,
      TopicImage topic,
      AssignReplicasToDirsRequest.PartitionData wanted) {
    int number = wanted.partitionIndex();
    PartitionImage partition = topic.partition(number);
    if (partition == null) {
      return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }
    if (!partition.replicas().contains(broker.id())) {
      return ErrorCode.NOT_LEADER_OR_FOLLOWER;
    }
    for (Remainder remainder : Remainder.values()) {
      // A follower may have been elected since it asked. Only a long stall keeps that from it.
      boolean mayHaveLed = remainder == Remainder.TWO && partition.leader() == broker.id();
      if (TaggedFields.has(wanted.unknownTaggedFields(), ifSpare(remainder).tag())
          && (mayHaveLed
              || !elections.canSpare(topic, number, broker.id(), _ -> true, remainder))) {
        return ErrorCode.NOT_ENOUGH_REPLICAS;
      }
    }

    elections.withReplicaIn(topic, number, broker, directory).ifPresent(records::add);
    return ErrorCode.NONE;
  }

  /** The records that follow from the directories that a heartbeat calls failed. */
  public List<Message> onHeartbeat(BrokerRegistration broker, BrokerHeartbeatRequest heartbeat) {
    List<Uuid> failed = heartbeat.offlineLogDirs();
    List<Uuid> working = broker.logDirs().stream().filter(id -> !failed.contains(id)).toList();
    if (working.size() < broker.logDirs().size()) {
      image.topics().all().forEach(topic -> dropReplicas(topic, broker.id(), failed));
      // A record can't say that none is left.
      if (!working.isEmpty()) {
        records.add(change(broker).logDirs(working));
      }
    }

    return records;
  }

  private void dropReplicas(TopicImage topic, int broker, List<Uuid> failed) {
    for (int number = 0; number < topic.partitions().size(); number++) {
      ReplicaSet replicas = topic.partitions().get(number).replicaSet();
      if (replicas.replicas().contains(broker) && failed.contains(replicas.directoryOf(broker))) {
        elections.withoutReplica(topic, number, broker).ifPresent(records::add);
      }
    }
  }

  private static BrokerRegistrationChangeRecord change(BrokerRegistration broker) {
    return new BrokerRegistrationChangeRecord().brokerId(broker.id()).brokerEpoch(broker.epoch());
  }
}
