package io.barnabas.log.write;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogException;
import io.barnabas.log.segment.Segment;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Queues what a log has yet to write, in order. The appends of one turn of the shard, and those
 * that come while the writer takes no more, gather into one write; other changes wait until all
 * before them is done. When a step fails, everything queued or under way fails with it and the
 * queue takes nothing more.
 */
public final class WriteQueue {

  /** Hears of each step's end, on the shard. */
  public interface Owner {
    /** The group's bytes are written; called before its appends are completed. */
    void onWritten(WriteStep.Group group);

    /** A step failed; called before the appends that fail with it. */
    void onFailure(LogException.StorageFailure failure);
  }

  /** A change that later appends may pass. */
  private static final class Aside {
    final Supplier<FileChange> work;
    CompletionStage<Void> done = Stages.done();

    /** Set when it has left the queue; it then starts after this many more groups are written. */
    WriteStep.@Nullable Change step;

    int groupsAhead;

    Aside(Supplier<FileChange> work) {
      this.work = work;
    }
  }

  private final Executor laterOnShard;
  private final LogWriter writer;
  private final Lane lane;
  private final Owner owner;
  private final ArrayDeque<WriteStep> waiting = new ArrayDeque<>(1);
  private final List<CompletableFuture<Void>> drains = new ArrayList<>();
  private final ArrayDeque<WriteStep.Group> underWay = new ArrayDeque<>(1);
  private final List<CompletableFuture<Void>> ends = new ArrayList<>();
  private @Nullable Aside aside;
  private boolean isChanging;
  private boolean startIsDue;
  private LogException.@Nullable StorageFailure failure;

  /**
   * @param laterOnShard runs a task at the end of the shard's turn
   * @param lane for all changes but appended batches, which the writer takes
   */
  public WriteQueue(Executor laterOnShard, LogWriter writer, Lane lane, Owner owner) {
    this.laterOnShard = laterOnShard;
    this.writer = writer;
    this.lane = lane;
    this.owner = owner;
  }

  /** Appends bytes at the end of a segment, which grows by them. Their group has not begun. */
  WriteStep.Group append(
      Segment segment, long logEndOffset, ByteBuffer bytes, PendingAppend append) {
    WriteStep last = waiting.peekLast();
    WriteStep.Group group;
    if (last instanceof WriteStep.Group open && open.segment() == segment && !open.isFull()) {
      group = open;
    } else {
      group = new WriteStep.Group(segment, segment.sizeBytes(), logEndOffset);
      waiting.add(group);
    }
    group.add(bytes, append);
    segment.grow(bytes.remaining());
    startAfterThisTurn();
    return group;
  }

  private void startAfterThisTurn() {
    if (!isChanging && underWay.size() < writer.maxUnderWay() && !startIsDue) {
      startIsDue = true;
      laterOnShard.execute(
          () -> {
            startIsDue = false;
            startNext();
          });
    }
  }

  /** Completes an append with the youngest that is queued; there must be one. */
  void attach(PendingAppend duplicate) {
    WriteStep.Group youngest = underWay.peekLast();
    for (WriteStep step : waiting) {
      if (step instanceof WriteStep.Group group) {
        youngest = group;
      }
    }
    if (youngest == null) {
      throw new IllegalStateException("No append is queued");
    }
    youngest.addDuplicate(duplicate);
  }

  /** Changes other files of the log after what is queued. */
  void change(FileChange work, Runnable whenDone) {
    changeInTurn(() -> work, whenDone);
  }

  /** As {@link #change}, for work that is decided on when its turn has come, on the shard. */
  void changeInTurn(Supplier<FileChange> work, Runnable whenDone) {
    waiting.add(new WriteStep.Change(work, whenDone));
    startNext();
  }

  /** Completes when all that is queued now is done; fails with the queue. */
  public CompletionStage<Void> drained() {
    if (failure == null
        && !isChanging
        && aside == null
        && underWay.isEmpty()
        && waiting.isEmpty()) {
      return settle();
    }
    return changing(_ -> {});
  }

  /**
   * Completes when all that is written by now is in the segments' files. May be tried after a
   * failure too, to save what is in memory only.
   */
  public CompletionStage<Void> settle() {
    return writer.settle();
  }

  /** See {@link LogWriter#markedOffset}. */
  public long markedOffset() {
    return writer.markedOffset();
  }

