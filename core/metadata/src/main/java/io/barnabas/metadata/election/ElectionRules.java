package io.barnabas.metadata.election;

import io.barnabas.metadata.image.PartitionImage;
import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What an election goes by.
 *
 * @param inService whether a broker can lead now
 * @param reports what the brokers have told the active controller; null elsewhere
 * @param forgetful a broker that may have lost the end of its logs, and so is not eligible to lead
 *     what others have; {@link #NOBODY} if all remember
 * @param minInSync below this many in sync, those that were in sync last stay eligible
 * @param keepsEligible whether the cluster keeps eligible leader replicas (KIP-966)
 * @param prefersFirst whether the first of the replicas takes over from a leader that works
 * @param allowsUnclean whether one that may lack committed records leads rather than nobody
 */
record ElectionRules(
    IntPredicate inService,
    @Nullable BrokerReports reports,
    int forgetful,
    ToIntFunction<ReplicaPlan> minInSync,
    boolean keepsEligible,
    boolean prefersFirst,
    boolean allowsUnclean) {
  static final int NOBODY = -1;

  /** Whether a broker leads only if no other can. */
  boolean isSlow(int broker) {
    return reports != null && reports.hasSlowDisk(broker);
  }

  /** Only a living leader knows whether its successor has all that it has acknowledged. */
  boolean awaitsHandOverOf(PartitionImage partition) {
    int leader = partition.leader();
    return reports != null
        && reports.hasReported(leader)
        && inService.test(leader)
        && !partition.replicaSet().isOffline(leader);
  }

  ElectionRules preferringFirst() {
    return new ElectionRules(
        inService, reports, forgetful, minInSync, keepsEligible, true, allowsUnclean);
  }

  ElectionRules allowingUnclean() {
    return new ElectionRules(
        inService, reports, forgetful, minInSync, keepsEligible, prefersFirst, true);
  }
}
