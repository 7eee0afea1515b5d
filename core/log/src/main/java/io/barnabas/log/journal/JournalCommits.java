package io.barnabas.log.journal;

import io.barnabas.environment.CommitWork;
import io.barnabas.environment.DiskScheduler;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Volume;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits what logs ask of a journal, all that waits at once. To be used by one commit lane alone.
 */
final class JournalCommits implements CommitWork<JournalRequest, Long> {
  private static final Logger LOG = LoggerFactory.getLogger(JournalCommits.class);
  private static final int BUFFER_BYTES = 1 << 20;

  /** Of one commit that are written at the same time: enough to fill a fast device. */
  private static final int MAX_RANGES = 8;

  /** All shards have heard of a file when this part of it is full. */
  private static final int ANNOUNCING_DIVISOR = 2;

  private final JournalTerms terms;
  private final JournalFiles files;
  private final JournalBound bound;
  private final DiskScheduler scheduler;
  private final int maxRanges;
  private final List<JournalRequest.Subscribe> subscriptions = new ArrayList<>();
  private @Nullable CommitWriter writer;
  private boolean hasEnded;
  private volatile long purgedSequence;
  private volatile boolean isPurging;

  /** How many of the subscriptions have heard of the current file; all before the first file. */
  private int told = Integer.MAX_VALUE;

  JournalCommits(
      JournalTerms terms,
      JournalFiles files,
      JournalBound bound,
      int shards,
      DiskScheduler scheduler) {
    this.bound = bound;
    this.scheduler = scheduler;
    maxRanges = Math.min(MAX_RANGES, Math.ceilDiv(shards, 2));
    this.terms = terms;
    this.files = files;
  }

  /**
   * The results are the sequence numbers of the files that have the entries. If a write fails all
   * requests do, but what is not needed is released all the same: nobody asks a second time.
   */
  @Override
  public List<Long> commit(Volume volume, List<JournalRequest> requests) throws IOException {
    try {

      return commitInOrder(volume, requests);
    } catch (IOException | RuntimeException e) {
      requests.forEach(this::release);
      files.freeUnneeded();
      throw e;
    } finally {
      if (!hasEnded && bound.update()) {
        told = subscriptions.size();
        subscriptions.forEach(it -> tell(it, files.lastSequence()));
      }
    }
  }

  @Override
  public void prepare(Volume volume) {
    JournalFile file = files.current();
    try {
      if (file != null) {
        writer().prepare(file);
      }
    } catch (IOException e) {
      LOG.warn("Syncing the journal failed; it continues in another file: {}", e.toString());
      files.abandonCurrent();
    }
  }

  private List<Long> commitInOrder(Volume volume, List<JournalRequest> requests)
      throws IOException {
    List<JournalRequest.Write> writes = new ArrayList<>();
    List<Long> results = new ArrayList<>(requests.size());
    long entryBytes = 0;
    for (int i = 0; i < requests.size(); i++) {
      JournalRequest request = requests.get(i);
      if (request instanceof JournalRequest.Write write) {
        int sizeBytes = write.sizeBytes();
        if (entryBytes > 0 && entryBytes + sizeBytes > mostEntryBytes()) {
          finish(volume, writes, results, i);
          entryBytes = 0;
        }
        writes.add(write);
        entryBytes += sizeBytes;
      } else {
        if (!mayOvertake(request, writes)) {
          finish(volume, writes, results, i);
          entryBytes = 0;
        }
        change(volume, request);
      }
    }
    finish(volume, writes, results, requests.size());
    return results;
  }

  /** Other logs' flushes are not to cut a commit in two, with a sync each. */
  private static boolean mayOvertake(JournalRequest request, List<JournalRequest.Write> writes) {
    return request instanceof JournalRequest.Flushed
        || (request instanceof JournalRequest.Release release
            && writes.stream().noneMatch(write -> write.key().equals(release.key())));
  }

  private long mostEntryBytes() {
    return terms.fileBytes() - 2L * JournalFormat.BLOCK_BYTES;
  }

  /** Commits the gathered writes, and gives the first so many requests their results. */
  private void finish(
      Volume volume, List<JournalRequest.Write> writes, List<Long> results, int count)
      throws IOException {
    long sequence;
    try {
      sequence = writes.isEmpty() ? files.lastSequence() : write(volume, writes);
    } catch (IOException | RuntimeException e) {
      files.abandonCurrent();
      // On a full disk the journal may need the files that the flushes release.
      tellUpTo(subscriptions.size(), files.lastSequence());
      throw e;
    }
    results.addAll(Collections.nCopies(count - results.size(), sequence));
    writes.clear();
  }

