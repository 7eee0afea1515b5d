package io.barnabas.coordinator.transaction;

import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.transaction.TransactionState.Ending;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.TransactionMarker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Brings transactions to their end once it is decided: has the markers written, tries again until
 * each partition has one, and then says so in the coordinator's log. A coordinator that takes over
 * writes all markers of what it finds unfinished. To be used on the coordinator's shard.
 */
final class Completions {
  private static final Backoff RETRY = Backoff.fixed(100);

  /** Who waits longer is told CONCURRENT_TRANSACTIONS, and asks again. */
  private static final long PATIENCE_MS = 1_000;

  /** Who asked first is decided first. */
  private record Waiting(List<CompletableFuture<Void>> askers, Timer patience) {}

  private final CoordinatorContext context;
  private final Registrations registrations;
  private final MarkerWriter markers;
  private final int coordinatorEpoch;
  private final CommitHold hold;

  /** The partitions that have no marker yet, by transactional id. */
  private final Map<String, Set<Participant>> unmarked = new HashMap<>();

  private final Map<String, Waiting> waiting = new HashMap<>();

  Completions(
      CoordinatorContext context,
      Registrations registrations,
      MarkerWriter markers,
      int coordinatorEpoch) {
    this.context = context;
    this.registrations = registrations;
    this.markers = markers;
    this.coordinatorEpoch = coordinatorEpoch;
    hold = new CommitHold(context, registrations, coordinatorEpoch);
  }

  CommitHold hold() {
    return hold;
  }

  /** The partitions of a transaction that have no marker yet. */
  Set<Participant> unmarked(Registration registration) {
    Set<Participant> open = registration.state().openParticipants();
    return registration.state() instanceof Ending
        ? unmarked.getOrDefault(registration.transactionalId(), open)
        : open;
  }

  /** Takes up what another coordinator, or this one before its end, has left. */
  void resume() {
    List.copyOf(registrations.all()).forEach(this::begin);
  }

  /**
   * A decision that ends a transaction, and has it completed.
   *
   * @param response what the asker is told when the end is certain, whether completed or not
   */
  <T> Decision<T> decide(Registration ending, T response) {
    // After a failure, who waits is not decided again: one that aborts would fail without end.
    return Decision.of(List.of(registrations.recordOf(ending)), response)
        .withOutcome(
            Decision.Outcome.of(
                () -> begin(ending),
                error -> refuse(ending.transactionalId(), error, "could not be ended")));
  }

  private void begin(Registration registration) {
    if (registration.state() instanceof Ending ending) {
      TransactionMarker marker =
          new TransactionMarker(
              registration.producer().id(),
              registration.producer().epoch(),
              ending.committed(),
              coordinatorEpoch,
              raisesEpoch(registration));
      String transactionalId = registration.transactionalId();
      unmarked.put(transactionalId, new TreeSet<>(ending.participants()));
      ending.participants().forEach(each -> write(transactionalId, each, marker));
      completeIfMarked(transactionalId);
    }
  }

  /** The last epoch is not followed by another. */
  private static boolean raisesEpoch(Registration registration) {
    return registration.generation() == Registration.BY_BROKER
        && registration.producer().epoch() < Short.MAX_VALUE;
  }

  private void write(String transactionalId, Participant participant, TransactionMarker marker) {
    Stages.runAfter(
        context
            .tasks()
            .retry("transaction marker", RETRY, () -> markers.write(participant, marker)),
        () -> onMarked(transactionalId, participant));
  }

  private void onMarked(String transactionalId, Participant participant) {
    Set<Participant> rest = unmarked.get(transactionalId);
    if (rest != null && rest.remove(participant)) {
      completeIfMarked(transactionalId);
    }
  }

  private void completeIfMarked(String transactionalId) {
    if (isMarked(transactionalId)) {
      Stages.watch(
          context
              .tasks()
              .retry(
                  "transaction completion",
                  RETRY,
                  () -> context.ask(() -> hold.pass(() -> complete(transactionalId)))));
    }
  }

  private boolean isMarked(String transactionalId) {
    Set<Participant> rest = unmarked.get(transactionalId);
    return rest != null && rest.isEmpty();
  }

  /**
   * What waited for it is decided behind it, and need not wait for the disk in between. An attempt
   * that timed out may have been committed, so a retry can meet the next transaction.
   */
  private Decision<Void> complete(String transactionalId) {
    Registration registration = registrations.find(transactionalId);
    if (registration == null
        || !(registration.state() instanceof Ending ending)
        || !isMarked(transactionalId)) {
      return Decision.unasked(List.of());
    }
    Registration ended = registration.ended(ending, context.clock().wallMs());
    release(transactionalId);
    return Decision.unasked(List.of(registrations.recordOf(ended)))
        .withOutcome(Decision.Outcome.of(() -> unmarked.remove(transactionalId), _ -> {}));
  }

  /**
   * Decides when the transaction that is ending has ended. A client would only ask again a moment
   * later; Kafka makes it do so.
   */
  <T> Decision<T> afterEnd(String transactionalId, Supplier<Decision<T>> question) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    waiting.computeIfAbsent(transactionalId, this::beginWaiting).askers().add(ended);
    return Decision.later(ended.thenCompose(_ -> context.ask(question)));
  }

  private Waiting beginWaiting(String transactionalId) {
    Runnable giveUp =
        () -> refuse(transactionalId, ErrorCode.CONCURRENT_TRANSACTIONS, "is still ending");
    return new Waiting(new ArrayList<>(), context.timers().schedule(PATIENCE_MS, giveUp));
  }

  private void refuse(String transactionalId, ErrorCode error, String why) {
    Waiting wait = waiting.remove(transactionalId);
    if (wait != null) {
      wait.patience().cancel();
      var refusal =
          new RefusedException(error, "The transaction of " + transactionalId + " " + why);
      wait.askers().forEach(asker -> asker.completeExceptionally(refusal));
    }
  }

  private void release(String transactionalId) {
    Waiting wait = waiting.remove(transactionalId);
    if (wait != null) {
      wait.patience().cancel();
      wait.askers().forEach(asker -> asker.complete(null));
    }
  }

  void onUnloaded() {
    unmarked.clear();
    hold.release();
    List.copyOf(waiting.keySet())
        .forEach(id -> refuse(id, ErrorCode.NOT_COORDINATOR, "is coordinated elsewhere now"));
  }
}
