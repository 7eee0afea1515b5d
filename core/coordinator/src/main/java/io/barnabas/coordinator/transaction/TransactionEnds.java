package io.barnabas.coordinator.transaction;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.transaction.TransactionState.Ended;
import io.barnabas.coordinator.transaction.TransactionState.Ending;
import io.barnabas.coordinator.transaction.TransactionState.Idle;
import io.barnabas.coordinator.transaction.TransactionState.Ongoing;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides how transactions end. With clients of old, the producer keeps its epoch; one that asks
 * again is known by the state alone. With new ones each end raises the epoch, so that nothing late
 * gets into the next transaction, and who asks again is known by the epoch before.
 */
record TransactionEnds(
    CoordinatorContext context,
    Registrations registrations,
    Completions completions,
    SpareProducerIds spareIds,
    Predicate<ProducerIdentity> mayCommitEmpty) {
  TransactionEnds confirmingEmptyCommits() {
    return new TransactionEnds(
        context, registrations, completions, spareIds, new EmptyCommits()::isConfirmed);
  }

  /**
   * Commits or aborts. The answer is the identity that the producer goes on with.
   *
   * @throws RefusedException INVALID_REQUEST, INVALID_PRODUCER_ID_MAPPING, PRODUCER_FENCED,
   *     INVALID_TXN_STATE, CONCURRENT_TRANSACTIONS
   */
  Decision<ProducerIdentity> end(EndRequest request) {
    return completions.hold().pass(() -> endNow(request));
  }

  private Decision<ProducerIdentity> endNow(EndRequest request) {
    Registration current = registrations.require(request.transactionalId());
    if (request.raisesEpoch() && isRepeated(current, request.producer())) {
      return repeat(current, request);
    }
    current.requireCurrent(request.producer());
    return request.raisesEpoch() ? endRaising(current, request) : endKeeping(current, request);
  }

  private Decision<ProducerIdentity> endRaising(Registration current, EndRequest request) {
    return switch (current.state()) {
      case Idle _, Ended _ when request.commit() && !mayCommitEmpty.test(current.producer()) ->
          throw new RefusedException(
              ErrorCode.CONCURRENT_TRANSACTIONS,
              "The commit of " + current.transactionalId() + " may have overtaken its records");
      // The client can't know whether the broker has added any partition for it (KAFKA-21181).
      case Idle _, Ongoing _, Ended _ -> finish(current, request);
      case Ending _ -> completions.afterEnd(current.transactionalId(), () -> end(request));
    };
  }

  private Decision<ProducerIdentity> endKeeping(Registration current, EndRequest request) {
    return switch (current.state()) {
      case Ongoing _ -> finish(current, request);
      case Ending _, Ended _ -> repeat(current, request);
      case Idle _ -> throw notPossible(current, request);
    };
  }

  /** Whether a client whose epoch each end raises has asked for the last end before. */
  static boolean isRepeated(Registration current, ProducerIdentity asker) {
    if (current.generation() != Registration.BY_BROKER) {
      return false;
    }
    return switch (current.state()) {
      case Idle _, Ongoing _ -> false;
      case Ending _ -> asker.raised().equals(current.producer());
      case Ended _ ->
          asker.raised().equals(current.producer())
              || (asker.isExhausted()
                  && asker.id() == current.previousProducerId()
                  && current.producer().epoch() == 0);
    };
  }

  private Decision<ProducerIdentity> repeat(Registration current, EndRequest request) {
    return switch (current.state()) {
      case Ending ending when ending.committed() == request.commit() ->
          completions.afterEnd(current.transactionalId(), () -> end(request));
      case Ended ended when ended.committed() == request.commit() ->
          Decision.answer(current.producer());
      case Ending ending when !ending.committed() && request.raisesEpoch() ->
          throw current.fenced(request.producer());
      case Ended ended when !ended.committed() && request.raisesEpoch() ->
          // The time-out came first. Clients recover from this error only (KAFKA-20785).
          throw current.fenced(request.producer());
      case Idle _, Ongoing _, Ending _, Ended _ -> throw notPossible(current, request);
    };
  }

  private static RefusedException notPossible(Registration current, EndRequest request) {
    return new RefusedException(
        ErrorCode.INVALID_TXN_STATE,
        "%s can't %s in state %s"
            .formatted(
                current.transactionalId(),
                request.commit() ? "commit" : "abort",
                current.state().kafkaName()));
  }

  private Decision<ProducerIdentity> finish(Registration current, EndRequest request) {
    if (!request.raisesEpoch()) {
      return finish(current, request.commit(), current.producer(), Registration.BY_CLIENT);
    }
    if (current.producer().isExhausted() && !spareIds.hasOne()) {
      return spareIds.whenThere(() -> end(request));
    }
    return finish(current, request.commit(), current.producer().raised(), Registration.BY_BROKER);
  }

  /**
   * Aborts a transaction that its producer does not end, or is not to. The epoch is raised, so that
   * the producer can't write any more.
   *
   * @throws IllegalStateException if there is no spare id, and one is needed
   */
  Decision<ProducerIdentity> abort(Registration ongoing) {
    return finish(ongoing, false, ongoing.producer().raised(), Registration.BY_BROKER);
  }

  private Decision<ProducerIdentity> finish(
      Registration current, boolean commit, ProducerIdentity marked, short generation) {
    long nowMs = context.clock().wallMs();
    boolean isLastEpoch = marked.epoch() == Short.MAX_VALUE;
    long nextId = isLastEpoch ? spareIds.take() : Ending.SAME_ID;
    Registration ending = current.ending(commit, marked, nextId, generation, nowMs);
    if (ending.state() instanceof Ending state && state.participants().isEmpty()) {
      Registration ended = ending.ended(state, nowMs);
      return Decision.of(List.of(registrations.recordOf(ended)), ended.producer());
    }
    return completions.decide(ending, ending.successor());
  }
}
