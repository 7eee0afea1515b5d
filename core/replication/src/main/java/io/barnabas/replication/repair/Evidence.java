package io.barnabas.replication.repair;

import io.barnabas.log.Corruption;
import io.barnabas.log.DataLoss;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.integrity.Quarantine;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.Eligibility;
import io.barnabas.replication.FetchPartition;
import io.barnabas.replication.Reader;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.repair.Verdict.Finding;
import io.barnabas.replication.repair.Verdict.Peers;
import java.util.HashSet;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The evidence that a replica's log is corrupt or incomplete, and the resulting {@link Verdict}.
 * Confined to one shard.
 */
final class Evidence {
  private static final Logger LOG = LoggerFactory.getLogger(Evidence.class);
  private static final long NS_PER_MS = 1_000_000;
  static final long SEARCH_PAUSE_MS = 1_000;

  /** How long readers of missing or corrupt records wait for a replica that has them. */
  private static final long PATIENCE_MS = 30_000;

  private final ReplicaWorld world;
  private final int self;
  private final Supplier<LogIdentity> identity;
  private Assignment assignment;
  private DataLoss doubt = DataLoss.NONE;
  private @Nullable Damage damage;
  private long damagedNs;
  private @Nullable Succession comparison;

  /** When the log's first segments were found missing. Kept even if other damage is found later. */
  private OptionalLong lostStartNs = OptionalLong.empty();

  /** The leader epoch in which data loss is accepted, by the operator or after a log comparison. */
  private int lossAcceptedEpoch = -1;

  /**
   * The leader epoch in which this replica hands over to an eligible peer that has the lost start.
   */
  private int yieldingEpoch = -1;

  private long nextSearchNs;

  /**
   * The corrupt segments that no peer had. Reads keep reporting them, which must not hide other
   * corrupt segments.
   */
  private Set<Long> soughtSegments = Set.of();

  Evidence(ReplicaWorld world, Supplier<LogIdentity> identity, Assignment assignment) {
    this.world = world;
    this.self = world.brokers().self();
    this.identity = identity;
    this.assignment = assignment;
    searchIn(0);
    noteUnclean();
  }

  void apply(Assignment next) {
    if (next.leaderEpoch() != assignment.leaderEpoch()) {
      comparison = null;
    }
    if (next.partitionEpoch() != assignment.partitionEpoch()) {
      // Search again, as another replica may have returned. Replicas that lack their first segments
      // search at staggered times.
      searchInTurn(next);
    }
    assignment = next;
    noteUnclean();
  }

  private void searchInTurn(Assignment among) {
    int turn = staysEligible() && finding() == Finding.KEPT ? among.replicas().indexOf(self) : 0;
    searchIn(turn * SEARCH_PAUSE_MS);
  }

  /** Keeps a log that has just lost its start in the ISR, until the ISR can spare it. */
  void keepUntilSpare() {
    damage = Objects.requireNonNull(damage).as(Finding.KEPT);
    searchInTurn(assignment);
  }

  Verdict verdict(boolean isOpen) {
    return Verdict.of(finding(), Peers.of(assignment, self, staysEligible()), isOpen);
  }

  /** The standing of a replica that is waiting for a comparison or a repair. */
  Standing standing() {
    return !isReplaceable()
        ? Standing.ONLINE
        : staysEligible() ? Standing.SUSPENDED : Standing.LOST;
  }

  DataLoss doubt() {
    return doubt;
  }

  @Nullable Damage damage() {
    return damage;
  }

  void setDamage(@Nullable Damage next) {
    damage = next;
  }

  /** Records a possible loss, except on a partition's only replica, which continues regardless. */
  void suspect(DataLoss found) {
    doubt = isOnlyReplica() ? doubt : doubt.or(found);
  }

  boolean isOnlyReplica() {
    return assignment.replicas().size() == 1;
  }

  void clearDoubt() {
    doubt = DataLoss.NONE;
  }

  boolean isLossAccepted() {
    return lossAcceptedEpoch == assignment.leaderEpoch();
  }

