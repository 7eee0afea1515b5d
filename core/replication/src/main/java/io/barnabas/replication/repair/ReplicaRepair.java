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
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Provides the broker's {@link Evidence} and {@link Verdict} logic to a caller that hosts its own
 * replica.
 *
 * @deprecated the broker uses {@link ReplicaLifecycle}, which opens and repairs the log itself
 */
@Deprecated
public final class ReplicaRepair {
  private final ReplicaWorld world;
  private final Host host;
  private final Evidence evidence;
  private boolean isAccepting;

  /** The partition that hosts the replica. */
  public interface Host {
    LogIdentity identity();

    /** The log, once it is open. */
    Optional<PartitionLog> log();

    /** Whether the log is open, or the latest attempt to open it has failed. */
    boolean isSettled();

    /** The log's end according to the checkpoints and the journal. */
    LogEnd knownEnd();

    /** Completes when no checkpointed offset is beyond the log's end. */
    CompletionStage<Void> onCut();

    /** Moves the log aside and begins an empty one. */
    void replaceLog(Quarantine quarantine);

    /** Called when the replica's fault, or its permission to lead or follow, may have changed. */
    void onHealthChanged();
  }

  public ReplicaRepair(ReplicaWorld world, Assignment assignment, Host host) {
    this.world = world;
    this.host = host;
    this.evidence = new Evidence(world, host::identity, assignment);
  }

  public void apply(Assignment next) {
    evidence.apply(next);
    evidence.revise(host.log().orElse(null));
  }

  public void suspect(DataLoss found) {
    evidence.suspect(found);
  }

  /** Returns true if the log was not already known to be damaged. */
  public boolean onCorruption(Quarantine.Reason reason, String finding, boolean isLeading) {
    Fault fault =
        reason == Quarantine.Reason.DIVERGED
            ? new Fault.Diverged(0, finding)
            : new Fault.Corrupt(new Corruption.WholeLog(finding));
    return evidence.noteDamage(fault, null, isLeading || evidence.isOnlyReplica());
  }

  public void onRestored() {
    if (evidence.finding() != Finding.REPAIRED) {
      evidence.setDamage(null);
    }
  }

  public void onFetch(Reader follower, FetchPartition wanted) {
    if (evidence.onFetch(follower, wanted)) {
      review();
    }
  }

  public void onCaughtUp() {
    endRepair(true);
  }

  public boolean isReplaceable() {
    return evidence.isReplaceable();
  }

  public boolean mayHaveLostStart() {
    Damage damage = evidence.damage();
    return damage != null
        && damage.finding() != Finding.REPAIRED
        && MissingSegments.isFinding(damage.fault().text());
  }

  public boolean mayTakeRole() {
    return evidence.verdict(host.log().isPresent()).allowsRole();
  }

  public boolean isInDoubt() {
    return !evidence.doubt().isNone() && !isAccepting;
  }

  public Optional<ReplicaFault> fault() {
    return Optional.ofNullable(evidence.logFault())
        .map(it -> new ReplicaFault(evidence.standing(), it.kind(), it.text()));
  }

  /** Takes the next step, if one is due. */
  public void review() {
    if (!host.isSettled() || isAccepting) {
      return;
    }
    LogEnd end = host.log().map(LogEnd::of).orElseGet(host::knownEnd);
    switch (evidence.verdict(host.log().isPresent())) {
      case SERVE, KEEP, WAIT -> {}
      case ACCEPT -> accept();
      case COMPARE -> {
        if (evidence.findsNoneBetter(end, host.log().isPresent())) {
          accept();
        }
      }
      case CATCH_UP -> endRepair(false);
      case REPAIR -> {
        Damage repaired =
            Objects.requireNonNull(evidence.damage())
                .repaired(world.shard().clock().wallMs(), end.offset());
        evidence.setDamage(repaired);
        evidence.clearDoubt();
        host.replaceLog(evidence.quarantine(repaired));
      }
    }
  }

  private void endRepair(boolean isCaughtUp) {
    long endOffset = host.log().map(PartitionLog::writtenOffset).orElse(-1L);
    if (evidence.endRepair(isCaughtUp, endOffset) != null) {
      host.onHealthChanged();
    }
  }

  private void accept() {
    Damage compared = evidence.damage();
    isAccepting = true;
    Stages.whenDone(
        Stages.attempt(host::onCut),
        (_, failure) -> {
          isAccepting = false;
          if (failure == null) {
            evidence.onAccepted(compared);
            host.onHealthChanged();
          }
        });
  }
}
