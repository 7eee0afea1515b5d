package io.barnabas.coordinator.runtime;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.environment.Clock;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Randomness;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Timers;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.TransactionMarker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A state machine and its world, from the first replayed record until it is unloaded. Decisions are
 * taken one after the other: one that is asked for inside another comes behind it, because the
 * other's records are not replayed yet.
 */
final class ActiveMachine<S extends StateMachine> {
  private final Shard shard;
  private final String name;
  private final Tasks tasks;
  private final S machine;
  private final DecisionWriter writer;
  private final UndoLog undoLog = new UndoLog();
  private final Confirmations confirmations = new Confirmations();
  private final HeapAccount heap = new HeapAccount();
  private @Nullable StateBudget budget;
  private boolean begun;
  private boolean deciding;

  ActiveMachine(
      Shard shard,
      CoordinatorLog coordinatorLog,
      Function<CoordinatorContext, S> factory,
      CoordinatorMetrics metrics,
      Runnable onDiverged) {
    this.shard = shard;
    this.name = coordinatorLog.name();
    this.tasks = new Tasks(shard);
    this.machine = factory.apply(new Context());
    this.writer =
        new DecisionWriter(shard, tasks, coordinatorLog, machine, undoLog, metrics, onDiverged);
  }

  /** Counts the state against a budget, until it is released. */
  void drawOn(StateBudget shared) {
    budget = shared;
    shared.addLed(1);
    heap.attachTo(shared::add);
  }

  void releaseHeap() {
    heap.detach();
    if (budget != null) {
      budget.addLed(-1);
      budget = null;
    }
  }

  S machine() {
    return machine;
  }

  /** The log is replayed up to an offset. */
  void begin(long endOffset) {
    begun = true;
    writer.begin(endOffset);
    tell(StateMachine::onLoaded);
  }

  void end(RefusedException why) {
    tasks.close();
    // Requests may wait in what an uncommitted record has replaced, such as a converted group.
    undoLog.undoAll();
    tell(StateMachine::onUnloaded);
    writer.end(why);
    releaseHeap();
  }

  void tell(Consumer<? super S> message) {
    Defects.guard(() -> message.accept(machine));
  }

  /**
   * @param producer in whose transaction the decision is written, null for none
   */
  <T> CompletionStage<T> ask(
      Function<? super S, Decision<T>> question, @Nullable ProducerIdentity producer) {
    return inTurn(() -> askNow(question, producer));
  }

  /** As {@link CoordinatorRuntime#askInTransaction}. */
  <T> CompletionStage<T> askInTransaction(
      ProducerIdentity producer,
      Supplier<CompletionStage<Void>> confirmation,
      Function<? super S, Decision<T>> question) {
    return confirmations
        .confirm(producer.id(), confirmation)
        .thenCompose(_ -> ask(question, producer));
  }

  /** A transaction has ended in which decisions may have been written. */
  CompletionStage<Void> end(TransactionMarker marker) {
    confirmations.onEnd(marker);
    return inTurn(() -> tasks.isClosed() ? notCoordinator() : writer.take(marker));
  }

  private <T> CompletionStage<T> inTurn(Supplier<CompletionStage<T>> action) {
    if (!deciding) {
      return action.get();
    }
    CompletableFuture<Void> turn = new CompletableFuture<>();
    shard.execute(() -> turn.complete(null));
    return turn.thenCompose(_ -> action.get());
  }

  private <T> CompletionStage<T> notCoordinator() {
    return CompletableFuture.failedStage(
        new RefusedException(ErrorCode.NOT_COORDINATOR, name + " is not coordinated here"));
  }

  private <T> CompletionStage<T> askNow(
      Function<? super S, Decision<T>> question, @Nullable ProducerIdentity producer) {
    if (tasks.isClosed()) {
      return notCoordinator();
    }
    Decision<T> decision;
    deciding = true;
    try {
      decision = question.apply(machine);
    } catch (RefusedException refusal) {
      // It may rest on what is not committed yet, and then must not be heard before that is.
      decision = Decision.later(CompletableFuture.failedStage(refusal));
    } catch (RuntimeException defect) {
      return CompletableFuture.failedStage(defect);
    } finally {
      deciding = false;
    }
    return writer.take(decision, producer);
  }

  private final class Context implements CoordinatorContext {
    @Override
    public Clock clock() {
      return shard.clock();
    }

    @Override
    public Timers timers() {
      return (delayMs, task) -> shard.timers().schedule(delayMs, () -> whileAlive(task));
    }

    private void whileAlive(Runnable task) {
      if (!tasks.isClosed()) {
        task.run();
      }
    }

    @Override
    public Tasks tasks() {
      return tasks;
    }

    @Override
    public Randomness randomness() {
      return shard.randomness();
    }

    @Override
    public UndoLog undoLog() {
      return undoLog;
    }

    @Override
    public HeapAccount heap() {
      return heap;
    }

    @Override
    public void requireHeap(StateBudget.Demand demand, long bytes, ErrorCode error) {
      if (budget != null) {
        budget.require(demand, bytes, error, shard.clock());
      }
    }

    @Override
    public void requireCommittedEnd() {
      writer.requireCommittedEnd();
    }

    @Override
    public void decide(Supplier<Decision<Void>> decision) {
      shard.execute(
          () -> {
            if (begun && !tasks.isClosed()) {
              Stages.watch(askNow(_ -> decision.get(), null));
            }
          });
    }

    @Override
    public <T> CompletionStage<T> ask(Supplier<Decision<T>> question) {
      return ActiveMachine.this.ask(_ -> question.get(), null);
    }
  }
}
