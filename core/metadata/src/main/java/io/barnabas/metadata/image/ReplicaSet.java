package io.barnabas.metadata.image;

import io.barnabas.protocol.primitive.Uuid;
import java.util.Collections;
import java.util.List;

/**
 * Lists the brokers that have a partition.
 *
 * @param replicas all of them, the preferred leader first
 * @param isr those in sync
 * @param adding those a reassignment adds
 * @param removing those a reassignment takes away
 * @param directories the log folder of each replica, in the order of {@code replicas}
 * @param eligibleLeaders out of sync, but complete up to the high watermark (KIP-966)
 * @param lastKnownLeaders the last leader, when there is none eligible (KIP-966)
 */
public record ReplicaSet(
    List<Integer> replicas,
    List<Integer> isr,
    List<Integer> adding,
    List<Integer> removing,
    List<Uuid> directories,
    List<Integer> eligibleLeaders,
    List<Integer> lastKnownLeaders) {
  /** A folder that the broker chooses itself (KIP-858). */
  public static final Uuid UNASSIGNED_DIRECTORY = new Uuid(0, 1);

  /** The folder of a replica that was placed by a release that did not say where. */
  public static final Uuid MIGRATING_DIRECTORY = new Uuid(0, 0);

  /** The folder of a replica whose broker can't find it. */
  public static final Uuid LOST_DIRECTORY = new Uuid(0, 2);

  /**
   * The folder of a replica whose log is complete, but whose disk takes no writes. To Kafka it is
   * some offline folder.
   */
  public static final Uuid SUSPENDED_DIRECTORY = new Uuid(0x4261726e61626173L, 1);

  public ReplicaSet {
    replicas = List.copyOf(replicas);
    isr = isr.equals(replicas) ? replicas : List.copyOf(isr);
    adding = List.copyOf(adding);
    removing = List.copyOf(removing);
    directories = List.copyOf(directories);
    eligibleLeaders = List.copyOf(eligibleLeaders);
    lastKnownLeaders = List.copyOf(lastKnownLeaders);
    if (directories.size() != replicas.size()) {
      directories = Collections.nCopies(replicas.size(), MIGRATING_DIRECTORY);
    }
  }

  /** As in Kafka, replicas that a reassignment is adding do not count. */
  public int replicationFactor() {
    return replicas.size() - adding.size();
  }

  /** The log folder of one of the replicas. */
  public Uuid directoryOf(int replica) {
    return directories.get(replicas.indexOf(replica));
  }

  /** Whether its broker has said that a replica can't lead. */
  public boolean isOffline(int replica) {
    return replicas.contains(replica)
        && (directoryOf(replica).equals(LOST_DIRECTORY)
            || directoryOf(replica).equals(SUSPENDED_DIRECTORY));
  }

  /** The replicas that are said to be in a folder. */
  public List<Integer> in(Uuid directory) {
    return directories.contains(directory)
        ? replicas.stream().filter(id -> directoryOf(id).equals(directory)).toList()
        : List.of();
  }
}
