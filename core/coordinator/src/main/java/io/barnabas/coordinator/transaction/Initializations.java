package io.barnabas.coordinator.transaction;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.runtime.StateBudget;
import io.barnabas.coordinator.transaction.TransactionState.Ended;
import io.barnabas.coordinator.transaction.TransactionState.Ending;
import io.barnabas.coordinator.transaction.TransactionState.Idle;
import io.barnabas.coordinator.transaction.TransactionState.Ongoing;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives producers their identity: a new epoch each time, by which the one before is shut out. An
 * open transaction is aborted first, and one that is ending is waited for.
 */
record Initializations(
    CoordinatorContext context,
    Registrations registrations,
    Completions completions,
    TransactionEnds ends,
    SpareProducerIds spareIds,
    int maxTimeoutMs) {
  /**
   * Decides on a producer's identity.
   *
   * @throws RefusedException INVALID_REQUEST, INVALID_TRANSACTION_TIMEOUT, PRODUCER_FENCED;
   *     POLICY_VIOLATION where there is no memory for a new id
   */
  Decision<ProducerIdentity> initialize(InitializationRequest request) {
    String transactionalId = request.transactionalId();
    if (transactionalId.isEmpty()) {
      throw RefusedException.invalidRequest("The transactional id is empty");
    }
    if (request.timeoutMs() <= 0 || request.timeoutMs() > maxTimeoutMs) {
      throw new RefusedException(
          ErrorCode.INVALID_TRANSACTION_TIMEOUT,
          "transaction.timeout.ms is from 1 to %d here, not %d"
              .formatted(maxTimeoutMs, request.timeoutMs()));
    }
    Registration current = registrations.find(transactionalId);
    if (current == null) {
      context.requireHeap(
          StateBudget.Demand.NEW,
          Registrations.bytesOf(transactionalId),
          ErrorCode.POLICY_VIOLATION);
      return begin(request, null);
    }
    return switch (current.state()) {
      case Ending _ -> completions.afterEnd(transactionalId, () -> initialize(request));
      case Ongoing _ -> abort(current, request);
      case Idle _, Ended _ -> raise(current, request);
    };
  }

  /** Under an id that nobody has had. */
  private Decision<ProducerIdentity> begin(
      InitializationRequest request, @Nullable Registration previous) {
    return spareIds.hasOne()
        ? decide(request, new ProducerIdentity(spareIds.take(), (short) 0), previous)
        : spareIds.whenThere(() -> initialize(request));
  }

  private Decision<ProducerIdentity> abort(Registration current, InitializationRequest request) {
    if (request.known() != null && !request.known().equals(current.producer())) {
      throw current.fenced(request.known());
    }
    if (current.producer().isExhausted() && !spareIds.hasOne()) {
      return spareIds.whenThere(() -> initialize(request));
    }
    noteRaised(request);
    Decision<ProducerIdentity> aborted = ends.abort(current);
    Decision<ProducerIdentity> then =
        completions.afterEnd(current.transactionalId(), () -> initialize(request));
    return new Decision<>(aborted.records(), then.response(), aborted.outcome());
  }

  private Decision<ProducerIdentity> raise(Registration current, InitializationRequest request) {
    ProducerIdentity known = request.known();
    if (known != null && !known.equals(current.producer())) {
      // The producer may have missed the epoch that its transaction's end or time-out has raised.
      if (known.equals(registrations.raisedFrom(current.transactionalId()))
          || TransactionEnds.isRepeated(current, known)) {
        return decide(request, current.producer(), current);
      }
      throw current.fenced(known);
    }
    if (current.producer().isExhausted()) {
      return begin(request, current);
    }
    return decide(request, current.producer().raised(), current);
  }

  private Decision<ProducerIdentity> decide(
      InitializationRequest request, ProducerIdentity producer, @Nullable Registration previous) {
    noteRaised(request);
    ProducerIdentity before =
        request.known() != null || previous == null ? request.known() : previous.producer();
    Registration idle =
        Registration.idle(
            request.transactionalId(),
            producer,
            before == null ? Registration.NO_PRODUCER_ID : before.id(),
            request.timeoutMs(),
            context.clock().wallMs());
    return Decision.of(List.of(registrations.recordOf(idle)), producer)
        .withOutcome(
            Decision.Outcome.of(
                () -> {},
                _ -> {
                  if (previous == null) {
                    registrations.noteRaisedFrom(request.transactionalId(), null);
                  }
                }));
  }

  private void noteRaised(InitializationRequest request) {
    registrations.noteRaisedFrom(request.transactionalId(), request.known());
  }
}
