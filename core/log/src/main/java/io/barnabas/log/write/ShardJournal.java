package io.barnabas.log.write;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.journal.Journal;
import io.barnabas.log.journal.JournalKey;
import io.barnabas.log.journal.JournalSpill;
import io.barnabas.log.journal.RecoveredLog;
import io.barnabas.log.segment.TailMemory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A log directory's journal as the logs of one shard use it, with the memory that they share. As
 * files fill up it has those logs flushed that keep the oldest of them, a few at a time, so that
 * the journal stays small and the disk is not asked for everything at once.
 */
public final class ShardJournal {
  private static final int MAX_FLUSHES = 2;
  private static final long SWEEP_MS = 3_000;

  /** Lets followers and tailing consumers read the swept records from memory first. */
  private static final long TRIM_DELAY_MS = 1_000;

  /** For all shards together. It bounds the cost on thousands of slowly written partitions. */
  private static final int TAILS_PER_SWEEP = 256;

  private static final int MIN_TAILS_PER_SWEEP = 16;

  /**
   * Each small tail is a request to the device. Those may take a slow device this long in each
   * sweep.
   */
  private static final long SWEEP_DEVICE_NS = 100_000_000;

  private final Shard shard;
  private final Journal journal;
  private final TailMemory memory;
  private final BypassedBytes bypassed;

  /** Logs with something in the journal that is not released, longest so first. */
  private final LinkedHashSet<JournaledLog> dirty = new LinkedHashSet<>();

  /** Logs that need nothing any more of what was found of them. No others: it never shrinks. */
  private final Set<JournalKey> settled = new HashSet<>();

  private final LinkedHashSet<JournaledLog> flushing = new LinkedHashSet<>();

  /** Incomplete while the journal is at its bound. */
  private CompletableFuture<Void> room = CompletableFuture.completedFuture(null);

  private long lastSequence;
  private long reportedSequence;
  private boolean isSweepDue;

  private ShardJournal(Shard shard, Journal journal, TailMemory memory) {
    this.shard = shard;
    this.journal = journal;
    this.memory = memory;
    bypassed = new BypassedBytes(journal.terms().usualBytes());
    lastSequence = journal.foundSequence();
  }

  /** Begins to use a journal on a shard; to be called on it. */
  public static ShardJournal of(Shard shard, Journal journal, TailMemory memory) {
    ShardJournal begun = new ShardJournal(shard, journal, memory);
    Stages.watch(journal.subscribe(shard, begun::onFileBegun));
    return begun;
  }

  BypassedBytes bypassed() {
    return bypassed;
  }

  long lastSequence() {
    return lastSequence;
  }

  TailMemory memory() {
    return memory;
  }

  public JournaledLog register(
      LogIdentity identity, Supplier<CompletionStage<Void>> flush, LongSupplier recoveryPoint) {
    return new JournaledLog(shard, journal, key(identity), this, flush, recoveryPoint);
  }

  static JournalKey key(LogIdentity identity) {
    return new JournalKey(
        identity.topicId(),
        identity.topicPartition().topic(),
        identity.topicPartition().partition());
  }

  /**
   * What was found of a log. Of one that was closed in order all is in its files.
   *
   * @param used null where there is no journal
   */
  public static RecoveredLog recovered(
      @Nullable ShardJournal used, LogIdentity identity, StartPoint start) {
    return recovering(used, identity, start).get();
  }

  /** As {@link #recovered}, for any thread. The result follows the journal's compactions. */
  public static Supplier<RecoveredLog> recovering(
      @Nullable ShardJournal used, LogIdentity identity, StartPoint start) {
    if (used == null || start.cleanShutdown() || used.settled.contains(key(identity))) {
      return () -> RecoveredLog.NOTHING;
    }
    return () -> used.journal.recovered(key(identity));
  }

  private void onFileBegun(long sequence) {
    lastSequence = Math.max(lastSequence, sequence);
    if (!journal.isFull()) {
      room.complete(null);
    } else if (!isFull()) {
      room = new CompletableFuture<>();
      // A flush under way may be queued behind an append, which now waits for that flush.
      flushing.reversed().forEach(dirty::addFirst);
      flushing.clear();
    }
    flushOldest();
  }

  boolean isFull() {
    return !room.isDone();
  }

  CompletionStage<Void> room() {
    return room;
  }

  /** Tools that read segment files are to find a slowly written partition's records there. */
  void sweepTailsSoon() {
    if (!isSweepDue) {
      isSweepDue = true;
      shard.timers().schedule(SWEEP_MS, this::sweepTails);
    }
  }

