package io.barnabas.coordinator.transaction;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.RecordOrigin;
import io.barnabas.coordinator.runtime.StateMachine;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.coordinator.TransactionLogKey;
import io.barnabas.protocol.coordinator.TransactionLogValue;
import java.util.Set;

/** The state machine of one partition of {@code __transaction_state}. */
public final class TransactionCoordinator implements StateMachine {
  private final Registrations registrations;
  private final Completions completions;
  private final Initializations initializations;
  private final Participation participation;
  private final TransactionEnds ends;
  private final TransactionEnds confirmedEnds;
  private final Expirations expirations;
  private final TransactionReports reports;

  /**
   * An empty coordinator.
   *
   * @param coordinatorEpoch higher than that of any coordinator of this partition before, so that
   *     an older one's markers are known
   */
  public TransactionCoordinator(
      CoordinatorContext context,
      TransactionConfig config,
      int coordinatorEpoch,
      MarkerWriter markers,
      ProducerIdSource producerIds) {
    SpareProducerIds spareIds = new SpareProducerIds(context, producerIds);
    this.registrations = new Registrations(context.undoLog(), context.heap());
    this.completions = new Completions(context, registrations, markers, coordinatorEpoch);
    this.participation = new Participation(context, registrations, completions);
    this.ends = new TransactionEnds(context, registrations, completions, spareIds, _ -> true);
    this.confirmedEnds = ends.confirmingEmptyCommits();
    this.initializations =
        new Initializations(
            context, registrations, completions, ends, spareIds, config.maxTimeoutMs());
    this.expirations = new Expirations(context, registrations, ends, spareIds, config);
    this.reports = new TransactionReports(context.clock(), registrations, completions);
  }

  /** See {@link Initializations#initialize}. */
  public Decision<ProducerIdentity> initialize(InitializationRequest request) {
    return initializations.initialize(request);
  }

  /**
   * Adds partitions to a transaction on behalf of a client that knows nothing else.
   *
   * @throws RefusedException INVALID_REQUEST, INVALID_PRODUCER_ID_MAPPING, PRODUCER_FENCED
   */
  public Decision<Set<Participant>> addForClient(
      String transactionalId, ProducerIdentity producer, Set<Participant> added) {
    return participation.add(transactionalId, producer, added, Registration.BY_CLIENT);
  }

  /** Adds partitions because a producer writes to them; throws as {@link #addForClient} does. */
  public Decision<Set<Participant>> add(
      String transactionalId, ProducerIdentity producer, Set<Participant> added) {
    return participation.add(transactionalId, producer, added, Registration.BY_BROKER);
  }

  /** Tells which of some partitions take part; throws as {@link #addForClient} does. */
  public Decision<Set<Participant>> verify(
      String transactionalId, ProducerIdentity producer, Set<Participant> asked) {
    return participation.verify(transactionalId, producer, asked);
  }

  /** See {@link TransactionEnds#end}. */
  public Decision<ProducerIdentity> end(EndRequest request) {
    return ends.end(request);
  }

  /** As {@link #end}, but the commit of an empty transaction has to be repeated. */
  public Decision<ProducerIdentity> endAfterRecords(EndRequest request) {
    return confirmedEnds.end(request);
  }

  /**
   * Aborts an open transaction that includes one of some partitions, which have lost records.
   * Answers whether it is to be repeated.
   */
  public Decision<Boolean> abortOneOf(Set<Participant> truncated) {
    return expirations.abortOneOf(truncated);
  }

  public CommitHold commitHold() {
    return completions.hold();
  }

  /** What tools ask for. */
  public TransactionReports reports() {
    return reports;
  }

  @Override
  public void replay(CoordinatorRecord record, RecordOrigin origin) {
    if (record.key() instanceof TransactionLogKey key) {
      registrations.replay(key, (TransactionLogValue) record.value());
    }
  }

  @Override
  public void onLoaded() {
    registrations.onLoaded();
    completions.resume();
    expirations.start();
  }

  @Override
  public void onUnloaded() {
    completions.onUnloaded();
  }
}
