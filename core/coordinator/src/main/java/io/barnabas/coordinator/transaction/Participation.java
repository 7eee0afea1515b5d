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
import java.util.Set;
import java.util.TreeSet;

/** Decides which partitions take part in a transaction; the first one begins it. */
record Participation(
    CoordinatorContext context, Registrations registrations, Completions completions) {
  /**
   * Adds partitions, of which some may take part already.
   *
   * @throws RefusedException INVALID_REQUEST, INVALID_PRODUCER_ID_MAPPING, PRODUCER_FENCED
   */
  Decision<Set<Participant>> add(
      String transactionalId, ProducerIdentity producer, Set<Participant> added, short generation) {
    Registration current = registrations.require(transactionalId);
    current.requireCurrent(producer);
    return switch (current.state()) {
      case Ending _ ->
          completions.afterEnd(
              transactionalId, () -> add(transactionalId, producer, added, generation));
      case Idle _, Ongoing _, Ended _ when current.state().openParticipants().containsAll(added) ->
          Decision.answer(added);
      case Idle _, Ongoing _, Ended _ -> {
        // Clients retry this error, and other transactions end meanwhile.
        context.requireHeap(
            StateBudget.Demand.IN_PROGRESS,
            Registrations.bytesOf(added),
            ErrorCode.CONCURRENT_TRANSACTIONS);
        Registration ongoing = current.with(added, generation, context.clock().wallMs());
        yield Decision.of(List.of(registrations.recordOf(ongoing)), added);
      }
    };
  }

  /**
   * Tells which of these partitions take part.
   *
   * @throws RefusedException as {@link #add} does
   */
  Decision<Set<Participant>> verify(
      String transactionalId, ProducerIdentity producer, Set<Participant> asked) {
    Registration current = registrations.require(transactionalId);
    current.requireCurrent(producer);
    if (current.state() instanceof Ending) {
      return completions.afterEnd(transactionalId, () -> verify(transactionalId, producer, asked));
    }
    Set<Participant> found = new TreeSet<>(asked);
    found.retainAll(current.state().openParticipants());
    return Decision.answer(found);
  }
}