  /** Completes when no append is being written: after a failure those under way are still read. */
  public CompletionStage<Void> ended() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    ends.add(end);
    completeEnds();
    return end;
  }

  private void completeEnds() {
    if (underWay.isEmpty() && !ends.isEmpty()) {
      List<CompletableFuture<Void>> reached = List.copyOf(ends);
      ends.clear();
      reached.forEach(end -> end.complete(null));
    }
  }

  /** As {@link #change}; completes when it is done, fails with the queue. */
  public CompletionStage<Void> changing(FileChange work) {
    return changingInTurn(() -> work);
  }

  /** As {@link #changing}, for work that is decided on when its turn has come, on the shard. */
  public CompletionStage<Void> changingInTurn(Supplier<FileChange> work) {
    if (failure != null) {
      return CompletableFuture.failedFuture(failure);
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    drains.add(done);
    waiting.add(
        new WriteStep.Change(
            work,
            () -> {
              done.complete(null);
              drains.removeIf(CompletableFuture::isDone);
            }));
    startNext();
    return done;
  }

  /** As {@link #changingInTurn}, but later appends do not wait for it. Only one may be pending. */
  public CompletionStage<Void> changingAside(Supplier<FileChange> work) {
    Aside added = new Aside(work);
    aside = added;
    added.done = changingInTurn(work);
    return added.done;
  }

  /** Completes when no written append has passed an unfinished change. Waits for no append. */
  public CompletionStage<Void> asideEnded() {
    return aside != null && aside.step != null && aside.groupsAhead <= 0
        ? aside.done
        : Stages.done();
  }

  /** Lets go of the files that are written to; nothing may be queued. */
  public void close() {
    writer.close();
  }

  private void startNext() {
    while (failure == null && !isChanging) {
      WriteStep next = waiting.peek();
      switch (next) {
        case WriteStep.Group group when mayStart(group) -> start(group);
        case WriteStep.Change change when isAside(change) -> setAside(change);
        case WriteStep.Change change
            when underWay.isEmpty() && (aside == null || aside.step == null) ->
            start(change);
        case null, default -> {
          return;
        }
      }
    }
  }

  private boolean mayStart(WriteStep.Group group) {
    return underWay.isEmpty()
        || (underWay.size() < writer.maxUnderWay()
            && !underWay.getLast().hasSideWrites()
            && writer.mayFollow(group));
  }

  private void start(WriteStep.Group group) {
    waiting.remove();
    underWay.add(group);
    group.beginSideWrites();
    Stages.whenDone(writer.write(group), (_, error) -> onWritten(group, error));
  }

  private void start(WriteStep.Change change) {
    waiting.remove();
    isChanging = true;
    run(change);
  }

  private boolean isAside(WriteStep.Change change) {
    return aside != null && aside.work.equals(change.work());
  }

  private void setAside(WriteStep.Change change) {
    Aside begun = Objects.requireNonNull(aside);
    waiting.remove();
    begun.step = change;
    begun.groupsAhead = underWay.size();
    if (underWay.isEmpty()) {
      run(change);
    }
  }

  private void run(WriteStep.Change change) {
    Stages.whenDone(
        writer.settle().thenCompose(_ -> submit(change)), (_, error) -> onChanged(change, error));
  }

  /** After a failure the files may be recovered or deleted on another lane. */
  private CompletionStage<Boolean> submit(WriteStep.Change change) {
    return failure == null
        ? lane.submit(FileChange.work(change.work().get()))
        : CompletableFuture.failedFuture(failure);
  }

  private void onWritten(WriteStep.Group group, @Nullable Throwable error) {
    underWay.remove(group);
    if (failure == null && error != null) {
      fail(error);
    }
    if (failure != null) {
      failAll(group, failure);
      completeEnds();
      return;
    }
    if (aside != null && aside.step != null && --aside.groupsAhead == 0) {
      run(aside.step);
    }
    owner.onWritten(group);
    startNext();
    group.appends().forEach(PendingAppend::succeed);
    completeEnds();
  }

  private void onChanged(WriteStep.Change change, @Nullable Throwable error) {
    if (failure != null) {
      return;
    }
    if (error != null) {
      fail(error);
      return;
    }
    isChanging = false;
    if (isAside(change)) {
      aside = null;
    }
    change.whenDone().run();
    startNext();
  }

  /**
   * Fails all that is queued, and all that comes; nothing if it has failed already. A write that is
   * under way fails when it has ended: until then its bytes are being read.
   */
  public void fail(@Nullable Throwable cause) {
    if (failure != null) {
      return;
    }
    LogException.StorageFailure failed =
        new LogException.StorageFailure("The log can't be written: " + cause, cause);
    failure = failed;
    List<WriteStep> steps = List.copyOf(waiting);
    waiting.clear();
    owner.onFailure(failed);
    close();
    for (WriteStep step : steps) {
      if (step instanceof WriteStep.Group group) {
        failAll(group, failed);
      }
    }
    drains.forEach(drain -> drain.completeExceptionally(failed));
    drains.clear();
  }

  private static void failAll(WriteStep.Group group, LogException.StorageFailure failed) {
    group.appends().forEach(append -> append.fail(failed));
  }
}