  /** Returns whether the fetch added a follower to a running log comparison. */
  boolean onFetch(Reader follower, FetchPartition wanted) {
    return comparison != null
        && wanted.currentLeaderEpoch() == assignment.leaderEpoch()
        && comparison.onFetch(follower, wanted);
  }

  /**
   * Records damage, and returns true if the log was not already known to be damaged.
   *
   * @param epochs the leader epochs if the log fails to open; otherwise null
   */
  boolean noteDamage(Fault fault, @Nullable LeaderEpochs epochs, boolean isLeading) {
    if (isLostStart(fault) && !hasLostStart()) {
      lostStartNs = OptionalLong.of(world.shard().clock().monotonicNs());
    }
    Damage known = damage;
    boolean isNews = known == null || known.finding() == Finding.REPAIRED;
    if (isNews) {
      damagedNs = world.shard().clock().monotonicNs();
      LOG.error(
          "Replica of {} is {}: {}. {}",
          identity.get().topicPartition(),
          fault instanceof Fault.Diverged ? "diverged" : "corrupt",
          fault.text(),
          isReplaceable()
              ? "Its files stay as they are until a replica is found that has these records"
              : "No other replica is known to be complete, so its files stay as they are; see bin/barnabas verify");
    }
    Finding finding = Finding.DAMAGED;
    if (known != null && !isNews && epochs == null && !(fault instanceof Fault.Diverged)) {
      // A peer may have a newly reported segment, even if no peer had the earlier one.
      if (known.epochs() == null
          && (known.finding() != Finding.KEPT
              || (wasSought(fault) && !wasSought(known.fault()) && !known.isAtStart()))) {
        return false;
      }
      if (known.isAtStart()) {
        searchIn(0);
      }
      finding = known.finding();
    } else if (epochs == null && isLeading && !isReplaceable()) {
      finding = Finding.KEPT;
    }
    long foundMs = known == null || isNews ? world.shard().clock().wallMs() : known.foundMs();
    damage = new Damage(fault, finding, foundMs, epochs, 0);
    return isNews;
  }

  /** Re-evaluates the damage, which new metadata or retention can clear or reclassify. */
  void revise(@Nullable PartitionLog log) {
    if (damage == null || damage.finding() == Finding.REPAIRED) {
      return;
    }
    Peers peers = Peers.of(assignment, self);
    boolean yields = yieldingEpoch == assignment.leaderEpoch() && hasEligiblePeer();
    if (damage.isAtStart() && !hasInSyncPeer() && !yields) {
      damage = damage.as(Finding.KEPT); // the log has all recent records, so it need not wait
    } else if (damage.finding() == Finding.KEPT) {
      if (damage.corruption() instanceof Corruption.InSegment(long base, String _)
          && log != null
          && base < log.segments().first().baseOffset()) {
        damage = null; // retention has deleted the corrupt segment
      } else if (!damage.isLocal() && peers != Peers.NONE && peers != Peers.BEHIND) {
        damage = damage.as(Finding.DAMAGED);
      }
    }
  }

  /** Compares the logs of all replicas. Returns true once this log is open and none is better. */
  boolean findsNoneBetter(LogEnd end, boolean isOpen) {
    if (comparison == null) {
      comparison = new Succession(world, identity.get());
      LOG.warn(
          "Partition {} waits to compare the logs of replicas {}: the last in-sync replica may be incomplete ({}). unclean.leader.election.enable=true on the topic ends the wait",
          identity.get().topicPartition(),
          assignment.replicas(),
          Objects.requireNonNull(logFault()).text());
    }
    Corruption corruption =
        damage != null && damage.finding() == Finding.DAMAGED ? damage.corruption() : null;
    var own = new Succession.Own(end, isOpen, doubt, corruption);
    if (comparison.findsNoneBetter(own, assignment) && isOpen) {
      if (doubt.isLikely()) {
        LOG.error(
            "Partition {} continues at offset {}, as no replica has a longer log; later records may be lost: {}",
            identity.get().topicPartition(),
            own.end().offset(),
            doubt.reason());
      }
      lossAcceptedEpoch = assignment.leaderEpoch();
      return true;
    }
    return false;
  }

