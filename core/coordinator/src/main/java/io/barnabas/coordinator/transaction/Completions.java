package io.barnabas.coordinator.transaction;

import io.barnabas.coordinator.runtime.CoordinatorContext;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.coordinator.transaction.TransactionState.Ending;
import io.barnabas.environment.Timers.Timer;
import io.barnabas.environment.task.Stages;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Brings transactions to their end once it is decided: has the markers written, tries again until
 * each partition has one, and then says so in the coordinator's log. A coordinator that takes over
 * writes all markers of what it finds unfinished. To be used on the coordinator's shard.
 */
final class Completions {
  private static final Logger log = LoggerFactory.getLogger(Completions.class);
  private static final long RETRY_MS = 100;

  /** A change of leaders takes fewer. */
  private static final int ATTEMPTS_BEFORE_WARNING = 100;

  /** Who waits longer is told CONCURRENT_TRANSACTIONS, and asks again. */
  private static final long PATIENCE_MS = 1_000;

  /** Who asked first is decided first. */
  private record Waiting(List<CompletableFuture<Void>> askers, Timer patience) {
    void release() {
      patience.cancel();
      askers.forEach(asker -> asker.complete(null));
    }

    void refuse(RefusedException why) {
      patience.cancel();
      askers.forEach(asker -> asker.completeExceptionally(why));
    }
  }

  private final CoordinatorContext context;
  private final Registrations registrations;
  private final MarkerWriter markers;
  private final int coordinatorEpoch;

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
    return Decision.of(List.of(RegistrationRecords.of(ending)), response)
        .withOutcome(
            new Decision.Outcome() {
              @Override
              public void committed() {
                begin(ending);
              }

              @Override
              public void failed(ErrorCode error) {
                // Not decided again: one that aborts would fail again at once, without end.
                Waiting wait = waiting.remove(ending.transactionalId());
                if (wait != null) {
                  wait.refuse(
                      new RefusedException(error, "The transaction markers could not be written"));
                }
              }
            });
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
      ending.participants().forEach(each -> write(transactionalId, each, marker, 1));
      completeIfMarked(transactionalId);
    }
  }

  /** The last epoch is not followed by another. */
  private static boolean raisesEpoch(Registration registration) {
    return registration.generation() == Registration.BY_BROKER
        && registration.producer().epoch() < Short.MAX_VALUE;
  }

  private void write(
      String transactionalId, Participant participant, TransactionMarker marker, int attempt) {
    Stages.whenDone(
        markers.write(participant, marker),
        (_, failure) -> {
          if (failure == null) {
            onMarked(transactionalId, participant);
          } else {
            log.atLevel(attempt == ATTEMPTS_BEFORE_WARNING ? Level.WARN : Level.DEBUG)
                .log(
                    "The transaction marker of {} is not written to {} yet: {}",
                    transactionalId,
                    participant,
                    failure.toString());
            retry(() -> write(transactionalId, participant, marker, attempt + 1));
          }
        });
  }

  private void retry(Runnable task) {
    context.timers().schedule(RETRY_MS, task);
  }

  private void onMarked(String transactionalId, Participant participant) {
    Set<Participant> rest = unmarked.get(transactionalId);
    if (rest != null && rest.remove(participant)) {
      completeIfMarked(transactionalId);
    }
  }

  private void completeIfMarked(String transactionalId) {
    Set<Participant> rest = unmarked.get(transactionalId);
    if (rest != null && rest.isEmpty()) {
      context.decide(() -> complete(transactionalId));
    }
  }

  /** What waited for it is decided behind it, and need not wait for the disk in between. */
  private Decision<Void> complete(String transactionalId) {
    Registration registration = registrations.find(transactionalId);
    if (registration == null || !(registration.state() instanceof Ending ending)) {
      return Decision.unasked(List.of());
    }
    Registration ended = registration.ended(ending, context.clock().wallMs());
    release(transactionalId);
    return Decision.unasked(List.of(RegistrationRecords.of(ended)))
        .withOutcome(
            new Decision.Outcome() {
              @Override
              public void committed() {
                unmarked.remove(transactionalId);
              }

              @Override
              public void failed(ErrorCode error) {
                retry(() -> completeIfMarked(transactionalId));
              }
            });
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
    Timer patience = context.timers().schedule(PATIENCE_MS, () -> giveUp(transactionalId));
    return new Waiting(new ArrayList<>(), patience);
  }

  private void giveUp(String transactionalId) {
    Waiting wait = waiting.remove(transactionalId);
    if (wait != null) {
      wait.refuse(
          new RefusedException(
              ErrorCode.CONCURRENT_TRANSACTIONS,
              transactionalId + " has a transaction that is still ending"));
    }
  }

  private void release(String transactionalId) {
    Waiting wait = waiting.remove(transactionalId);
    if (wait != null) {
      wait.release();
    }
  }

  void onUnloaded() {
    List<Waiting> all = List.copyOf(waiting.values());
    waiting.clear();
    unmarked.clear();
    RefusedException why =
        new RefusedException(
            ErrorCode.NOT_COORDINATOR, "the transactions are coordinated elsewhere now");
    all.forEach(wait -> wait.refuse(why));
  }
}
