package io.barnabas.coordinator.runtime;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.TransactionMarker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs the state machine of one partition of a coordinator's topic, for as long as this broker
 * leads the partition. To be used on the partition's shard.
 *
 * <pre>
 *              load()              replayed
 *   (new) ----------------> Loading ------> Active
 *                           |    ^            |
 *            can't be read  |    |  later     | somebody else wrote to the log
 *                           v    |            |
 *                          Failed   <loading>-+
 *
 *   any --unload()--> Closed
 * </pre>
 */
public final class CoordinatorRuntime<S extends StateMachine> {
  private static final Logger log = LoggerFactory.getLogger(CoordinatorRuntime.class);
  private static final Backoff RETRY = new Backoff(1_000, 30_000);
  private static final long MAX_LOAD_MS = 1_800_000;

  private final Shard shard;
  private final CoordinatorLog coordinatorLog;
  private final RecordCodec codec;
  private final Function<CoordinatorContext, S> factory;
  private final CoordinatorMetrics metrics;
  private final StateBudget budget;
  private final Task loading;
  private State<S> state = new Closed<>();

  /** What the machine is to hear as soon as it is loaded. */
  private final List<Consumer<? super S>> untold = new ArrayList<>();

  private sealed interface State<S extends StateMachine> {}

  private record Loading<S extends StateMachine>(LogLoad load, ActiveMachine<S> machine)
      implements State<S> {}

  private record Active<S extends StateMachine>(ActiveMachine<S> machine) implements State<S> {}

  /** The log can't be read; it is tried again. */
  private record Failed<S extends StateMachine>() implements State<S> {}

  /** Not led by this broker, or not yet. */
  private record Closed<S extends StateMachine>() implements State<S> {}

  /** A runtime whose machine draws on a budget while it is loaded. */
  public CoordinatorRuntime(
      Shard shard,
      CoordinatorLog coordinatorLog,
      RecordTypes types,
      Function<CoordinatorContext, S> factory,
      CoordinatorMetrics metrics,
      StateBudget budget) {
    this.budget = budget;
    this.shard = shard;
    this.coordinatorLog = coordinatorLog;
    this.codec = new RecordCodec(types);
    this.factory = factory;
    this.metrics = metrics;
    loading = new Tasks(shard).loop("coordinator load", RETRY, this::loadOnce).mayTake(MAX_LOAD_MS);
  }

  /** Begins to load the log. */
  public void load() {
    loading.runNow();
  }

  private CompletionStage<Long> loadOnce() {
    ActiveMachine<S> machine =
        new ActiveMachine<>(shard, coordinatorLog, factory, metrics, this::loadAgain);
    BatchReplay replay = new BatchReplay(coordinatorLog.name(), codec, machine.machine());
    LogLoad load =
        new LogLoad(shard, coordinatorLog, replay, budget, machine.machine().loadsUncommittedEnd());
    machine.drawOn(budget);
    state = new Loading<>(load, machine);
    CompletionStage<Long> loaded = load.run().thenApply(_ -> onLoaded(load, replay, machine));
    Stages.onFailure(loaded, cause -> onLoadFailed(machine, cause));
    return loaded;
  }

  private long onLoaded(LogLoad load, BatchReplay replay, ActiveMachine<S> machine) {
    // Most partitions have nothing, and need no line in the log.
    Level level = load.bytes() == 0 ? Level.DEBUG : Level.INFO;
    log.atLevel(level)
        .log(
            "Loaded {}: {} records of {} bytes in {} ms, {} skipped",
            coordinatorLog.name(),
            replay.replayed(),
            load.bytes(),
            load.durationNs() / 1_000_000,
            replay.skipped());
    metrics.onLoaded(replay.replayed(), load.bytes(), load.durationNs());
    state = new Active<>(machine);
    budget.onLoaded();
    machine.begin(replay.nextOffset());
    List<Consumer<? super S>> messages = List.copyOf(untold);
    untold.clear();
    messages.forEach(machine::tell);
    return Task.IDLE;
  }

  /** The machine once it is loaded, for metrics: it may hold what is not committed yet. */
  public Optional<S> loaded() {
    return state instanceof Active<S> active
        ? Optional.of(active.machine().machine())
        : Optional.empty();
  }

  /** Whether the last load has failed, and the next has not begun. */
  public boolean hasFailed() {
    return state instanceof Failed;
  }

  private void onLoadFailed(ActiveMachine<S> machine, Throwable cause) {
    machine.releaseHeap();
    if (!(state instanceof Closed)) {
      state = new Failed<>();
      log.error("{} can't be loaded; trying again", coordinatorLog.name(), cause);
      metrics.onLoadFailed();
    }
  }

  /** The machine does not know what is in the log. */
  private void loadAgain() {
    unload();
    load();
  }

