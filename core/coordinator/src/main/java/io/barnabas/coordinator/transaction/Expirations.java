package io.barnabas.coordinator.transaction;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.transaction.TransactionState.Ended;
import io.barnabas.coordinator.transaction.TransactionState.Ending;
import io.barnabas.coordinator.transaction.TransactionState.Idle;
import io.barnabas.coordinator.transaction.TransactionState.Ongoing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts transactions that last longer than their producers allowed, and forgets transactional ids
 * that nobody uses.
 */
record Expirations(
    CoordinatorContext context,
    Registrations registrations,
    TransactionEnds ends,
    SpareProducerIds spareIds,
    TransactionConfig config) {
  private static final Logger log = LoggerFactory.getLogger(Expirations.class);

  /** Tombstones that are written together; the rest follows when they are committed. */
  private static final int MAX_TOMBSTONES = 1_000;

  /** Of their ids: a batch that is too large would be refused each time. */
  private static final int MAX_CHARS = 100_000;

  /** Looks from now on, until the coordinator ends. */
  void start() {
    context.tasks().every("transaction timeout", config.timeoutCheckIntervalMs(), this::abortLate);
    context
        .tasks()
        .every("transactional id expiry", config.expirationCheckIntervalMs(), this::forgetUnused);
  }

  private void abortLate() {
    registrations.all().stream()
        .filter(this::isLate)
        .map(Registration::transactionalId)
        .toList()
        .forEach(late -> context.decide(() -> abort(late)));
  }

  private boolean isLate(Registration registration) {
    return registration.state() instanceof Ongoing ongoing
        && context.clock().wallMs() - ongoing.startMs() > registration.timeoutMs();
  }

  private Decision<Void> abort(String transactionalId) {
    Registration current = registrations.find(transactionalId);
    if (current == null || !isLate(current)) {
      return Decision.unasked(List.of());
    }
    if (current.producer().isExhausted() && !spareIds.hasOne()) {
      return spareIds.whenThere(() -> abort(transactionalId));
    }
    log.info(
        "The transaction of {} is aborted: it has lasted longer than {} ms",
        transactionalId,
        current.timeoutMs());
    Decision<ProducerIdentity> aborted = ends.abort(current);
    return Decision.unasked(aborted.records()).withOutcome(aborted.outcome());
  }

  /** Aborts one open transaction that includes one of some partitions; answers whether it has. */
  Decision<Boolean> abortOneOf(Set<Participant> truncated) {
    Registration torn =
        registrations.all().stream()
            .filter(
                it ->
                    it.state() instanceof Ongoing ongoing
                        && !Collections.disjoint(truncated, ongoing.participants()))
            .findFirst()
            .orElse(null);
    if (torn == null) {
      return Decision.answer(false);
    }
    if (torn.producer().isExhausted() && !spareIds.hasOne()) {
      return spareIds.whenThere(() -> abortOneOf(truncated));
    }
    log.warn(
        "The transaction of {} is aborted: one of its partitions has lost records",
        torn.transactionalId());
    Decision<ProducerIdentity> aborted = ends.abort(torn);
    return Decision.of(aborted.records(), true).withOutcome(aborted.outcome());
  }

  private void forgetUnused() {
    context.decide(this::forgetSome);
  }

  private Decision<Void> forgetSome() {
    Iterator<Registration> unused = registrations.all().stream().filter(this::isUnused).iterator();
    List<CoordinatorRecord> tombstones = new ArrayList<>();
    int chars = 0;
    while (unused.hasNext() && tombstones.size() < MAX_TOMBSTONES && chars < MAX_CHARS) {
      String id = unused.next().transactionalId();
      tombstones.add(RegistrationRecords.tombstone(id));
      chars += id.length();
    }
    boolean hasMore = unused.hasNext();
    return Decision.unasked(tombstones)
        .withOutcome(
            hasMore ? Decision.Outcome.of(this::forgetUnused, _ -> {}) : Decision.Outcome.NONE);
  }

  private boolean isUnused(Registration registration) {
    return switch (registration.state()) {
      case Ongoing _, Ending _ -> false;
      case Idle _, Ended _ ->
          context.clock().nowForAge(config.idExpirationMs()) - registration.updatedMs()
              >= config.idExpirationMs();
    };
  }
}
