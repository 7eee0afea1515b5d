package io.barnabas.broker.partition;

import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.replication.FutureReplica;
import io.barnabas.replication.Replica;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A hosted partition's part in a move between log directories: requests wait while its log changes
 * place.
 */
final class HostedMove implements PartitionMover.Host {
  private static final Logger LOG = LoggerFactory.getLogger(HostedMove.class);

  private final PartitionOwner owner;
  private final WaitingQuestions questions;
  private final Consumer<PartitionPlace> onMoved;
  private @Nullable Replica replica;
  private @Nullable PartitionMover mover;
  private @Nullable MoveOrder wanted;
  private @Nullable RefusedException refusal;
  private boolean holdsBack;

  HostedMove(PartitionOwner owner, WaitingQuestions questions, Consumer<PartitionPlace> onMoved) {
    this.owner = owner;
    this.questions = questions;
    this.onMoved = onMoved;
  }

  void onOpened(Replica opened) {
    replica = opened;
    mover = owner.mover(opened, this);
    beginWanted();
  }

  /** Moves the log, when it is open. */
  void order(MoveOrder order) {
    wanted = order;
    beginWanted();
  }

  private void beginWanted() {
    if (mover != null && wanted != null) {
      MoveOrder order = wanted;
      wanted = null;
      mover.move(order);
    }
  }

  /** The copy of the log in the directory that it is being moved to. */
  Optional<FutureReplica> future() {
    return mover == null ? Optional.empty() : mover.future();
  }

  /** A copy of what was truncated would outlive it. */
  void onTruncated() {
    if (mover != null) {
      mover.beginAgain();
    }
  }

  /** The log is about to end; completes when it may. */
  CompletionStage<Void> end(Function<PartitionMover, CompletionStage<Void>> how) {
    PartitionMover ending = mover;
    mover = null;
    replica = null;
    return ending == null ? CompletableFuture.completedStage(null) : how.apply(ending);
  }

  boolean holdsBack() {
    return holdsBack;
  }

  <R> CompletionStage<R> hold(PartitionQuestion<R> question) {
    return refusal == null ? questions.add(question) : CompletableFuture.failedStage(refusal);
  }

  @Override
  public void holdBack() {
    holdsBack = true;
    if (replica != null) {
      replica.holdBack(true);
    }
  }

  @Override
  public void resume() {
    holdsBack = false;
    refusal = null;
    if (replica != null) {
      replica.holdBack(false);
      questions.ask(replica.role());
    }
  }

  @Override
  public void refuse(Throwable why) {
    LOG.error("A log can't be moved, nor opened: {}", why.toString());
    refusal = new RefusedException(ErrorCode.KAFKA_STORAGE_ERROR, why.toString());
    questions.refuse(refusal);
  }

  @Override
  public @Nullable ShardJournal journalIn(Path directory) {
    return owner.journalIn(directory);
  }

  @Override
  public ShardAllowance roomIn(Path directory) {
    return owner.roomIn(directory);
  }

  @Override
  public void onMoved(PartitionPlace place) {
    onMoved.accept(place);
  }
}