  private long write(Volume volume, List<JournalRequest.Write> writes) throws IOException {
    CommitWriter used = writer();
    long commitBytes =
        JournalFormat.aligned(
            (long) JournalFormat.COMMIT_HEADER_BYTES + CommitWriter.entryBytes(writes));
    long before = files.lastSequence();
    JournalFile file = files.forCommit(volume, commitBytes, used.buffer());
    writes.forEach(write -> files.need(write.key()));
    scheduler.commit(
        volume,
        commitBytes,
        it -> {
          used.write(it, file, writes);
          return true;
        });
    files.noteCommitted(volume, commitBytes);
    announce(file, file.sequence() > before);
    return file.sequence();
  }

  /**
   * A shard flushes its logs when it hears of a new file. The flushes of all shards at once would
   * hold up commits, so the shards hear of it one by one, while the file's first part fills.
   */
  private void announce(JournalFile file, boolean isNew) {
    if (isNew) {
      // The last file may have ended early.
      tellUpTo(subscriptions.size(), file.sequence() - 1);
      told = 0;
    }
    long due = 1 + file.endBytes() * ANNOUNCING_DIVISOR * subscriptions.size() / terms.fileBytes();
    tellUpTo(Math.min(due, subscriptions.size()), file.sequence());
  }

  private void tellUpTo(long count, long sequence) {
    while (told < count) {
      tell(subscriptions.get(told++), sequence);
    }
  }

  private static void tell(JournalRequest.Subscribe subscription, long sequence) {
    execute(subscription.shard(), () -> subscription.onFileBegun().accept(sequence));
  }

  static void execute(Shard shard, Runnable task) {
    try {
      shard.execute(task);
    } catch (RejectedExecutionException e) {
      LOG.debug("Shard {} has ended before the journal", shard.index());
    }
  }

  /** Its memory is not taken before something is written. */
  private CommitWriter writer() {
    CommitWriter known = writer;
    if (known == null) {
      known = new CommitWriter((int) Math.min(BUFFER_BYTES, terms.fileBytes()), maxRanges);
      writer = known;
    }
    return known;
  }

  private void change(Volume volume, JournalRequest request) throws IOException {
    switch (request) {
      case JournalRequest.Write _ -> throw new IllegalStateException("written elsewhere");
      case JournalRequest.Release _, JournalRequest.ReleaseOthers _, JournalRequest.Flushed _ ->
          release(request);
      case JournalRequest.Compacted(var copy, var failure) ->
          bound.onCompacted(volume, copy, failure);
      case JournalRequest.Subscribe subscription -> {
        subscriptions.add(subscription);
        bound.noteFlushed(subscription.shard().index(), 0);
      }
      case JournalRequest.Purge(boolean isRepeated) -> purge(volume, isRepeated);
      case JournalRequest.End _ -> {
        hasEnded = true;
        files.close(volume);
        return;
      }
    }
    files.setAsideStale(volume);
    files.reuse(volume);
  }

  /**
   * Each repetition begins a file too. So a log that can't be flushed fills the journal's bound,
   * which has its entries copied out.
   */
  private void purge(Volume volume, boolean isRepeated) {
    if (!isRepeated) {
      files.condemnAll();
    }
    isPurging = !hasEnded && files.hasCondemned();
    try {
      // On a full disk, appends need the room that the present files have.
      if (isPurging && files.hasRoomForAnother(volume)) {
        purgedSequence = files.lastSequence();
        files.beginFresh(volume, writer().buffer());
        told = 0;
        tellUpTo(subscriptions.size(), files.lastSequence());
      }
    } catch (IOException e) {
      LOG.warn("Erased records stay in the journal for now: {}", e.toString());
      files.abandonCurrent();
    }
  }

  /** The last file that a purge has closed. Any thread. */
  long purgedSequence() {
    return purgedSequence;
  }

  /** Whether the last purge found files that may hold erased records. Any thread. */
  boolean isPurging() {
    return isPurging;
  }

  private void release(JournalRequest request) {
    switch (request) {
      case JournalRequest.Release release -> files.release(release);
      case JournalRequest.ReleaseOthers(var keys, long upTo) -> files.releaseOthers(keys, upTo);
      case JournalRequest.Flushed(int shard, long upTo) -> bound.noteFlushed(shard, upTo);
      case JournalRequest.Compacted _ -> bound.noteEnded();
      case JournalRequest.Write _,
          JournalRequest.Subscribe _,
          JournalRequest.Purge _,
          JournalRequest.End _ -> {}
    }
  }
}
