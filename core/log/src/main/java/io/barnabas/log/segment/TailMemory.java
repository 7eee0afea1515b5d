package io.barnabas.log.segment;

import io.barnabas.log.LogException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The memory in which the logs of one shard keep their ends: its share of {@code
 * log.tail.cache.bytes}. What is in files too may be dropped when others need the room; what is not
 * is written first, and those who append wait for that.
 *
 * <p>Among many shards a share is smaller than a few requests. So a burst may go beyond it: tails
 * are then written and dropped as in a shortage, but appends go on until a second, higher limit.
 */
public final class TailMemory {
  static final int BLOCK_BYTES = 16 << 10;

  /** As much of a tail goes to its file at a time when nobody asks for more. */
  private static final int PIECE_BYTES = 1 << 20;

  private final int keptBlocks;
  private final int maxBlocks;
  private final int pieceBytes;
  private final ArrayDeque<TailBlock> spare = new ArrayDeque<>();
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  /** Those that have blocks and are not {@link #asked}, longest not appended to first. */
  private final LinkedHashSet<SegmentTail> tails = new LinkedHashSet<>();

  /**
   * Those that were asked to be written in this shortage and have not changed since, with their
   * blocks.
   */
  private final LinkedHashMap<SegmentTail, Integer> asked = new LinkedHashMap<>();

  /** Those of which blocks may be dropped. */
  private final LinkedHashSet<SegmentTail> droppable = new LinkedHashSet<>();

  /** The blocks that are waited for, less those of the asked tails. */
  private long missingBlocks;

  private int usedBlocks;
  private int lentBlocks;
  private int heapBlocksLeft;

  /** The memory of a shard; at least a few blocks. Nothing is taken before it is needed. */
  public TailMemory(long bytes) {
    this(bytes, PIECE_BYTES);
  }

  /**
   * The memory of a shard of which tails go to their files in pieces of another size.
   *
   * @param pieceBytes a multiple of the volume's block
   */
  public TailMemory(long bytes, int pieceBytes) {
    this(bytes, bytes, pieceBytes);
  }

  private TailMemory(long bytes, long burstBytes, int pieceBytes) {
    keptBlocks = Math.clamp(bytes / BLOCK_BYTES, 8, Integer.MAX_VALUE);
    maxBlocks = Math.clamp(burstBytes / BLOCK_BYTES, keptBlocks, Integer.MAX_VALUE);
    this.pieceBytes = pieceBytes;
  }

  /**
   * Memory that keeps {@code bytes}, and takes up to {@code burstBytes} while tails are written.
   */
  public static TailMemory withBursts(long bytes, long burstBytes) {
    return new TailMemory(bytes, burstBytes, PIECE_BYTES);
  }

  /** How much of a tail waits before it is written unasked. */
  public int pieceBytes() {
    return pieceBytes;
  }

  private record Waiting(int blocks, CompletableFuture<Void> stage) {}

  /** Bytes in use. */
  public long usedBytes() {
    return (long) usedBlocks * BLOCK_BYTES;
  }

  /**
   * Completes when there is room for so many bytes; who asks takes it at once. Of what is larger
   * than half of all the memory half is enough.
   */
  public CompletionStage<Void> reserve(long bytes) {
    if (hasRoomFor(bytes)) {
      return CompletableFuture.completedFuture(null);
    }
    // Between shortages a tail is not written when its commit ends, so it has to be asked again.
    while (waiting.isEmpty() && !asked.isEmpty()) {
      askAgain(asked.lastEntry().getKey());
    }
    int blocks = blocksFor(bytes);
    missingBlocks += blocks;
    Waiting added = new Waiting(blocks, new CompletableFuture<>());
    waiting.add(added);
    askForRoom();
    return added.stage();
  }

  /** Whether {@link #reserve} would complete at once. */
  public boolean hasRoomFor(long bytes) {
    return waiting.isEmpty() && hasRoom(blocksFor(bytes));
  }

  private int blocksFor(long bytes) {
    return (int) Math.min(maxBlocks / 2, bytes / BLOCK_BYTES + 2);
  }

  /** Who waits for room is told that there will be none; nothing if the room was given. */
  @SuppressWarnings("ReferenceEquality")
  public void giveUp(CompletionStage<Void> reserved) {
    Waiting found = waiting.stream().filter(it -> it.stage() == reserved).findAny().orElse(null);
    if (found != null) {
      waiting.remove(found);
      missingBlocks -= found.blocks();
      LogException closed = new LogException.Unavailable("The log is closed");
      reserved.toCompletableFuture().completeExceptionally(closed);
      admit();
    }
  }

  /** Whether somebody waits for room. */
  public boolean isShort() {
    return !waiting.isEmpty();
  }

  /** Whether all of a tail is to go to its file as soon as it is committed. */
  public boolean needsBack(@Nullable SegmentTail tail) {
    return isShort() || (burstBlocks() > 0 && asked.containsKey(tail));
  }

  private boolean hasRoom(int blocks) {
    dropDownTo(keptBlocks - blocks);
    return usedBlocks + blocks <= maxBlocks;
  }

