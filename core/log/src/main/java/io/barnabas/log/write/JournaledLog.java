package io.barnabas.log.write;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.journal.Journal;
import io.barnabas.log.journal.JournalKey;
import io.barnabas.log.journal.JournalSpan;
import io.barnabas.log.journal.SegmentRounds;
import io.barnabas.log.segment.TailMemory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Keeps account of what one log has in the journal: in which files, and up to which offset in each.
 * When all of that is durable in segments the files are released.
 */
public final class JournaledLog {
  private static final long ALL = Long.MAX_VALUE;

  private final Shard shard;
  private final Journal journal;
  private final JournalKey key;
  private final ShardJournal owner;
  private final Supplier<CompletionStage<Void>> flush;
  private final LongSupplier recoveryPoint;
  private final List<Part> parts = new ArrayList<>(0);
  private int underWay;
  private boolean isUsed;
  private boolean hasEnded;

  /** Something failed and came to a file that is not known, or to none. */
  private boolean hasFailed;

  private long durableOffset;
  private long flushedOffset;

  JournaledLog(
      Shard shard,
      Journal journal,
      JournalKey key,
      ShardJournal owner,
      Supplier<CompletionStage<Void>> flush,
      LongSupplier recoveryPoint) {
    this.shard = shard;
    this.journal = journal;
    this.key = key;
    this.owner = owner;
    this.flush = flush;
    this.recoveryPoint = recoveryPoint;
  }

  /** The offsets below an end that are in a file, or in one before. */
  private record Part(long sequence, long endOffset) {}

  public TailMemory memory() {
    return owner.memory();
  }

  CompletionStage<Long> append(
      long segmentBaseOffset, long baseOffset, long nextOffset, List<ByteBuffer> batches) {
    if (underWay == 0) {
      durableOffset = baseOffset;
    }
    JournalSpan span =
        new JournalSpan(
            segmentBaseOffset, baseOffset, nextOffset, durableOffset, recoveryPoint.getAsLong());
    return underWay(journal.append(shard, key, span, batches));
  }

  /** Durably notes that the segments are synced up to an offset. */
  CompletionStage<Long> markSynced(long segmentBaseOffset, long offset) {
    JournalSpan span =
        new JournalSpan(segmentBaseOffset, offset, offset, offset, recoveryPoint.getAsLong());
    return underWay(journal.append(shard, key, span, List.of()));
  }

  CompletionStage<Void> bypass(SegmentRounds.Append append) {
    return journal.bypass(shard, append);
  }

  /** Whether the log's flush was due before the journal began its newest file. */
  public boolean isLate() {
    return oldestKept() < owner.dueSequence();
  }

  /** Whether the journal has to grow unless this log is flushed now. */
  public boolean isOverdue() {
    return oldestKept() <= owner.lastSequence() - journal.terms().fileCount() + 1;
  }

  /** Whether the journal is at its bound, so that appends wait for {@link #room}. */
  public boolean isFull() {
    return owner.isFull();
  }

  CompletionStage<Void> room() {
    return owner.room();
  }

  /** Records have left the log's segments, so their copies must leave the journal. */
  public void noteErased() {
    journal.noteErased();
  }

  long bypassBytes() {
    return journal.terms().bypassBytes();
  }

  void noteWrittenToTail() {
    owner.sweepTailsSoon();
  }

  void noteBypassed(long bytes) {
    owner.bypassed().add(this, bytes);
  }

  private CompletionStage<Long> underWay(CompletionStage<Long> entry) {
    isUsed = true;
    underWay++;
    return entry.whenComplete(
        (_, error) -> {
          underWay--;
          if (error != null) {
            hasFailed = true;
            onFlushed(flushedOffset); // no note follows
          }
        });
  }

  /** Notes that what the journal was found to have of the log is in segments, up to an offset. */
  public void noteRecovered(long endOffset) {
    isUsed = true;
    if (journal.foundSequence() > 0) {
      note(journal.foundSequence(), endOffset);
      onFlushed(flushedOffset); // or other logs would wait for the flush of an empty one
    }
  }

  /** Durably notes that the log ends at an offset. */
  public CompletionStage<Void> cut(long offset) {
    return underWay(journal.cut(shard, key, offset))
        .thenAccept(
            sequence -> {
              limitTo(offset);
              note(sequence, offset);
            });
  }

  /** The log ends at an offset: what the journal has beyond it is of no use. */
  public void limitTo(long offset) {
    flushedOffset = Math.min(flushedOffset, offset);
    parts.replaceAll(part -> new Part(part.sequence(), Math.min(part.endOffset(), offset)));
    if (!parts.isEmpty()) {
      owner.noteDirty(this);
    }
  }

  /** A file has what lies below an offset and is not in an earlier file. */
  void note(long sequence, long endOffset) {
    durableOffset = endOffset;
    if (!parts.isEmpty() && parts.getLast().sequence() == sequence) {
      parts.removeLast();
    }
    parts.add(new Part(sequence, endOffset));
    release(dropFlushed(1)); // an older file may have been kept only for this entry
    owner.noteDirty(this);
  }

  /** The oldest file that is kept for the log, {@link Long#MAX_VALUE} if none is. */
  long oldestKept() {
    return parts.isEmpty() ? Long.MAX_VALUE : parts.getFirst().sequence();
  }

  /** The oldest file that has something that may not be durable in segments. */
  long oldestSequence() {
    for (Part part : parts) {
      if (part.endOffset() > flushedOffset) {
        return part.sequence();
      }
    }
    return Long.MAX_VALUE;
  }

  /**
   * All below an offset is durable in segments. What is on its way to the journal may have come to
   * the youngest file that is known, or to a later one: while there is such a thing that file
   * stays.
   */
  public void onFlushed(long offset) {
    flushedOffset = offset;
    long released = dropFlushed(underWay > 0 ? 1 : 0);
    if (hasFailed && underWay == 0 && parts.isEmpty()) {
      hasFailed = false;
      released = ALL;
    }
    release(released);
  }

  /** Forgets the flushed parts but the newest so many, and returns the last one's file or 0. */
  private long dropFlushed(int kept) {
    long released = 0;
    while (parts.size() > kept && parts.getFirst().endOffset() <= flushedOffset) {
      released = parts.removeFirst().sequence();
    }
    return released;
  }

  private void release(long sequence) {
    if (sequence > 0 && !hasEnded) {
      Stages.watch(journal.release(shard, key, sequence, flushedOffset));
      owner.noteReleased(this);
    }
  }

  /**
   * The log is deleted; completes when nothing of it can come back. Where that can't be written the
   * journal lets go of it all the same.
   */
  public CompletionStage<Void> delete() {
    end();
    parts.clear();
    owner.forget(this);
    noteErased();
    CompletionStage<Long> forgotten =
        isUsed || journal.recovered(key).flushedOffset() > 0
            ? journal.forget(shard, key)
            : CompletableFuture.completedStage(0L);
    return Stages.settled(
        forgotten.exceptionallyCompose(recovery(_ -> journal.release(shard, key, ALL))));
  }

  /**
   * A flush that ends later releases nothing: the entries under this key may be a new log's by
   * then.
   */
  public void end() {
    hasEnded = true;
  }

  CompletionStage<Void> flush() {
    return flush.get();
  }
}
