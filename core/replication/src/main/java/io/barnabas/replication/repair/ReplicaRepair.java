package io.barnabas.replication.repair;

import io.barnabas.log.DataLoss;
import io.barnabas.log.FileChange;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.integrity.Quarantine;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.Reader;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.fetch.FetchPartition;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what becomes of a replica whose log is corrupt or may be incomplete. To be used on the
 * partition's shard.
 *
 * <pre>
 * another replica is complete:  idle -> lost in the metadata -> incomplete: follows on
 *                                                            -> corrupt: quarantined, fetched again
 * none is:                      idle -> {@link Succession} -> a longer log is found: as above
 *                                                          -> none is: leads as the last copy
 * </pre>
 */
public final class ReplicaRepair {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaRepair.class);

  private final ReplicaWorld world;
  private final Host host;
  private Assignment assignment;
  private DataLoss loss = DataLoss.NONE;
  private @Nullable Corruption corruption;
  private @Nullable Refetch refetch;
  private @Nullable Succession succession;
  private boolean leadsAsLastCopy;
  private boolean isAcceptingLog;

  /** The partition that the replica is of. */
  public interface Host {
    LogIdentity identity();

    /** The log, once it is open. */
    Optional<PartitionLog> log();

    /** Whether the log is open, or can't be opened for now. */
    boolean isSettled();

    /** How far the log reached, for all that checkpoints and journal tell. */
    LogEnd knownEnd();

    /** Completes when the checkpoints claim no more than the log has. */
    CompletionStage<Void> onCut();

    /** Moves the log aside and begins an empty one. */
    void replaceLog(Quarantine quarantine);

    /** The replica's fault, or whether it may take up its role, may have changed. */
    void onHealthChanged();
  }

  private record Corruption(Quarantine.Reason reason, String finding) {}

  /** Until it is over, a late fetch from the old log's end could get the new log into the ISR. */
  private record Refetch(Quarantine quarantine, String finding, long oldEndOffset) {}

  public ReplicaRepair(ReplicaWorld world, Assignment assignment, Host host) {
    this.world = world;
    this.assignment = assignment;
    this.host = host;
  }

  public void apply(Assignment next) {
    if (next.leaderEpoch() != assignment.leaderEpoch()) {
      succession = null;
    }
    assignment = next;
    leadsAsLastCopy =
        corruption != null && (isOnlyReplica() || (leadsAsLastCopy && isLastLeader()));
  }

  /** The end of the log may be missing. A partition's only replica goes on with what it has. */
  public void suspect(DataLoss found) {
    if (!isOnlyReplica()) {
      loss = loss.or(found);
    }
  }

  /**
   * Notes corruption; returns whether that is news.
   *
   * @param isLeading whether the replica serves as the leader just now
   */
  public boolean onCorruption(Quarantine.Reason reason, String finding, boolean isLeading) {
    if (corruption != null) {
      return false;
    }
    corruption = new Corruption(reason, finding);
    leadsAsLastCopy = isOnlyReplica() || (isLeading && isLastLeader());
    LOG.error(
        "Replica of {} is {}: {}. {}",
        partition(),
        reason.name().toLowerCase(Locale.ROOT),
        finding,
        isReplaceable()
            ? "It leaves the ISR, keeps its files aside and fetches from the leader again"
            : "No other replica is known to be complete, so its files stay as they are; see bin/barnabas verify");
    return true;
  }

  /** The operator has put the files right: a log that could not be opened was. */
  public void onRestored() {
    corruption = null;
  }

  /** Hears a follower's fetch, which is refused while the log is damaged. */
  public void onFetch(Reader follower, FetchPartition wanted) {
    if (succession != null
        && wanted.currentLeaderEpoch() == assignment.leaderEpoch()
        && succession.onFetch(follower, wanted)) {
      review();
    }
  }

  public void onCaughtUp() {
    Refetch done = refetch;
    if (done != null && corruption == null) {
      refetch = null;
      LOG.info(
          "Replica of {} is repaired; its old files are in {}",
          partition(),
          done.quarantine().folder());
      if (isReplaceable()) {
        CompletionStage<Boolean> _ =
            world
                .shard()
                .disk()
                .lane(partition().hashCode())
                .submit(FileChange.work(done.quarantine()::deleteEarlier));
      }
      host.onHealthChanged();
    }
  }

  public boolean isReplaceable() {
    return assignment.hasCompleteReplicaBesides(world.brokers().self());
  }

  /** Whether the log may begin later than it should, because a file is gone. */
  public boolean mayHaveLostStart() {
    return corruption != null && MissingSegments.isFinding(corruption.finding());
  }

  /** Whether the replica may lead or fetch as the metadata say. */
  public boolean mayTakeRole() {
    return loss.isNone() && (corruption == null || leadsAsLastCopy);
  }

  /** Whether the log has yet to be compared with other replicas; a restart must not forget that. */
  public boolean isInDoubt() {
    return !loss.isNone() && !isAcceptingLog;
  }

  public Optional<ReplicaFault> fault() {
    if (corruption == null && loss.isNone() && refetch == null) {
      return Optional.empty();
    }
    String cause =
        corruption != null
            ? corruption.finding()
            : refetch != null ? refetch.finding() : loss.reason();
    ReplicaFault.Kind kind =
        corruption == null && refetch == null && !loss.isLikely()
            ? ReplicaFault.Kind.UNPROVEN_LOG
            : ReplicaFault.Kind.CORRUPT_LOG;
    return Optional.of(
        new ReplicaFault(isReplaceable() ? Standing.LOST : Standing.ONLINE, kind, cause));
  }

  /** Takes the next step, if one is due. */
  public void review() {
    if (!host.isSettled() || isAcceptingLog) {
      return;
    }
    if (corruption == null && loss.isNone()) {
      reviewRefetch();
    } else if (hasHandedOver()) {
      repair();
    } else if (isLastLeader() && !mayTakeRole()) {
      findSuccessor();
    }
  }

  private void reviewRefetch() {
    if (refetch != null
        && (isLastLeader()
            || host.log().map(PartitionLog::writtenOffset).orElse(-1L) >= refetch.oldEndOffset())) {
      onCaughtUp();
    }
  }

  private boolean hasHandedOver() {
    int self = world.brokers().self();
    return assignment.eligibility().lost().contains(self)
        && !assignment.isr().contains(self)
        && assignment.leader() != Assignment.NO_LEADER;
  }

  private void repair() {
    if (corruption != null) {
      Quarantine quarantine =
          new Quarantine(host.identity(), corruption.reason(), world.shard().clock().wallMs());
      refetch = new Refetch(quarantine, corruption.finding(), ownEnd().offset());
      corruption = null;
      loss = DataLoss.NONE;
      LOG.warn(
          "Moving {} to {}, to fetch it again from broker {}",
          host.identity().folder(),
          quarantine.folder(),
          assignment.leader());
      host.replaceLog(quarantine);
    } else if (host.log().isPresent()) {
      acceptLog();
    }
  }

  private void acceptLog() {
    isAcceptingLog = true;
    host.onCut()
        .thenRun(
            () -> {
              isAcceptingLog = false;
              loss = DataLoss.NONE;
              host.onHealthChanged();
            });
  }

  private void findSuccessor() {
    if (succession == null) {
      succession = new Succession(world, host.identity());
      LOG.warn(
          "Partition {} waits to compare the logs of replicas {}: the last in-sync replica may be incomplete ({}). unclean.leader.election.enable=true on the topic ends the wait",
          partition(),
          assignment.replicas(),
          fault().orElseThrow().cause());
    }
    Succession search = succession;
    if ((host.log().isPresent() || corruption != null) && hasHeardEnough(search)) {
      search
          .longest(this::isBetter, assignment)
          .ifPresentOrElse(best -> search.nominate(best, assignment), this::leadAsLastCopy);
    }
  }

  /**
   * Where records are likely gone, the replica that has not been heard may be the one that has
   * them.
   */
  private boolean hasHeardEnough(Succession search) {
    boolean needsAll =
        !assignment.eligibility().allowsUnclean() && (loss.isLikely() || host.log().isEmpty());
    return search.hasHeard(
            id -> !assignment.eligibility().allowsUnclean() || world.brokers().isInService(id),
            assignment)
        || (!needsAll && search.isOverdue());
  }

  /**
   * A later epoch may consist of records that were never committed, so a mere doubt does not yield
   * to it.
   */
  private boolean isBetter(LogEnd other) {
    LogEnd own = ownEnd();
    if (corruption != null) {
      // As long a log that ends in an earlier epoch has diverged, unless this epoch is the fault.
      boolean isEpochInDoubt = corruption.finding().contains(LeaderEpochs.FILE_NAME);
      return (isEpochInDoubt ? other.offset() >= own.offset() : other.covers(own))
          || (host.log().isEmpty() && assignment.eligibility().allowsUnclean());
    }
    return other.covers(own)
        && other.offset() > own.offset()
        && (loss.isLikely() || own.epoch() < 0 || other.epoch() == own.epoch());
  }

  private void leadAsLastCopy() {
    if (host.log().isEmpty()) {
      return;
    }
    if (loss.isLikely()) {
      LOG.error(
          "Partition {} goes on at offset {}, as no replica has more; later records may be lost: {}",
          partition(),
          ownEnd().offset(),
          loss.reason());
    }
    leadsAsLastCopy = corruption != null;
    acceptLog();
  }

  private LogEnd ownEnd() {
    return host.log().map(LogEnd::of).orElseGet(host::knownEnd);
  }

  private boolean isLastLeader() {
    return assignment.leader() == world.brokers().self() && !isReplaceable();
  }

  private boolean isOnlyReplica() {
    return assignment.replicas().size() == 1;
  }

  private TopicPartition partition() {
    return host.identity().topicPartition();
  }
}
