package io.barnabas.metadata.placement;

import io.barnabas.metadata.placement.Placement.Host;
import io.barnabas.metadata.placement.Placement.Part;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;

/** Balances each topic's preferred leaders across brokers, without moving data. */
record LeaderSpread(Placement placement) {
  void run() {
    for (boolean isChanging = true; isChanging; ) {
      isChanging = false;
      for (List<Part> topic : placement.topics()) {
        boolean hasPassed = false;
        for (Part part : topic) {
          hasPassed |= pass(part);
        }
        while (!hasPassed && passAlongAChain(topic)) {
          isChanging = true;
        }
        isChanging |= hasPassed;
      }
    }
  }

  /**
   * Moves leadership to a less loaded replica. Cluster-wide leader counts matter only if the
   * topic's balance gets no worse.
   */
  private boolean pass(Part part) {
    Host leader = placement.host(part.replicas.getFirst());
    if (leader == null || !part.isMovable()) {
      return false;
    }
    Host other = placement.leastLeading(part);
    int gap = leader.of(part.topic()).leads - other.of(part.topic()).leads;
    boolean isBetter = gap > 1 || (gap == 1 && leader.leads > other.leads + 1);
    if (isBetter) {
      placement.lead(part, other);
    }
    return isBetter;
  }

  /**
   * Shifts leadership between brokers that share no partition, through a chain of brokers whose
   * leader counts stay the same.
   */
  private boolean passAlongAChain(List<Part> parts) {
    String topic = parts.getFirst().topic();
    if (parts.size() < 2) {
      return false;
    }
    List<Host> leaders =
        placement.hosts().stream()
            .filter(it -> it.of(topic).leads > 1)
            .sorted(Comparator.<Host>comparingInt(it -> it.of(topic).leads).reversed())
            .toList();
    // Shared across searches: a broker that was a dead end for a busier leader is also a dead end
    // for the next.
    Set<Host> seen = new HashSet<>();
    return leaders.stream().anyMatch(first -> seen.add(first) && passFrom(first, topic, seen));
  }

  private boolean passFrom(Host first, String topic, Set<Host> seen) {
    Map<Host, Part> reachedBy = new HashMap<>();
    for (Queue<Host> open = new ArrayDeque<>(List.of(first)); !open.isEmpty(); ) {
      Host host = open.remove();
      if (host.of(topic).leads < first.of(topic).leads - 1) {
        for (Part part = reachedBy.get(host); part != null; part = reachedBy.get(host)) {
          Host before = Objects.requireNonNull(placement.host(part.replicas.getFirst()));
          placement.lead(part, host);
          host = before;
        }
        return true;
      }
      for (Part part : host.of(topic).parts) {
        if (part.isMovable() && part.replicas.getFirst() == host.id) {
          for (Host follower : placement.hostsOf(part)) {
            if (seen.add(follower)) {
              reachedBy.put(follower, part);
              open.add(follower);
            }
          }
        }
      }
    }
    return false;
  }
}
