package io.barnabas.metadata.controller;

import io.barnabas.environment.Randomness;
import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.placement.ReplicaSpread;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides which brokers get the replicas of new partitions. */
record ReplicaPlacer(Randomness randomness) {
  /**
   * Spreads partitions over the brokers in service, and over their racks. Where those are too few,
   * brokers that are down get the remaining replicas, as in Kafka.
   */
  List<List<Integer>> place(ClusterImage image, int partitions, int replicationFactor) {
    List<Place> up = places(image, BrokerRegistration::takesNewReplicas);
    List<Place> down = places(image, broker -> !broker.isInService() && !broker.isCordoned());
    int open = up.size() + down.size();
    int registered = image.brokers().size();
    if (open < registered && (replicationFactor > open || up.isEmpty())) {
      throw unreplicable(
          replicationFactor,
          "%d of %d broker(s) have all their log directories cordoned, or are drained."
              .formatted(registered - open, registered));
    }
    check(replicationFactor, up.size(), open);
    int start = randomness.nextInt(up.size());
    if (replicationFactor <= up.size()) {
      return ReplicaSpread.over(up, partitions, replicationFactor, start);
    }
    List<List<Integer>> first = ReplicaSpread.over(up, partitions, up.size(), start);
    List<List<Integer>> rest =
        ReplicaSpread.over(down, partitions, replicationFactor - up.size(), 0);
    return IntStream.range(0, partitions)
        .mapToObj(it -> Stream.concat(first.get(it).stream(), rest.get(it).stream()).toList())
        .toList();
  }

  private static List<Place> places(ClusterImage image, Predicate<BrokerRegistration> isWanted) {
    Set<Integer> draining = Drains.of(image).brokers();
    return image.brokers().values().stream()
        .filter(isWanted)
        .filter(broker -> !draining.contains(broker.id()))
        .map(broker -> new Place(broker.id(), broker.rack()))
        .toList();
  }

  private static void check(int factor, int inService, int registered) {
    if (factor > registered) {
      throw unreplicable(
          factor,
          "The target replication factor of %d cannot be reached because only %d broker(s) are registered."
              .formatted(factor, registered));
    }
    if (inService == 0) {
      throw unreplicable(factor, "All brokers are currently fenced.");
    }
  }

  private static RefusedException unreplicable(int factor, String why) {
    return new RefusedException(
        ErrorCode.INVALID_REPLICATION_FACTOR,
        "Unable to replicate the partition " + factor + " time(s): " + why);
  }

  /** Checks the replicas a user chose for one partition. */
  static void checkManual(ClusterImage image, List<Integer> replicas, int expectedFactor) {
    checkManual(image, replicas);
    Drains.of(image).checkNewReplicas(replicas);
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
                + ", but no such broker is registered."
                + " The registered brokers are "
                + new TreeSet<>(image.brokers().keySet())
                + (broker == 0 ? "; none was started with node.id=0." : "."));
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
