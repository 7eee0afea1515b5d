package io.barnabas.replication.repair;

import io.barnabas.environment.Stages;
import io.barnabas.log.Corruption;
import io.barnabas.log.DataLoss;
import io.barnabas.log.LogIdentity;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.FetchPartition;
import io.barnabas.replication.InSyncChanges;
import io.barnabas.replication.Reader;
import io.barnabas.replication.ReplicaWorld;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the longest log when the last in-sync replica is damaged. That replica stays the nominal
 * leader and rejects all fetches, but learns the followers' log ends from them. It proposes the
 * best follower for the ISR, and can then hand over as usual. An instance serves one leader epoch.
 */
final class Succession {
  private static final Logger LOG = LoggerFactory.getLogger(Succession.class);
  private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);

  private final ReplicaWorld world;
  private final LogIdentity log;
  private final long beganNs;
  private final Map<Integer, Candidate> candidates = new TreeMap<>();
  private boolean isProposing;

  private record Candidate(Reader follower, LogEnd end) {}

  /** The leader's own log, and what is wrong with it. */
  record Own(LogEnd end, boolean isOpen, DataLoss loss, @Nullable Corruption corruption) {
    /**
     * Whether another log is better. After a merely possible loss, a log with a later epoch is not,
     * because that epoch's records may never have been committed.
     */
    boolean yieldsTo(LogEnd other, boolean isUnclean) {
      if (corruption == null) {
        return other.covers(end)
            && other.offset() > end.offset()
            && (loss.isLikely() || end.epoch() < 0 || other.epoch() == end.epoch());
      }
      // An equally long log that ends in an earlier epoch has diverged, unless this log's epochs
      // are corrupt.
      return (corruption instanceof Corruption.EpochMismatch
              ? other.offset() >= end.offset()
              : other.covers(end))
          || (!isOpen && isUnclean);
    }
  }

  Succession(ReplicaWorld world, LogIdentity log) {
    this.world = world;
    this.log = log;
    this.beganNs = world.shard().clock().monotonicNs();
  }

  /** Records a follower's log end. Returns whether this is the follower's first fetch. */
  boolean onFetch(Reader follower, FetchPartition wanted) {
    LogEnd end = new LogEnd(wanted.lastFetchedEpoch(), wanted.fetchOffset());
    return candidates.put(follower.brokerId(), new Candidate(follower, end)) == null;
  }

  /**
   * Nominates the best log once enough replicas have fetched. Returns true if enough have, and none
   * has a better log.
   */
  boolean findsNoneBetter(Own own, Assignment assignment) {
    if (!hasHeardEnough(own, assignment)) {
      return false;
    }
    Optional<Candidate> best =
        candidates.values().stream()
            .filter(it -> assignment.replicas().contains(it.follower().brokerId()))
            .filter(it -> own.yieldsTo(it.end(), assignment.eligibility().allowsUnclean()))
            .max(
                Comparator.comparing(Candidate::end, LogEnd.ORDER)
                    .thenComparing(it -> world.brokers().isInService(it.follower().brokerId())));
    best.ifPresent(it -> nominate(it, assignment));
    return best.isEmpty();
  }

  /** After a likely loss, waits for all replicas, because any of them may have the lost records. */
  private boolean hasHeardEnough(Own own, Assignment assignment) {
    boolean isUnclean = assignment.eligibility().allowsUnclean();
    boolean needsAll = !isUnclean && (own.loss().isLikely() || !own.isOpen());
    return assignment.replicas().stream()
            .filter(
                id -> id != assignment.leader() && (!isUnclean || world.brokers().isInService(id)))
            .allMatch(candidates::containsKey)
        || (!needsAll && world.shard().clock().monotonicNs() - beganNs > PATIENCE_NS);
  }

  /** Proposes the candidate for the ISR. May be repeated until the metadata shows the change. */
  private void nominate(Candidate candidate, Assignment assignment) {
    if (isProposing) {
      return;
    }
    Reader follower = candidate.follower();
    List<InSyncChanges.Member> isr =
        List.of(
            new InSyncChanges.Member(
                assignment.leader(), world.brokers().epochOf(assignment.leader())),
            new InSyncChanges.Member(follower.brokerId(), follower.brokerEpoch()));
    var proposal =
        new InSyncChanges.Proposal(
            log.topicId(),
            log.topicPartition().partition(),
            assignment.leaderEpoch(),
            assignment.partitionEpoch(),
            isr,
            null);
    isProposing = true;
    Stages.whenDone(
        Stages.attempt(() -> world.inSyncChanges().propose(world.shard(), proposal)),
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
