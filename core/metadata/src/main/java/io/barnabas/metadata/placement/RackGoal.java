package io.barnabas.metadata.placement;

import io.barnabas.metadata.placement.ReplicaSpread.Place;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Requires a partition to span as many racks as it has replicas, or all racks if there are fewer.
 * Racks of brokers that are down still count. A broker without a known rack counts as a distinct
 * rack.
 */
public final class RackGoal {
  private final Map<Integer, String> racks = new HashMap<>();
  private final int rackCount;

  /**
   * Creates the goal for the registered brokers.
   *
   * @param leaving the brokers to drain
   */
  public RackGoal(Collection<Place> brokers, Set<Integer> leaving) {
    for (Place place : brokers) {
      if (place.rack() != null && !place.rack().isEmpty() && !leaving.contains(place.broker())) {
        racks.put(place.broker(), place.rack());
      }
    }
    rackCount = Set.copyOf(racks.values()).size();
  }

  /** Whether any placement could violate this goal. */
  public boolean applies() {
    return rackCount > 1;
  }

  /**
   * Returns how many more racks the replicas should span. A replica on a draining broker counts as
   * a distinct rack, since it can still move anywhere.
   */
  public int lacking(List<Integer> replicas) {
    if (!applies()) {
      return 0;
    }
    int spanned = 0;
    for (int i = 0; i < replicas.size(); i++) {
      String rack = racks.get(replicas.get(i));
      boolean isFirst = true;
      for (int before = 0; before < i && rack != null; before++) {
        isFirst &= !rack.equals(racks.get(replicas.get(before)));
      }
      spanned += isFirst ? 1 : 0;
    }
    return Math.max(0, Math.min(replicas.size(), rackCount) - spanned);
  }
}
