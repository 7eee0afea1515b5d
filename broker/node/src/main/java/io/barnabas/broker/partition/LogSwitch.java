package io.barnabas.broker.partition;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Volume;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.directory.LogReplacement;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.replication.FutureReplica;
import io.barnabas.replication.Replica;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The last steps of a move: closes both logs, has the new directory remember the log, renames the
 * folders, and opens the log where it then is. If a step fails the log is opened where it was; if
 * that can't be done either, it is tried until it can. To be used once, on the partition's shard,
 * while nothing is asked of the partition.
 */
final class LogSwitch {
  private static final Backoff RETRY = Backoff.fixed(1_000);

  private final Shard shard;
  private final Replica replica;
  private final FutureReplica future;
  private final LogIdentity target;
  private final PartitionMover.Host logOwner;
  private final MoveListener listener;
  private final LogIdentity old;
  private final LogReplacement replacement;
  private @Nullable StartPoint startPoint;
  private boolean givenUp;

  LogSwitch(
      Shard shard,
      Replica replica,
      FutureReplica future,
      LogIdentity target,
      PartitionMover.Host logOwner,
      MoveListener listener) {
    this.shard = shard;
    this.replica = replica;
    this.future = future;
    this.target = target;
    this.logOwner = logOwner;
    this.listener = listener;
    this.old = replica.log().identity();
    this.replacement =
        LogReplacement.of(old, future.identity(), target, shard.randomness().nextUuid());
  }

  /**
   * Completes with the place where the log is open again: the new one or the old one.
   *
   * @param stuck told each time when it can be opened in neither
   */
  CompletionStage<PartitionPlace> run(Consumer<Throwable> stuck) {
    CompletionStage<?> replaced = future.finish().thenCompose(this::replace);
    Stages.onFailure(replaced, stuck);
    Predicate<Throwable> goesOn =
        cause -> {
          stuck.accept(cause);
          return !givenUp;
        };
    return Stages.settled(replaced)
        .thenCompose(
            _ ->
                new Tasks(shard)
                    .retry("log directory move", RETRY, Long.MAX_VALUE, goesOn, this::settle));
  }

  private CompletionStage<Boolean> replace(StartPoint start) {
    startPoint = start;
    CheckpointedOffsets offsets =
        new CheckpointedOffsets(
            target,
            start.recoveryPoint(),
            start.logStartOffset(),
            replica.log().highWatermark(),
            start.cleanedOffset());
    return listener.beforeMove(offsets).thenCompose(_ -> shard.disk().runApart(shard, replacement));
  }

  /** Tries no more if it can't be opened: the broker stops. */
  void giveUp() {
    givenUp = true;
  }

  private CompletionStage<PartitionPlace> settle() {
    return replica
        .log()
        .closeWhole()
        .thenCompose(_ -> shard.disk().runApart(shard, this::isInNewPlace))
        .thenCompose(this::open);
  }

  /**
   * A half of the renames may have been done: then the other is done, too. A log whose folder can't
   * be seen and of which there is no whole copy is not opened: that would begin an empty one.
   */
  private boolean isInNewPlace(Volume volume) throws IOException {
    if (volume.exists(old.folder())) {
      return false;
    }
    if (startPoint == null) {
      throw new NoSuchFileException(old.folder().toString());
    }
    return replacement.run(volume);
  }

  private CompletionStage<PartitionPlace> open(boolean inNewPlace) {
    StartPoint finished = startPoint;
    long highWatermark = replica.log().highWatermark();
    PartitionPlace place =
        inNewPlace && finished != null
            ? new PartitionPlace(target, finished, highWatermark)
            : new PartitionPlace(old, oldStart(), highWatermark);
    return replica
        .continueIn(
            place.identity(), place.start(), logOwner.journalIn(place.identity().directory()))
        .thenApply(_ -> place);
  }

  private StartPoint oldStart() {
    return new StartPoint(
        replica.log().logStartOffset(),
        replica.log().recoveryPoint(),
        replica.log().cleanedOffset(),
        false);
  }

  /** Deletes what is left of the log where it is not any more. */
  void deleteRest(PartitionPlace place) {
    boolean moved = place.identity().equals(target);
    ShardJournal left = logOwner.journalIn(old.directory());
    if (moved && left != null) {
      // After a crash its entries would be taken for those of a later log of this partition.
      Stages.watch(left.forgetFound(old));
    }
    Stages.watch(
        shard
            .disk()
            .of((moved ? old : target).directory())
            .lane(old.hashCode())
            .submit(
                volume ->
                    volume.deleteRecursively(
                        moved ? replacement.doomed() : future.identity().folder())));
  }
}
