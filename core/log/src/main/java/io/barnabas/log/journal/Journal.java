package io.barnabas.log.journal;

import io.barnabas.environment.CommitLane;
import io.barnabas.environment.Disk;
import io.barnabas.environment.DiskScheduler;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.DataLoss;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The journal of one log directory. All shards append to it, each from its own tasks; what waits at
 * the same time becomes durable together. Files are made when there is something to put into them.
 */
public final class Journal {
  public static final String FILE_SUFFIX = ".journal";
  public static final String CHECKPOINT_FILE = "journal-checkpoint";

  private final CommitLane<JournalRequest, Long> lane;
  private final CommitLane<SegmentRounds.Append, Optional<IOException>> rounds;
  private final DiskScheduler scheduler;
  private final JournalTerms terms;
  private final JournalBound bound;
  private final RecoveredEntries recovered;
  private final long foundSequence;
  private final DataLoss loss;
  private final JournalCommits commits;
  private final JournalPurge purge;

  /** The logs that something was found of and that are still there; null while all may be. */
  private volatile @Nullable Set<JournalKey> kept;

  /** The logs that were found and deleted since. Their partitions may come back with new logs. */
  private final Set<JournalKey> forgotten = ConcurrentHashMap.newKeySet();

  private Journal(Shard shard, Disk disk, JournalTerms terms, int maxFiles, JournalRecovery found) {
    this.terms = terms;
    this.recovered = found.entries();
    this.foundSequence = found.files().lastSequence();
    this.loss = found.loss();
    this.scheduler = disk.scheduler(shard.clock());
    scheduler.noteJournal(terms.fileBytes());
    this.bound =
        new JournalBound(
            found.files(), terms.fileCount(), maxFiles, plan -> compact(shard, disk, plan));
    this.commits =
        new JournalCommits(terms, found.files(), bound, shard.budget().shards(), scheduler);
    this.lane = disk.commitLane(commits);
    this.purge =
        new JournalPurge(shard, it -> lane.submit(shard, it).thenApply(_ -> commits.isPurging()));
    this.rounds = disk.commitLane(new SegmentRounds(scheduler));
  }

  /**
   * Opens the journal of a log directory, and reads what an unclean shutdown has left. Fails with
   * {@link java.io.IOException}.
   *
   * @param isNeeded whether partitions depend on the journal, so that its absence is a loss
   * @param isStale whether the last shutdown was clean, so that the segments have all its records
   */
  public static CompletionStage<Journal> open(
      Shard shard, Path folder, JournalTerms terms, boolean isNeeded, boolean isStale) {
    record Opened(JournalTerms terms, int maxFiles, JournalRecovery found) {}
    return shard
        .disk()
        .laneOf(folder)
        .submit(
            volume -> {
              shard.disk().of(folder).findDevice();
              long diskBytes = volume.totalBytes(folder);
              JournalTerms fitted = terms.fittedTo(diskBytes);
              return new Opened(
                  fitted,
                  fitted.maxFiles(diskBytes),
                  JournalRecovery.run(volume, folder, fitted, isNeeded, isStale));
            })
        .thenApply(
            it ->
                new Journal(shard, shard.disk().of(folder), it.terms(), it.maxFiles(), it.found()));
  }

  /** Called on the commit lane, which must not wait for the copy. */
  private void compact(Shard shard, Disk disk, CompactedFile.Plan plan) {
    JournalCommits.execute(
        shard,
        () ->
            Stages.whenDone(
                disk.runApart(shard, plan::write),
                (copy, failure) ->
                    Stages.watch(lane.submit(shard, new JournalRequest.Compacted(copy, failure)))));
  }

  /** Whether the journal is at its bound. Subscribers are told when this changes. */
  public boolean isFull() {
    return bound.isFull();
  }

  /**
   * Notes that the caller's shard has flushed every log that it can flush, for the files up to a
   * sequence number. What no subscriber could flush is compacted when the journal grows.
   */
  public void noteFlushed(Shard caller, long upToSequence) {
    Stages.watch(lane.submit(caller, new JournalRequest.Flushed(caller.index(), upToSequence)));
  }

  /** Whether records that earlier runs have acknowledged may be missing. */
  public DataLoss loss() {
    return loss;
  }

  /** How long a small commit takes on the device at rest. */
  public long restingNs() {
    return scheduler.restingNs();
  }

