package io.barnabas.log.segment;

import io.barnabas.log.AbortedTransaction;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The segments of a log, ordered by base offset; the last is the active one. There always is one.
 */
public final class Segments {
  /** Files of sealed segments that stay open for the next read. */
  private static final int MAX_OPEN_SEALED = 4;

  /** A sealed segment with its names and its empty index of aborted transactions. */
  private static final int SEALED_BYTES = 256;

  private final List<Segment> all;
  private final LinkedHashSet<Segment> openSealed = new LinkedHashSet<>();
  private @Nullable CompletableFuture<Void> replacement;
  private long maxHeapBytes = Long.MAX_VALUE;
  private long diskShareBytes = Long.MAX_VALUE;

  public Segments(List<Segment> all) {
    this.all = new ArrayList<>(all);
  }

  public List<Segment> all() {
    return all;
  }

  public Segment first() {
    return all.getFirst();
  }

  public Segment active() {
    return all.getLast();
  }

  /** An estimate of what the sealed ones take. */
  public long heapBytes() {
    return (all.size() - 1L) * SEALED_BYTES;
  }

  /** From so much heap on, clients may not begin another segment. */
  public void limitTo(long heapBytes) {
    maxHeapBytes = heapBytes;
  }

  public boolean isFull() {
    return heapBytes() >= maxHeapBytes;
  }

  /** An optional roll must leave room for one that is needed. */
  public boolean hasHeapToSpare() {
    return heapBytes() + SEALED_BYTES < maxHeapBytes;
  }

  /** Sets the largest segment that suits the disk. */
  public void fitTo(long segmentBytes) {
    diskShareBytes = segmentBytes;
  }

  public long diskShareBytes() {
    return diskShareBytes;
  }

  public void add(Segment segment) {
    all.add(segment);
  }

  /** The segment in which an offset not below the first base offset is, if it is anywhere. */
  public Segment floor(long offset) {
    return all.get(floorIndex(offset));
  }

  /** The segment after another; null after the active one. */
  public @Nullable Segment after(Segment segment) {
    int next = floorIndex(segment.baseOffset()) + 1;
    return next < all.size() ? all.get(next) : null;
  }

  /**
   * The aborted transactions in memory with records between two offsets; see {@link #abortedBlocks}
   * for the others.
   *
   * @param endOffset all transactions with records below it have ended
   */
  public List<AbortedTransaction> abortedBetween(long offset, long endOffset) {
    List<AbortedTransaction> found = new ArrayList<>();
    for (int i = floorIndex(offset); i < all.size(); i++) {
      for (AbortedTransaction transaction : all.get(i).aborted().endedFrom(offset)) {
        if (transaction.firstOffset() < endOffset) {
          found.add(transaction);
        }
        if (transaction.lastStableOffset() >= endOffset) {
          return found;
        }
      }
    }
    return found;
  }

  /** The blocks that may have aborted transactions with records between two offsets. */
  public List<AbortedBlock> abortedBlocks(long offset, long endOffset) {
    List<AbortedBlock> found = new ArrayList<>();
    for (int i = floorIndex(offset); i < all.size(); i++) {
      for (AbortedBlock block : all.get(i).aborted().blocks()) {
        if (block.last().lastOffset() >= offset && block.firstOffset() < endOffset) {
          found.add(block);
        }
        if (block.last().lastStableOffset() >= endOffset) {
          return found;
        }
      }
    }
    return found;
  }

  /** All aborted transactions in memory, ordered by marker. */
  public List<AbortedTransaction> aborted() {
    return all.stream().flatMap(segment -> segment.aborted().entries().stream()).toList();
  }

  private int floorIndex(long offset) {
    int low = 0;
    int high = all.size();
    while (high - low > 1) {
      int middle = (low + high) >>> 1;
      if (all.get(middle).baseOffset() <= offset) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Takes out the sealed segments that lie wholly below an offset. */
  public List<Segment> removeBelow(long offset) {
    int count = 0;
    while (count + 1 < all.size() && all.get(count + 1).baseOffset() <= offset) {
      count++;
    }
    List<Segment> head = all.subList(0, count);
    List<Segment> removed = List.copyOf(head);
    head.clear();
    openSealed.removeAll(removed);
    removed.forEach(Segment::retire);
    return removed;
  }

  /** From now on readers and deletions wait: some segments' files are about to be replaced. */
  public CompletableFuture<Void> beginReplacement() {
    replacement = new CompletableFuture<>();
    return replacement;
  }

  /** The replacement under way, null if there is none. */
  public @Nullable CompletionStage<Void> replacement() {
    return replacement;
  }

  /** Puts segments in the place of neighbours. Both lists start at the same base offset. */
  public void replace(List<Segment> old, List<Segment> replacing) {
    int first = floorIndex(replacing.getFirst().baseOffset());
    all.subList(first, first + old.size()).clear();
    all.addAll(first, replacing);
    openSealed.removeAll(old);
    old.forEach(Segment::retire);
  }

  /** Lets those who wait go on, or fails them. */
  public void endReplacement(CompletableFuture<Void> ended, @Nullable Throwable failure) {
    replacement = null;
    if (failure == null) {
      ended.complete(null);
    } else {
      ended.completeExceptionally(failure);
    }
  }

  /** Remembers that a segment's file is of use, and closes the one longest not used. */
  public void noteUse(Segment segment) {
    if (segment == active() || segment.file() == null) {
      return;
    }
    openSealed.remove(segment);
    openSealed.add(segment);
    if (openSealed.size() > MAX_OPEN_SEALED) {
      openSealed.removeFirst().release();
    }
  }

  /** Whether a segment is still where it was. */
  public boolean holds(Segment segment) {
    return floor(segment.baseOffset()) == segment;
  }

  public long sizeBytes() {
    long size = 0;
    for (Segment segment : all) {
      size += segment.sizeBytes();
    }
    return size;
  }

  public void retireAll() {
    all.forEach(Segment::retire);
    openSealed.clear();
  }
}