  /**
   * This broker leads the partition no more: waiting answers fail with NOT_COORDINATOR, as those
   * whose decisions are not committed yet do.
   */
  public void unload() {
    State<S> before = state;
    state = new Closed<>();
    untold.clear();
    loading.cancel();
    switch (before) {
      case Loading<S>(LogLoad load, ActiveMachine<S> machine) -> {
        load.cancel();
        machine.releaseHeap();
      }
      case Active<S>(ActiveMachine<S> machine) -> machine.end(notCoordinator());
      case Failed<S> _, Closed<S> _ -> {}
    }
  }

  /**
   * Asks the machine for a decision. The answer comes when it is committed, and everything that was
   * decided before it, and when no other coordinator can have taken over before the call. Fails
   * with {@link RefusedException}: the machine's refusal, or COORDINATOR_LOAD_IN_PROGRESS,
   * COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR, or why the records could not be written.
   */
  public <T> CompletionStage<T> ask(Function<? super S, Decision<T>> question) {
    return unlessDeposed(true, machine -> machine.ask(question, null));
  }

  /**
   * As {@link #ask}, for what keeps a member in its group; only a refusal waits for proof. A member
   * of a deposed coordinator can neither fetch nor commit offsets, so it does no harm.
   */
  public <T> CompletionStage<T> askAsMember(Function<? super S, Decision<T>> question) {
    return unlessDeposed(false, machine -> machine.ask(question, null));
  }

  /**
   * As {@link #ask}, but what is decided counts only when the producer's transaction is committed.
   * Fails with INVALID_PRODUCER_EPOCH, too, when the log knows a newer epoch of the producer.
   *
   * @param confirmation asks the transaction's coordinator whether it is open and knows that it has
   *     come here; completes on this shard, or fails as the answer then does
   */
  public <T> CompletionStage<T> askInTransaction(
      ProducerIdentity producer,
      Supplier<CompletionStage<Void>> confirmation,
      Function<? super S, Decision<T>> question) {
    return unlessDeposed(
        true, machine -> machine.askInTransaction(producer, confirmation, question));
  }

  /**
   * Writes the marker of a transaction's end, and tells the machine; completes when it is
   * committed. Fails as {@link #askInTransaction} does.
   */
  public CompletionStage<Void> endTransaction(TransactionMarker marker) {
    return onMachine(machine -> machine.end(marker));
  }

  /**
   * Holds an answer back until it is proven that this broker still led when the question came. The
   * commit of a later record proves that, so writes pay nothing.
   */
  private <T> CompletionStage<T> unlessDeposed(
      boolean provesSuccess, Function<ActiveMachine<S>, CompletionStage<T>> question) {
    long endOffset = coordinatorLog.endOffset();
    CompletionStage<T> answer = onMachine(question);
    return answer
        .handle(
            Stages.<T, CompletionStage<T>>outcome(
                (_, failure) ->
                    (failure == null ? provesSuccess : isVerdict(failure))
                            && coordinatorLog.committedOffset() <= endOffset
                        ? coordinatorLog.confirmLeadership().thenCompose(_ -> answer)
                        : answer))
        .thenCompose(Function.identity());
  }

  /** Whether a failure says something of the state, rather than that the client is to retry. */
  private static boolean isVerdict(Throwable failure) {
    return failure instanceof RefusedException refusal
        && refusal.error() != ErrorCode.NOT_COORDINATOR
        && refusal.error() != ErrorCode.COORDINATOR_NOT_AVAILABLE
        && refusal.error() != ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
  }

  private <T> CompletionStage<T> onMachine(
      Function<ActiveMachine<S>, CompletionStage<T>> question) {
    return switch (state) {
      case Active<S>(ActiveMachine<S> machine) -> question.apply(machine);
      case Loading<S> _ ->
          CompletableFuture.failedStage(
              refusal(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, " is being loaded"));
      case Failed<S> _ ->
          CompletableFuture.failedStage(
              refusal(ErrorCode.COORDINATOR_NOT_AVAILABLE, " can't be read"));
      case Closed<S> _ -> CompletableFuture.failedStage(notCoordinator());
    };
  }

  /** Tells the machine something that no record says, or will when it is loaded. */
  public void tell(Consumer<? super S> message) {
    switch (state) {
      case Active<S>(ActiveMachine<S> machine) -> machine.tell(message);
      case Loading<S> _, Failed<S> _, Closed<S> _ -> untold.add(message);
    }
  }

  private RefusedException notCoordinator() {
    return refusal(ErrorCode.NOT_COORDINATOR, " is not coordinated here");
  }

  private RefusedException refusal(ErrorCode error, String what) {
    return new RefusedException(error, coordinatorLog.name() + what);
  }
}