  /** Called when the log is accepted as it is, with the damage that it had when it was compared. */
  void onAccepted(@Nullable Damage compared) {
    clearDoubt();
    if (compared != null && compared.finding() == Finding.DAMAGED && damage != null) {
      damage = damage.as(Finding.KEPT);
    }
  }

  /**
   * Ends a repair once the log has caught up or regained its old length. Returns the repaired
   * damage, or null.
   */
  @Nullable Damage endRepair(boolean isCaughtUp, long endOffset) {
    Damage done = damage;
    if (done == null
        || done.finding() != Finding.REPAIRED
        || !(isCaughtUp
            || isOnlyReplica()
            || Peers.of(assignment, self) == Peers.BEHIND
            || endOffset >= done.oldEndOffset())) {
      return null;
    }
    damage = null;
    return done;
  }

  boolean isSearchDue() {
    return world.shard().clock().monotonicNs() >= nextSearchNs;
  }

  void searchIn(long delayMs) {
    nextSearchNs = world.shard().clock().monotonicNs() + delayMs * NS_PER_MS;
  }

  void onNotFound(long segment) {
    soughtSegments = new HashSet<>(soughtSegments);
    soughtSegments.add(segment);
  }

  /** Called before a repair changes the log's files. */
  void onLogEnded() {
    soughtSegments = Set.of();
    lostStartNs = OptionalLong.empty();
  }

  boolean awaitsLostStart() {
    return hasLostStart() && isRecent(lostStartNs.getAsLong());
  }

  /** Whether a repair is still possible. Even an incomplete peer may have the corrupt range. */
  boolean awaitsRepair() {
    return !isOnlyReplica() && (finding() != Finding.KEPT || isRecent(damagedNs));
  }

  private boolean isRecent(long foundNs) {
    return world.shard().clock().monotonicNs() - foundNs < PATIENCE_MS * NS_PER_MS;
  }

  void onStartAccepted() {
    lostStartNs = OptionalLong.empty();
    damage = damage != null && damage.isAtStart() ? null : damage;
  }

  boolean isReplaceable() {
    return assignment.hasCompleteReplicaBesides(self);
  }

  boolean hasInSyncPeer() {
    return assignment.isr().stream()
        .anyMatch(id -> id != self && !assignment.eligibility().isOffline(id));
  }

  private boolean hasEligiblePeer() {
    Eligibility all = assignment.eligibility();
    return all.eligible().stream()
        .anyMatch(id -> id != self && !all.isOffline(id) && world.brokers().isInService(id));
  }

  /**
   * Makes the only in-sync replica hand over. Returns false if no eligible replica can take over.
   */
  boolean yieldToEligible() {
    yieldingEpoch = hasEligiblePeer() ? assignment.leaderEpoch() : -1;
    return yieldingEpoch >= 0;
  }

  Finding finding() {
    Finding found = damage == null ? Finding.NONE : damage.finding();
    return found != Finding.DAMAGED && !doubt.isNone() ? Finding.INCOMPLETE : found;
  }

  @Nullable Fault logFault() {
    if (finding() == Finding.INCOMPLETE) {
      return new Fault.Incomplete(doubt);
    }
    return damage == null ? null : damage.fault();
  }

  /** A log that lacks only its start has all recent records, and may lead if its peers fail. */
  boolean staysEligible() {
    return damage != null && isLostStart(damage.fault()) && doubt.isNone();
  }

  boolean hasLostStart() {
    return lostStartNs.isPresent();
  }

  private void noteUnclean() {
    if (assignment.eligibility().allowsUnclean()) {
      lossAcceptedEpoch = assignment.leaderEpoch();
    }
  }

  private boolean wasSought(Fault fault) {
    return fault instanceof Fault.Corrupt(Corruption.InSegment found)
        && soughtSegments.contains(found.baseOffset());
  }

  private static boolean isLostStart(Fault fault) {
    return fault instanceof Fault.Corrupt(Corruption.MissingStart _);
  }

  Quarantine quarantine(Damage repaired) {
    return new Quarantine(
        identity.get(),
        repaired.fault() instanceof Fault.Diverged
            ? Quarantine.Reason.DIVERGED
            : Quarantine.Reason.CORRUPT,
        repaired.foundMs());
  }
}
