package io.barnabas.metadata.election;

import io.barnabas.environment.Clock;
import io.barnabas.metadata.image.PartitionImage;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * The last report of each broker to the active controller, and the hand-overs that the response to
 * its next one will ask for. Confined to the controller's shard.
 */
public final class BrokerReports {
  /** A broker whose report is older than a heartbeat may be dead itself. */
  private static final long FRESH_NS = 3_000_000_000L;

  private final Clock clock;
  private final Map<Integer, Received> byBroker = new HashMap<>();
  private final Map<Integer, Set<PartitionId>> handOvers = new HashMap<>();

  private record Received(BrokerReport report, long timeNs) {}

  public BrokerReports(Clock clock) {
    this.clock = clock;
  }

  public void add(int broker, BrokerReport report) {
    byBroker.put(broker, new Received(report, clock.monotonicNs()));
  }

  public void retain(IntPredicate brokers) {
    byBroker.keySet().removeIf(it -> !brokers.test(it));
    handOvers.keySet().retainAll(byBroker.keySet());
  }

  public void askForHandOver(int leader, PartitionId partition) {
    handOvers.computeIfAbsent(leader, _ -> new LinkedHashSet<>()).add(partition);
  }

  public Set<PartitionId> takeHandOvers(int leader) {
    return Objects.requireNonNullElse(handOvers.remove(leader), Set.of());
  }

  /** Kafka's brokers send no reports, and can't hand over. */
  public boolean hasReported(int broker) {
    return byBroker.containsKey(broker);
  }

  public boolean hasSlowDisk(int broker) {
    Received last = byBroker.get(broker);
    return last != null && last.report().hasSlowDisk();
  }

  /** Whether a broker has just said that it can't fetch from a leader. */
  public boolean isCut(int follower, int leader) {
    Received last = byBroker.get(follower);
    return last != null
        && clock.monotonicNs() - last.timeNs() < FRESH_NS
        && last.report().unreachable().contains(leader);
  }

  /** Whether the reports bear out a leader that blames a cut for a smaller ISR. */
  boolean confirmCut(PartitionImage partition, List<Integer> newIsr, int minInSync) {
    List<Integer> isr = partition.isr();
    List<Integer> cut =
        partition.replicas().stream().filter(it -> isCut(it, partition.leader())).toList();
    int cutInSync = (int) cut.stream().filter(isr::contains).count();
    Predicate<Integer> leaves =
        switch (EarlyVerdict.onCut(
            partition.replicas().size(), isr.size(), cut.size(), cutInSync, minInSync)) {
          case STAY, WAIT -> _ -> false;
          case LEAVE -> cut::contains;
          case HAND_OVER -> it -> it == partition.leader();
        };
    return newIsr.equals(isr.stream().filter(leaves.negate()).toList())
        && newIsr.stream().noneMatch(one -> newIsr.stream().anyMatch(other -> isCut(one, other)));
  }
}