  private void sweepTails() {
    isSweepDue = false;
    shard.timers().schedule(TRIM_DELAY_MS, memory::trim);
    long affordable = SWEEP_DEVICE_NS / Math.max(1, journal.restingNs());
    int tails = Math.clamp(affordable, MIN_TAILS_PER_SWEEP, TAILS_PER_SWEEP);
    if (memory.sweep(Math.ceilDiv(tails, shard.budget().shards()))) {
      sweepTailsSoon();
    }
  }

  void noteDirty(JournaledLog log) {
    dirty.add(log);
    if (log.oldestSequence() <= journal.urgentSequence() || isFull()) {
      flushOldest();
    }
  }

  void noteReleased(JournaledLog log) {
    dirty.remove(log);
    if (log.oldestSequence() < Long.MAX_VALUE) {
      dirty.add(log);
    }
  }

  void forget(JournaledLog log) {
    bypassed.forget(log);
    dirty.remove(log);
  }

  /** What was found of a log is in its files, or the log is deleted; the journal goes on. */
  public void settle(LogIdentity identity) {
    if (journal.wasFound(key(identity))) {
      settled.add(key(identity));
    }
  }

  /**
   * Moves what was found of a corrupt log into its folder, see {@link JournalSpill}. Never fails.
   */
  public CompletionStage<Void> spill(LogIdentity identity, StartPoint start) {
    RecoveredLog found = recovered(this, identity, start);
    if (found.appends().isEmpty()) {
      return CompletableFuture.completedStage(null);
    }
    return shard
        .disk()
        .of(identity.directory())
        .lane(identity.topicPartition().hashCode())
        .submit(FileChange.work(volume -> new JournalSpill(volume, identity.folder()).write(found)))
        .thenRun(() -> settle(identity))
        .thenCompose(_ -> journal.release(shard, key(identity), journal.foundSequence()))
        .handle(outcome((_, _) -> null));
  }

  /** A log that can't be opened is deleted; completes when nothing of it can come back. */
  public CompletionStage<Void> forgetFound(LogIdentity identity) {
    return Stages.settled(forgetDurably(identity));
  }

  /** As {@link #forgetFound}, but fails if the journal can't be written. */
  public CompletionStage<Void> forgetDurably(LogIdentity identity) {
    settle(identity);
    return journal.forget(shard, key(identity)).thenAccept(_ -> {});
  }

  /** The newest file that should be free by now: half of the files are for what comes next. */
  long dueSequence() {
    return Math.max(journal.urgentSequence(), lastSequence - journal.terms().fileCount() / 2);
  }

  /** Of a log that was cut where it had been flushed, the flush only lets the files go. */
  private void flushOldest() {
    long due = dueSequence();
    List<JournaledLog> stillDirty = new ArrayList<>();
    while (flushing.size() < MAX_FLUSHES && !dirty.isEmpty()) {
      JournaledLog oldest = dirty.getFirst();
      if (oldest.oldestKept() == Long.MAX_VALUE) {
        dirty.removeFirst();
        continue;
      }
      // The logs are only roughly in order. At the bound, no later file would make this one due.
      if (oldest.oldestKept() > due && !isFull()) {
        break;
      }
      dirty.removeFirst();
      flush(oldest, stillDirty);
    }
    dirty.addAll(stillDirty);
    reportFlushed(due);
  }

  /** Logs that can't be flushed are in neither set, and the journal may compact their entries. */
  private void reportFlushed(long due) {
    long flushed = due;
    for (Set<JournaledLog> logs : List.of(flushing, dirty)) {
      for (Iterator<JournaledLog> it = logs.iterator();
          it.hasNext() && flushed > reportedSequence; ) {
        flushed = Math.min(flushed, it.next().oldestKept() - 1);
      }
    }
    if (flushed > reportedSequence) {
      reportedSequence = flushed;
      journal.noteFlushed(shard, flushed);
    }
  }

  /** A flush that ends at once must not recurse, nor be repeated in the same pass. */
  private void flush(JournaledLog log, List<JournaledLog> stillDirty) {
    flushing.add(log);
    CompletableFuture<Void> flush = log.flush().toCompletableFuture();
    if (flush.isDone()) {
      onFlushed(log, !flush.isCompletedExceptionally(), stillDirty);
    } else {
      Stages.whenDone(
          flush,
          (_, error) -> {
            onFlushed(log, error == null, dirty);
            flushOldest();
          });
    }
  }

  /** A log that can't be flushed is asked again when it has become well, and written to. */
  private void onFlushed(JournaledLog log, boolean isWell, Collection<JournaledLog> stillDirty) {
    flushing.remove(log);
    if (isWell && log.oldestSequence() < Long.MAX_VALUE) {
      stillDirty.add(log);
    }
  }
}
