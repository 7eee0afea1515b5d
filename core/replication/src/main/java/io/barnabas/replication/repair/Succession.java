package io.barnabas.replication.repair;

import io.barnabas.log.LogIdentity;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.InSyncChanges;
import io.barnabas.replication.Reader;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.fetch.FetchPartition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the longest log when the last replica in sync is damaged. That replica stays the leader in
 * name and serves nothing; the fetches that it refuses tell how far the others are. It proposes the
 * best of them for the ISR, and can then hand over as usual. For one leader epoch.
 */
final class Succession {
  private static final Logger LOG = LoggerFactory.getLogger(Succession.class);
  private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);

  private final ReplicaWorld world;
  private final LogIdentity log;
  private final long beganNs;
  private final Map<Integer, Candidate> candidates = new TreeMap<>();
  private boolean isProposing;

  record Candidate(Reader follower, LogEnd end) {}

  Succession(ReplicaWorld world, LogIdentity log) {
    this.world = world;
    this.log = log;
    this.beganNs = world.shard().clock().monotonicNs();
  }

  /** Returns whether it is the follower's first. */
  boolean onFetch(Reader follower, FetchPartition wanted) {
    LogEnd end = new LogEnd(wanted.lastFetchedEpoch(), wanted.fetchOffset());
    return candidates.put(follower.brokerId(), new Candidate(follower, end)) == null;
  }

  boolean hasHeard(IntPredicate awaited, Assignment assignment) {
    return assignment.replicas().stream()
        .allMatch(
            id -> id == assignment.leader() || candidates.containsKey(id) || !awaited.test(id));
  }

  boolean isOverdue() {
    return world.shard().clock().monotonicNs() - beganNs > PATIENCE_NS;
  }

  Optional<Candidate> longest(Predicate<LogEnd> isEnough, Assignment assignment) {
    return candidates.values().stream()
        .filter(
            it ->
                assignment.replicas().contains(it.follower().brokerId()) && isEnough.test(it.end()))
        .max(
            Comparator.comparing(Candidate::end, LogEnd.ORDER)
                .thenComparing(it -> world.brokers().isInService(it.follower().brokerId())));
  }

  /** The metadata tell whether it has worked; until then it may be repeated. */
  void nominate(Candidate candidate, Assignment assignment) {
    if (isProposing) {
      return;
    }
    isProposing = true;
    Reader follower = candidate.follower();
    List<InSyncChanges.Member> isr =
        List.of(
            new InSyncChanges.Member(
                assignment.leader(), world.brokers().epochOf(assignment.leader())),
            new InSyncChanges.Member(follower.brokerId(), follower.brokerEpoch()));
    world
        .inSyncChanges()
        .propose(
            world.shard(),
            new InSyncChanges.Proposal(
                log.topicId(),
                log.topicPartition().partition(),
                assignment.leaderEpoch(),
                assignment.partitionEpoch(),
                isr))
        .whenComplete(
            (decision, _) -> {
              isProposing = false;
              if (decision != null) {
                LOG.warn(
                    "Partition {}: broker {} takes over with the longest log, which ends at offset {}",
                    log.topicPartition(),
                    follower.brokerId(),
                    candidate.end().offset());
              }
            });
  }
}
