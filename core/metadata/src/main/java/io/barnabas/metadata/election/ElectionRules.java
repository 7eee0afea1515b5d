package io.barnabas.metadata.election;

import java.util.function.IntPredicate;
import java.util.function.ToIntFunction;

/**
 * What an election goes by.
 *
 * @param inService whether a broker can lead now
 * @param isSlow whether a broker leads only if no other can
 * @param forgetful a broker that may have lost the end of its logs, and so is not eligible to lead
 *     what others have; {@link #NOBODY} if all remember
 * @param minInSync below this many in sync, those that were in sync last stay eligible
 * @param keepsEligible whether the cluster keeps eligible leader replicas (KIP-966)
 * @param prefersFirst whether the first of the replicas takes over from a leader that works
 * @param allowsUnclean whether one that may lack committed records leads rather than nobody
 */
record ElectionRules(
    IntPredicate inService,
    IntPredicate isSlow,
    int forgetful,
    ToIntFunction<ReplicaPlan> minInSync,
    boolean keepsEligible,
    boolean prefersFirst,
    boolean allowsUnclean) {
  static final int NOBODY = -1;

  ElectionRules preferringFirst() {
    return new ElectionRules(
        inService, isSlow, forgetful, minInSync, keepsEligible, true, allowsUnclean);
  }

  ElectionRules allowingUnclean() {
    return new ElectionRules(
        inService, isSlow, forgetful, minInSync, keepsEligible, prefersFirst, true);
  }
}
