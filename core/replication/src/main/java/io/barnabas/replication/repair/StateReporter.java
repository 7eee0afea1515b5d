package io.barnabas.replication.repair;

import static io.barnabas.replication.repair.RequestGate.storageError;

import io.barnabas.environment.Task;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.Replica;
import io.barnabas.replication.repair.ReplicaLifecycle.Host;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Derives a replica's {@link ReplicaState}, and reports its fault to the broker, which passes it on
 * to the controller. Confined to one shard.
 */
final class StateReporter {
  private static final Logger LOG = LoggerFactory.getLogger(StateReporter.class);

  /** The delay before a leader with a full disk hands over; above the default fetch wait. */
  private static final long LAST_FETCH_MS = 550;

  /** What the broker has been told. */
  private sealed interface Report {}

  private record NoFault() implements Report {}

  /** The leader's disk is full. The timer publishes that, unless the state changes first. */
  private record Delayed(Task timer) implements Report {}

  private record Published(ReplicaFault fault) implements Report {}

  private final ReplicaLifecycle life;
  private final ReplicaStorage storage;
  private final Evidence evidence;
  private final DiskHealth disk;
  private final Restore restore;
  private final Host host;
  private ReplicaState state = new ReplicaState.Opening();
  private Report report = new NoFault();

  StateReporter(
      ReplicaLifecycle life,
      ReplicaStorage storage,
      Evidence evidence,
      DiskHealth disk,
      Restore restore,
      Host host) {
    this.life = life;
    this.storage = storage;
    this.evidence = evidence;
    this.disk = disk;
    this.restore = restore;
    this.host = host;
  }

  ReplicaState state() {
    return state;
  }

  void update(Verdict verdict) {
    enter(stateOf(verdict), verdict);
  }

  void close(String why) {
    enter(new ReplicaState.Closed(why), why);
  }

  private ReplicaState stateOf(Verdict verdict) {
    Fault ofLog = evidence.logFault();
    Fault ofDisk = disk.fault(storage.lacksSent());
    if (ofLog != null && !verdict.allowsRole() && verdict != Verdict.REPAIR) {
      return new ReplicaState.AwaitingComparison(ofLog);
    }
    if (ofLog != null && verdict != Verdict.KEEP) {
      return new ReplicaState.Repairing(ofLog);
    }
    if (ofDisk != null) {
      return new ReplicaState.Suspended(ofDisk);
    }
    if (life.requests().isMoving()) {
      return new ReplicaState.Moving();
    }
    if (storage.replica() == null) {
      return new ReplicaState.Opening();
    }
    ofLog = restore.blocksLeader() ? restore.fault() : ofLog;
    return ofLog != null ? new ReplicaState.LastCopy(ofLog) : new ReplicaState.Online();
  }

  /** The only place where the state changes. */
  private void enter(ReplicaState next, Object why) {
    ReplicaState before = state;
    state = next;
    if (next.getClass() != before.getClass()) {
      boolean isRoutine =
          next instanceof ReplicaState.Closed
              || (before instanceof ReplicaState.Opening && next instanceof ReplicaState.Online);
      LOG.atLevel(isRoutine ? Level.DEBUG : Level.INFO)
          .log(
              "Replica of {}: {} -> {} ({})",
              life.partition(),
              before.getClass().getSimpleName(),
              next.getClass().getSimpleName(),
              faultOf(next).map(Fault::text).orElseGet(why::toString));
    }
  }

  private static Optional<Fault> faultOf(ReplicaState state) {
    return state instanceof ReplicaState.Faulty it ? Optional.of(it.fault()) : Optional.empty();
  }

  /** The last in-sync replica keeps leading as long as its log is readable. */
  private Standing standing() {
    return switch (state) {
      // The broker compares a hung disk with its peers' before it gives up an open log.
      case ReplicaState.Suspended(Fault fault)
          when fault == Fault.OfDisk.HUNG && storage.replica() != null ->
          Standing.ONLINE;
      case ReplicaState.Suspended _ ->
          (hasFailed() ? life.assignment().replicas().size() > 1 : evidence.hasInSyncPeer())
              ? Standing.SUSPENDED
              : Standing.ONLINE;
      case ReplicaState.AwaitingComparison _, ReplicaState.Repairing _ -> evidence.standing();
      case ReplicaState.Opening _,
          ReplicaState.Online _,
          ReplicaState.LastCopy _,
          ReplicaState.Moving _,
          ReplicaState.Closed _ ->
          Standing.ONLINE;
    };
  }

  private boolean hasFailed() {
    return disk.hasFailed() || storage.lacksSent();
  }

  /** Tells the broker the fault of the current state, if that has changed. */
  void publish() {
    boolean isFullLeader =
        life.isElected() && state.equals(new ReplicaState.Suspended(Fault.OfDisk.FULL));
    if (!isFullLeader || report instanceof Published) {
      publishNow();
    } else if (report instanceof NoFault) {
      // Let followers learn the high watermark first. If their disks are full too, a new leader
      // could not advance it.
      delay();
    }
  }

  private void delay() {
    report =
        new Delayed(
            life.tasks().timer("leader handover", this::publishIfSafe).runIn(LAST_FETCH_MS));
  }

  /** A full disk can still be read, so followers that lag get the acknowledged records first. */
  private void publishIfSafe() {
    if (life.replica()
        .map(Replica::leader)
        .filter(it -> it.handOver().wouldLoseRecords())
        .isPresent()) {
      delay();
    } else {
      publishNow();
    }
  }

  private void publishNow() {
    Optional<ReplicaFault> fault =
        faultOf(state).map(it -> new ReplicaFault(standing(), it.kind(), it.text()));
    if (report instanceof Delayed(Task timer)) {
      timer.cancel();
      report = new NoFault();
    }
    Report next = fault.<Report>map(Published::new).orElseGet(NoFault::new);
    if (!next.equals(report)) {
      report = next;
      host.onFault(fault);
      RefusedException why = steppedBack();
      if (why != null && life.isElected()) {
        LOG.warn("Handing over leadership: {}", why.getMessage());
        life.replica().ifPresent(it -> it.role().release(why));
      }
    }
  }

  /** Clears the published fault of a replica that is about to be deleted. */
  void withdraw() {
    if (report instanceof Published) {
      host.onFault(Optional.empty());
    }
  }

  /**
   * The error for clients after the replica has stepped down, or null. It relies on local state,
   * because a broker with a hung disk may never learn of the new leader.
   */
  @Nullable RefusedException steppedBack() {
    return report instanceof Published(ReplicaFault fault) && fault.standing() != Standing.ONLINE
        ? storageError(life.partition() + " is offline here: " + fault.cause())
        : null;
  }
}
