package io.barnabas.zookeeper.layout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.protocol.metadata.PartitionRecord;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;

/** Reads and writes the znode that says who leads a partition and who is in sync. */
final class PartitionState {
  private static final String RECOVERY = "leader_recovery_state";

  /**
   * A field of ours, which Kafka ignores. It is there only for brokers with several directories.
   */
  private static final String DIRECTORIES = "directories";

  private PartitionState() {}

  /** The partition without its topic and number. One that has no state yet is given its first. */
  static PartitionRecord read(Mirror mirror, String path, ReplicaPlan plan, ClusterImage brokers) {
    Json state = mirror.json(path);
    PartitionRecord partition =
        new PartitionRecord()
            .replicas(plan.replicas())
            .addingReplicas(plan.adding())
            .removingReplicas(plan.removing())
            .directories(
                plan.replicas().stream()
                    .map(id -> directory(state.at(DIRECTORIES), id, brokers))
                    .toList());
    return mirror
        .find(path)
        .map(znode -> found(partition, state).partitionEpoch(znode.version()))
        .orElseGet(() -> first(partition, brokers));
  }

  /** Kafka has -2 as the leader of what it deletes; before 1.1 it let the set in sync run empty. */
  private static PartitionRecord found(PartitionRecord partition, Json state) {
    return partition
        .leader(Math.max(PartitionImage.NO_LEADER, state.number("leader")))
        .leaderEpoch(state.number("leader_epoch"))
        .isr(partition.replicas().size() == 1 ? partition.replicas() : state.numbers("isr"))
        .leaderRecoveryState((byte) (state.has(RECOVERY) ? state.number(RECOVERY) : 0));
  }

  /** Where no replica works, all are in sync: there are no records to lack. */
  private static PartitionRecord first(PartitionRecord partition, ClusterImage image) {
    List<Integer> working =
        partition.replicas().stream()
            .map(image.brokers()::get)
            .filter(it -> it != null && it.isInService())
            .map(BrokerRegistration::id)
            .toList();
    return partition
        .leaderEpoch(0)
        .partitionEpoch(0)
        .leader(working.isEmpty() ? PartitionImage.NO_LEADER : working.getFirst())
        .isr(working.isEmpty() ? partition.replicas() : working);
  }

  private static Uuid directory(Json named, int broker, ClusterImage image) {
    String id = Integer.toString(broker);
    return named.has(id) ? named.value(id, Uuid::parse) : obviousDirectory(broker, image);
  }

  private static Uuid obviousDirectory(int id, ClusterImage image) {
    BrokerRegistration broker = image.brokers().get(id);
    return broker == null ? ReplicaSet.MIGRATING_DIRECTORY : broker.directoryOfNewReplica();
  }

  static String text(PartitionImage partition, ClusterImage image) {
    ObjectNode state =
        Json.ofVersion(1)
            .put("controller_epoch", EpochOffsets.epochOf(image.offset()))
            .put("leader", partition.leader())
            .put("leader_epoch", partition.leaderEpoch());
    partition.isr().forEach(state.putArray("isr")::add);
    if (partition.leaderRecoveryState() != 0) {
      state.put(RECOVERY, partition.leaderRecoveryState());
    }
    for (int i = 0; i < partition.replicas().size(); i++) {
      int broker = partition.replicas().get(i);
      Uuid directory = partition.replicaSet().directories().get(i);
      if (!directory.equals(obviousDirectory(broker, image))
          && !directory.equals(ReplicaSet.MIGRATING_DIRECTORY)) {
        state.withObjectProperty(DIRECTORIES).put(Integer.toString(broker), directory.toString());
      }
    }
    return state.toString();
  }
}
