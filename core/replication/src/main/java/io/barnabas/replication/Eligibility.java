package io.barnabas.replication;

import java.util.List;

/**
 * The factors besides the ISR that decide which replicas may lead a partition.
 *
 * @param eligible replicas that are out of sync, but have all committed records (KIP-966)
 * @param suspended replicas whose disks are full or have failed
 * @param lost replicas whose logs are corrupt or incomplete
 * @param allowsUnclean whether the operator accepts a leader that lacks committed records
 * @param uncleanEpoch no unclean election is known in a later leader epoch; -1 if none is known
 */
public record Eligibility(
    List<Integer> eligible,
    List<Integer> suspended,
    List<Integer> lost,
    boolean allowsUnclean,
    int uncleanEpoch) {
  public static final Eligibility IN_SYNC_ONLY =
      new Eligibility(List.of(), List.of(), List.of(), false, -1);

  public boolean isOffline(int replica) {
    return suspended.contains(replica) || lost.contains(replica);
  }
}
