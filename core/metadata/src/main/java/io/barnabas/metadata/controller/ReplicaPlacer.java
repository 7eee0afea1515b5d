package io.barnabas.metadata.controller;

import io.barnabas.environment.Randomness;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.placement.ReplicaSpread;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.HashSet;
import java.util.List;

/** Decides which brokers get the replicas of new partitions. */
final class ReplicaPlacer {
  private final Randomness randomness;

  ReplicaPlacer(Randomness randomness) {
    this.randomness = randomness;
  }

  /** Spreads partitions over the brokers that are alive, and over their racks. */
  List<List<Integer>> place(ClusterImage image, int partitions, int replicationFactor) {
    List<Place> brokers =
        image.brokers().values().stream()
            .filter(BrokerRegistration::takesNewReplicas)
            .map(broker -> new Place(broker.id(), broker.rack()))
            .toList();
    if (replicationFactor > brokers.size()) {
      throw new RefusedException(
          ErrorCode.INVALID_REPLICATION_FACTOR,
          "Unable to replicate the partition "
              + replicationFactor
              + " time(s): The target replication factor of "
              + replicationFactor
              + " cannot be reached because only "
              + brokers.size()
              + " broker(s) are registered.");
    }
    return ReplicaSpread.over(
        brokers, partitions, replicationFactor, randomness.nextInt(brokers.size()));
  }

  /** Checks the replicas a user chose for one partition. */
  static void checkManual(ClusterImage image, List<Integer> replicas, int expectedFactor) {
    checkManual(image, replicas);
    if (replicas.size() != expectedFactor) {
      throw invalid(
          "The manual partition assignment includes a partition with "
              + replicas.size()
              + " replica(s), but this is not consistent with previous partitions, which have "
              + expectedFactor
              + " replica(s).");
    }
  }

  /** Checks them where their number is free. */
  static void checkManual(ClusterImage image, List<Integer> replicas) {
    if (replicas.isEmpty()) {
      throw invalid("The manual partition assignment includes an empty replica list.");
    }
    for (int broker : replicas) {
      if (!image.brokers().containsKey(broker)) {
        throw invalid(
            "The manual partition assignment includes broker "
                + broker
                + ", but no such broker is registered.");
      }
    }
    if (new HashSet<>(replicas).size() < replicas.size()) {
      throw invalid("The manual partition assignment includes a broker more than once.");
    }
  }

  static RefusedException invalid(String message) {
    return new RefusedException(ErrorCode.INVALID_REPLICA_ASSIGNMENT, message);
  }
}
