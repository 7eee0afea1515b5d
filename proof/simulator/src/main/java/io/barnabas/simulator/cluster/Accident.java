package io.barnabas.simulator.cluster;

import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.cluster.Mix.Feature;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A scripted failure scenario for a healthy cluster under load. Afterwards the simulation starts
 * all nodes, repairs network links and disks, and requires the cluster to recover.
 */
interface Accident {
  /** Runs the scenario in virtual time, and throws a violation if the cluster misbehaves. */
  void happen(Scene scene);

  /** Whether this accident justifies the node quarantining a log. */
  default boolean excuses(ClusterNode node) {
    return false;
  }

  /** All accidents. To add one, add a constant here. */
  enum Kind {
    CLONED_NODE(ClonedNode::new),
    SLOW_SYNCS(() -> Accidents::slowSyncs),
    ONE_WAY_PARTITION(() -> Accidents::oneWayPartition),
    CLOCK_JUMP(() -> Accidents::clockJump),
    FULL_CONTROLLER_DISK(() -> Accidents::fullControllerDisk),
    REVERTED_FOLDER(() -> Accidents::revertedFolder),
    WIPED_DISK(() -> Accidents::wipedDisk),
    SAME_FILES_DELETED(() -> Accidents::sameFilesDeleted),
    OLDEST_SEGMENT_DELETED(() -> Accidents::oldestSegmentDeleted),
    UNMOUNTED_DIRECTORY(() -> DirectoryAccidents::unmounted, Feature.LOG_DIRECTORIES),
    HUNG_DIRECTORY(() -> DirectoryAccidents::hung, Feature.LOG_DIRECTORIES),
    LOST_METADATA_DIRECTORY(() -> DirectoryAccidents::metadataLost, Feature.SEPARATE_METADATA),
    COPIED_TWICE(() -> DirectoryAccidents::copiedTwice),
    FAILED_WRITE_BACK(() -> DirectoryAccidents::failedWriteBack),
    ONE_SLOW_BROKER(() -> SlowBrokers::onOneBroker, Feature.SEPARATE_METADATA),
    ALL_BROKERS_SLOW(() -> SlowBrokers::onAllBrokers, Feature.SEPARATE_METADATA),
    ISOLATED_LEADER(() -> Accidents::isolatedLeader);

    @SuppressWarnings("ImmutableEnumChecker") // it has no state
    private final Supplier<Accident> factory;

    @SuppressWarnings("ImmutableEnumChecker") // it is unmodifiable
    private final List<Feature> needs;

    Kind(Supplier<Accident> factory, Feature... needs) {
      this.factory = factory;
      this.needs = List.of(needs);
    }

    /** The features that a cluster must enable for this accident. */
    List<Feature> needs() {
      return needs;
    }

    Accident create() {
      return factory.get();
    }
  }

  /**
   * The cluster and helpers available to an accident.
   *
   * @param plainPartitions the partitions whose checks can allow for deleted records
   */
  record Scene(
      SimulatedWorld world,
      Site site,
      Patience patience,
      SeededRandomness chance,
      List<SimulatedPartition> plainPartitions) {
    SimulatedCluster cluster() {
      return site.cluster();
    }

    QuorumWitness quorum() {
      return site.quorum();
    }

    Optional<Bucket> bucket() {
      return site.bucket();
    }

    /** Returns three random brokers, excluding drained brokers. */
    List<ClusterNode> threeBrokers() {
      return Stream.generate(() -> chance.oneOf(cluster().brokers()))
          .filter(it -> !Drains.of(site.image()).brokers().contains(it.id()))
          .distinct()
          .limit(3)
          .toList();
    }

    void start(ClusterNode node) {
      node.start();
      patience.poll(node::isReady, () -> node + " does not start");
    }

    void shutDown(ClusterNode node) {
      patience.require(node.stop().toCompletableFuture()::isDone, node + " does not stop");
      node.end(false);
    }

    /** Stops the node by a random choice of clean shutdown, kill or power cut. */
    void endAnyhow(ClusterNode node) {
      if (chance.chance(400)) {
        shutDown(node);
      } else {
        node.end(chance.chance(500));
      }
    }

    void pass(int minMs, int maxMs) {
      patience.waitFor(() -> false, (minMs + chance.nextInt(maxMs - minMs)) * 1_000_000L);
    }

    /** Kills the active controller, starts it again, and waits for the next epoch's leader. */
    void restartActiveController() {
      int epoch = quorum().epoch();
      ClusterNode active = quorum().activeController();
      active.end(chance.chance(500));
      pass(0, 500);
      active.start();
      patience.poll(() -> quorum().epoch() > epoch, () -> "No controller is elected");
    }
  }
}
