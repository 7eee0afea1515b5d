package io.barnabas.simulator.cluster;

import io.barnabas.environment.simulated.SeededRandomness;
import io.barnabas.environment.simulated.SimulatedWorld;
import io.barnabas.simulator.Patience;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Something that happens to a healthy cluster under load, told from beginning to end. Afterwards
 * the run starts all nodes, mends links and disks, and requires that the cluster heals.
 */
interface Accident {
  /** Lets time pass, and throws a violation if the cluster does not cope meanwhile. */
  void happen(Scene scene);

  /** Whether a node has a reason in this accident to give a log up. */
  default boolean excuses(ClusterNode node) {
    return false;
  }

  /** To add an accident, add its line. */
  enum Kind {
    CLONED_NODE(ClonedNode::new),
    SLOW_SYNCS(() -> Accidents::slowSyncs),
    ONE_WAY_PARTITION(() -> Accidents::oneWayPartition),
    CLOCK_JUMP(() -> Accidents::clockJump),
    FULL_CONTROLLER_DISK(() -> Accidents::fullControllerDisk),
    REVERTED_FOLDER(() -> Accidents::revertedFolder),
    WIPED_DISK(() -> Accidents::wipedDisk),
    SAME_FILES_DELETED(() -> Accidents::sameFilesDeleted),
    OLDEST_SEGMENT_DELETED(() -> Accidents::oldestSegmentDeleted);

    @SuppressWarnings("ImmutableEnumChecker") // it has no state
    private final Supplier<Accident> factory;

    Kind(Supplier<Accident> factory) {
      this.factory = factory;
    }

    Accident create() {
      return factory.get();
    }
  }

  /**
   * What an accident works with.
   *
   * @param plainPartitions those whose checks can be told that records were deleted
   */
  record Scene(
      SimulatedWorld world,
      SimulatedCluster cluster,
      QuorumWitness quorum,
      Patience patience,
      SeededRandomness chance,
      List<SimulatedPartition> plainPartitions,
      Optional<Bucket> bucket) {
    void pass(int minMs, int maxMs) {
      patience.waitFor(() -> false, (minMs + chance.nextInt(maxMs - minMs)) * 1_000_000L);
    }

    /** Kills the active controller, starts it again, and waits for the next epoch's leader. */
    void restartActiveController() {
      int epoch = quorum.epoch();
      ClusterNode active = quorum.activeController();
      active.end(chance.chance(500));
      pass(0, 500);
      active.start();
      patience.poll(() -> quorum.epoch() > epoch, () -> "No controller is elected");
    }
  }
}
