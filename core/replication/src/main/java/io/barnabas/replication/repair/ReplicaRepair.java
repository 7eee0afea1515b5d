package io.barnabas.replication.repair;

import io.barnabas.environment.task.Stages;
import io.barnabas.log.DataLoss;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.integrity.Corruption;
import io.barnabas.log.integrity.MissingSegments;
import io.barnabas.log.integrity.Quarantine;
import io.barnabas.replication.Assignment;
import io.barnabas.replication.Reader;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.fetch.FetchPartition;
import io.barnabas.replication.repair.Verdict.Finding;
import io.barnabas.replication.repair.Verdict.Peers;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the evidence of a replica that its caller hosts, and tells the caller the {@link Verdict}.
 *
 * @deprecated the broker uses {@link ReplicaLifecycle}, which opens and repairs the log itself
 */
@Deprecated
public final class ReplicaRepair {
  private final ReplicaWorld world;
  private final Host host;
  private Assignment assignment;
  private DataLoss loss = DataLoss.NONE;
  private Finding finding = Finding.NONE;
  private Quarantine.Reason reason = Quarantine.Reason.CORRUPT;
  private String cause = "";
  private long oldEndOffset;
  private @Nullable Succession succession;
  private boolean isAccepting;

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

  public ReplicaRepair(ReplicaWorld world, Assignment assignment, Host host) {
    this.world = world;
    this.assignment = assignment;
    this.host = host;
  }

  public void apply(Assignment next) {
    succession = next.leaderEpoch() == assignment.leaderEpoch() ? succession : null;
    assignment = next;
    finding = finding == Finding.KEPT && !isLast() ? Finding.DAMAGED : finding;
  }

  public void suspect(DataLoss found) {
    loss = peers() == Peers.NONE ? loss : loss.or(found);
  }

  /** Returns whether it is news. */
  public boolean onCorruption(Quarantine.Reason reason, String finding, boolean isLeading) {
    if (isCorrupt()) {
      return false;
    }
    this.reason = reason;
    this.cause = finding;
    this.finding =
        peers() == Peers.NONE || (isLeading && isLast()) ? Finding.KEPT : Finding.DAMAGED;
    return true;
  }

  public void onRestored() {
    finding = isCorrupt() ? Finding.NONE : finding;
  }

  public void onFetch(Reader follower, FetchPartition wanted) {
    if (succession != null
        && wanted.currentLeaderEpoch() == assignment.leaderEpoch()
        && succession.onFetch(follower, wanted)) {
      review();
    }
  }

  public void onCaughtUp() {
    if (finding == Finding.REPAIRED) {
      finding = Finding.NONE;
      host.onHealthChanged();
    }
  }

  public boolean isReplaceable() {
    return assignment.hasCompleteReplicaBesides(world.brokers().self());
  }

  public boolean mayHaveLostStart() {
    return isCorrupt() && MissingSegments.isFinding(cause);
  }

  public boolean mayTakeRole() {
    return verdict().allowsRole();
  }

  public boolean isInDoubt() {
    return !loss.isNone() && !isAccepting;
  }

  public Optional<ReplicaFault> fault() {
    Fault fault =
        finding == Finding.NONE
            ? new Fault.Incomplete(loss)
            : new Fault.Corrupt(new Corruption.WholeLog(cause));
    return Optional.of(
            new ReplicaFault(
                isReplaceable() ? Standing.LOST : Standing.ONLINE, fault.kind(), fault.text()))
        .filter(_ -> verdict() != Verdict.SERVE);
  }

  /** Takes the next step, if one is due. */
  public void review() {
    if (!host.isSettled() || isAccepting) {
      return;
    }
    LogEnd end = host.log().map(LogEnd::of).orElseGet(host::knownEnd);
    switch (verdict()) {
      case SERVE, KEEP, WAIT -> {}
      case ACCEPT -> accept();
      case COMPARE -> compare(end);
      case CATCH_UP -> {
        if (isLast() || (host.log().isPresent() && end.offset() >= oldEndOffset)) {
          onCaughtUp();
        }
      }
      case REPAIR -> {
        finding = Finding.REPAIRED;
        loss = DataLoss.NONE;
        oldEndOffset = end.offset();
        host.replaceLog(new Quarantine(host.identity(), reason, world.shard().clock().wallMs()));
      }
    }
  }

  private void compare(LogEnd end) {
    succession = succession == null ? new Succession(world, host.identity()) : succession;
    boolean isOpen = host.log().isPresent();
    Corruption corruption = isCorrupt() ? new Corruption.WholeLog(cause) : null;
    if (succession.findsNoneBetter(new Succession.Own(end, isOpen, loss, corruption), assignment)
        && isOpen) {
      accept();
    }
  }

  private void accept() {
    isAccepting = true;
    finding = isCorrupt() ? Finding.KEPT : finding;
    Stages.runAfter(
        host.onCut(),
        () -> {
          isAccepting = false;
          loss = DataLoss.NONE;
          host.onHealthChanged();
        });
  }

  private Verdict verdict() {
    return Verdict.of(
        finding == Finding.DAMAGED || loss.isNone() ? finding : Finding.INCOMPLETE,
        peers(),
        host.log().isPresent());
  }

  private boolean isCorrupt() {
    return finding == Finding.DAMAGED || finding == Finding.KEPT;
  }

  private boolean isLast() {
    return peers() == Peers.NONE || peers() == Peers.BEHIND;
  }

  private Peers peers() {
    return Peers.of(assignment, world.brokers().self());
  }
}
