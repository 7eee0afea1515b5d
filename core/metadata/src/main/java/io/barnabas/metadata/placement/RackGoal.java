package io.barnabas.metadata.placement;

import io.barnabas.environment.Internal;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A partition is to lie in as many racks as it has replicas, or in all. A broker that is down keeps
 * its rack among them. One whose rack is unknown may be in any.
 */
@Internal
public final class RackGoal {
  private final Map<Integer, String> racks = new HashMap<>();
  private final int rackCount;

  /**
   * Of these registered brokers.
   *
   * @param leaving those that are to be emptied
   */
  public RackGoal(Collection<Place> brokers, Set<Integer> leaving) {
    for (Place place : brokers) {
      if (place.rack() != null && !place.rack().isEmpty() && !leaving.contains(place.broker())) {
        racks.put(place.broker(), place.rack());
      }
    }
    rackCount = Set.copyOf(racks.values()).size();
  }

  /** Whether any placement could break it. */
  public boolean applies() {
    return rackCount > 1;
  }

  /** In how many more racks the replicas should be. One that leaves may still go anywhere. */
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