  private void dropDownTo(int blocks) {
    while (usedBlocks > blocks && !droppable.isEmpty()) {
      droppable.removeFirst().dropWhatIsInFile();
    }
  }

  /** Has the tails written that wait longest, as many as hold what is missing. */
  private void askForRoom() {
    while (missingBlocks + burstBlocks() > 0 && !tails.isEmpty()) {
      SegmentTail oldest = tails.removeFirst();
      int blocks = oldest.askToBeWritten();
      asked.put(oldest, blocks);
      missingBlocks -= blocks;
    }
  }

  /**
   * Has tails written, the quietest first, and stops at so many small ones. Returns whether more
   * may be waiting.
   */
  public boolean sweep(int maxTails) {
    List<SegmentTail> all = new ArrayList<>(asked.keySet());
    all.addAll(tails);
    int swept = 0;
    for (int i = 0; i < all.size() && swept < maxTails; i++) {
      swept += all.get(i).sweep() ? 1 : 0;
    }
    return swept == maxTails;
  }

  /**
   * Drops what is in the files, down to an eighth of this memory. Later appends reuse those blocks,
   * so a light load never fills the memory with records that the page cache has too.
   */
  public void trim() {
    dropDownTo(keptBlocks / 8);
  }

  /** How many blocks are in use beyond those that are kept. No write would free the lent ones. */
  private int burstBlocks() {
    return Math.max(0, Math.min(usedBlocks - lentBlocks, maxBlocks) - keptBlocks);
  }

  private void askAgain(SegmentTail tail) {
    Integer blocks = asked.isEmpty() ? null : asked.remove(tail);
    if (blocks != null) {
      missingBlocks += blocks;
      tails.addFirst(tail);
    }
  }

  /** A batch may be on the heap because direct memory can't hold it, and then its copy is too. */
  TailBlock take(boolean isFromHeap) {
    usedBlocks++;
    TailBlock known = spare.pollLast();
    boolean isExtra = isFromHeap && usedBlocks > maxBlocks;
    TailBlock block =
        known != null
            ? known
            : new TailBlock(isExtra ? ByteBuffer.allocate(BLOCK_BYTES) : allocate(), !isExtra);
    block.take();
    return block;
  }

  /** The batch is accepted already, so lack of direct memory must not fail its log. */
  private ByteBuffer allocate() {
    if (heapBlocksLeft == 0) {
      try {
        return ByteBuffer.allocateDirect(BLOCK_BYTES);
      } catch (OutOfMemoryError e) {
        // The JVM waits half a second before it gives up, so it is not asked again at once.
        heapBlocksLeft = 4 * PIECE_BYTES / BLOCK_BYTES;
      }
    }
    heapBlocksLeft--;
    return ByteBuffer.allocate(BLOCK_BYTES);
  }

  /** Takes a block back from its tail. */
  void give(TailBlock block) {
    block.drop();
    reclaim(block);
  }

  private void reclaim(TailBlock block) {
    if (block.isFree()) {
      usedBlocks--;
      // What a batch larger than this memory took beyond it goes back to the JVM.
      if (block.isReusable && usedBlocks + spare.size() < maxBlocks) {
        spare.addLast(block);
      }
    }
  }

  /**
   * Whether blocks may be lent to a reader: those who do not read what they have asked for must not
   * keep producers from writing.
   */
  boolean mayLend(int blocks) {
    return lentBlocks + blocks <= maxBlocks / 4;
  }

  void lend(List<TailBlock> blocks) {
    lentBlocks += blocks.size();
    blocks.forEach(TailBlock::lend);
  }

  /** A reader is done. */
  void giveBack(List<TailBlock> blocks) {
    lentBlocks -= blocks.size();
    for (TailBlock block : blocks) {
      if (block.giveBack()) {
        reclaim(block);
      }
    }
    admit();
  }

  /** A tail was appended to. */
  void noteUse(SegmentTail tail) {
    askAgain(tail);
    tails.addLast(tail);
    if (burstBlocks() > 0) {
      askForRoom();
    }
  }

  /** More of a tail is in its file than was before. */
  public void noteInFile(SegmentTail tail) {
    askAgain(tail);
    // A batch larger than this memory must not stay: every shard could keep one.
    if (!waiting.isEmpty() || burstBlocks() > 0 || usedBlocks > maxBlocks) {
      tail.dropWhatIsInFile();
      admit();
    } else if (tails.contains(tail)) {
      droppable.add(tail);
    }
  }

  /** Lets those go on who wait for what is free now. */
  void admit() {
    while (!waiting.isEmpty() && hasRoom(waiting.getFirst().blocks())) {
      Waiting admitted = waiting.removeFirst();
      missingBlocks -= admitted.blocks();
      admitted.stage().complete(null);
    }
    if (!waiting.isEmpty()) {
      askForRoom();
    }
  }

  /** A tail has no blocks any more. */
  void forget(SegmentTail tail) {
    askAgain(tail);
    tails.remove(tail);
    droppable.remove(tail);
  }
}