  public JournalTerms terms() {
    return terms;
  }

  /** What was found of a log; to be read before the log lets go of it. */
  public RecoveredLog recovered(JournalKey key) {
    Set<JournalKey> wanted = kept;
    boolean isThere = (wanted == null || wanted.contains(key)) && !forgotten.contains(key);
    return isThere ? recovered.of(key) : RecoveredLog.NOTHING;
  }

  /** Whether the start has found anything of a log. */
  public boolean wasFound(JournalKey key) {
    return recovered.keys().contains(key);
  }

  /** The logs of which the start has found appends. */
  public List<JournalKey> keysWithAppends() {
    return recovered.keys().stream().filter(it -> !recovered.of(it).appends().isEmpty()).toList();
  }

  /** The last file that was found, 0 if there was none. */
  public long foundSequence() {
    return foundSequence;
  }

  /** The files up to this one are to be released at once: an earlier run's, and purged ones. */
  public long urgentSequence() {
    return Math.max(foundSequence, commits.purgedSequence());
  }

  /** A log has erased records. The files that may hold a copy are deleted within minutes. */
  public void noteErased() {
    purge.noteErased();
  }

  /**
   * Has a shard told, as a task of it, of the sequence number of each file that is begun. The first
   * subscriber is told at once, the others before half of the file is full.
   */
  public CompletionStage<Long> subscribe(Shard shard, LongConsumer onFileBegun) {
    return lane.submit(shard, new JournalRequest.Subscribe(shard, onFileBegun));
  }

  /**
   * Makes batches durable. Completes on the caller's shard with the sequence number of the file
   * that has them, or fails with {@link java.io.IOException}.
   *
   * @param batches from each buffer's position to its limit; only read, until the stage completes
   */
  public CompletionStage<Long> append(
      Shard caller, JournalKey key, JournalSpan span, List<ByteBuffer> batches) {
    return lane.submit(caller, JournalFormat.append(key, span, batches));
  }

  /**
   * Makes batches durable in their segment, in the directory's next round. A sync mark has to
   * follow.
   */
  public CompletionStage<Void> bypass(Shard caller, SegmentRounds.Append append) {
    return rounds
        .submit(caller, append)
        .thenCompose(
            failure -> failure.map(CompletableFuture::<Void>failedStage).orElseGet(Stages::done));
  }

  /** Durably notes that a log ends at an offset; what was appended beyond it does not count. */
  public CompletionStage<Long> cut(Shard caller, JournalKey key, long offset) {
    return lane.submit(caller, JournalFormat.cut(key, offset));
  }

  /**
   * Durably notes that a log is deleted, and lets all of it go. Without that its entries would be
   * found after a crash, and taken for those of a log of the same partition that came later.
   */
  public CompletionStage<Long> forget(Shard caller, JournalKey key) {
    if (wasFound(key)) {
      forgotten.add(key);
    }
    noteErased();
    return cut(caller, key, 0).thenCompose(sequence -> release(caller, key, sequence));
  }

  /** A log needs nothing of its entries in the files up to one of a sequence number. */
  public CompletionStage<Long> release(Shard caller, JournalKey key, long upToSequence) {
    return release(caller, key, upToSequence, 0);
  }

  /** The same for a log that is durable in its segments up to an offset, which is remembered. */
  public CompletionStage<Long> release(
      Shard caller, JournalKey key, long upToSequence, long flushedOffset) {
    return lane.submit(caller, new JournalRequest.Release(key, upToSequence, flushedOffset));
  }

  /** Of what was found only these logs need anything; the others are gone. */
  public CompletionStage<Long> releaseAllBut(Shard caller, Set<JournalKey> keys) {
    kept = new HashSet<>(keys); // Set.copyOf is quadratic on the dense hash codes of partitions
    noteErased(); // the earlier run may have ended before its purge
    recovered.keys().stream()
        .filter(key -> !keys.contains(key))
        .forEach(key -> Stages.watch(forget(caller, key)));
    return lane.submit(caller, new JournalRequest.ReleaseOthers(keys, foundSequence));
  }

  /** Ends the journal; files that nobody needs are deleted. */
  public CompletionStage<Void> close(Shard caller) {
    purge.close();
    CompletionStage<Void> ended = lane.submit(caller, new JournalRequest.End()).thenAccept(_ -> {});
    lane.close();
    rounds.close();
    return ended;
  }
}
