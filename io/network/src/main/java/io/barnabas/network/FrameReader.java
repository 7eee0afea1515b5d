package io.barnabas.network;

import io.barnabas.environment.Exchange.Shortage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the frames in what a connection reads: a length of four bytes, then that many bytes. Frames
 * are handed out where they were read. A frame that does not fit moves to larger memory, which
 * grows with what has arrived of it or of the frame before, never with what the length claims. A
 * frame that is too long for direct memory passes through it to a {@link LargeFrame}. One shard.
 *
 * <p>The order of calls is: {@link #target}, the socket is read into it, {@link #nextFrame} until
 * there is none, and {@link #releaseUnused}.
 */
final class FrameReader {
  private static final int LENGTH_BYTES = 4;
  private static final int INCOMPLETE = -1;

  /** Larger memory is this many times what has arrived. */
  private static final int GROWTH = 4;

  /** So much of a frame must have arrived before its length may claim the heap. */
  private static final int LARGE_START_BYTES = 64 << 10;

  private final ConnectionMemory account;
  private final HeapFrames heap;
  private final ReadSize readSize = new ReadSize();
  private int maxFrameBytes;
  private @Nullable FrameMemory memory;
  private @Nullable LargeFrame large;
  private int parsed;
  private int deniedBytes;
  private int lastFrameBytes;

  FrameReader(ConnectionMemory account, HeapFrames heap, int maxFrameBytes) {
    this.account = account;
    this.heap = heap;
    this.maxFrameBytes = maxFrameBytes;
  }

  /**
   * A whole frame, without its length.
   *
   * @param memory of which the frame is one more owner
   * @param shortage see {@link io.barnabas.environment.Exchange#shortage}
   */
  record Frame(ByteBuffer bytes, FrameMemory memory, @Nullable Shortage shortage) {}

  /** Counts from the next length on. */
  void limitFrames(int maxBytes) {
    maxFrameBytes = maxBytes;
  }

  /** Whether bytes have arrived that are not handed out yet. */
  boolean isMidFrame() {
    return large != null || unparsedBytes() > 0;
  }

  /** Bytes that have arrived and are not handed out yet. */
  int pendingBytes() {
    return unparsedBytes() + (large == null ? 0 : large.arrivedBytes());
  }

  /** How long the unfinished frame has been on the heap; 0 if it is not there. */
  long heapHeldMs(long nowNs) {
    return large == null ? 0 : (nowNs - large.beganNs) / 1_000_000;
  }

  private int unparsedBytes() {
    return memory == null ? 0 : memory.filled() - parsed;
  }

  /** Whether the next read needs no more memory. */
  boolean hasRoom() {
    return large != null || (memory != null && fits(memory));
  }

  /** The length of the unfinished frame if it needs {@link #tryBeginLarge}, else 0. */
  int largeBytes() {
    if (large != null || memory == null || unparsedBytes() < LARGE_START_BYTES) {
      return 0;
    }
    int length = memory.getInt(parsed);
    return length > heap.maxDirectBytes && unparsedBytes() - LENGTH_BYTES < length ? length : 0;
  }

  /** Moves the unfinished frame to the heap, or has the waiter told when to try again. */
  boolean tryBeginLarge(RequestMemory.Waiter waiter) {
    LargeFrame begun = heap.tryBegin(largeBytes(), waiter);
    if (begun != null) {
      continueIn(begun);
    }
    return begun != null;
  }

  void continueIn(LargeFrame begun) {
    large = begun;
    parsed += LENGTH_BYTES;
    deniedBytes = 0;
    fillLarge();
  }

  private void fillLarge() {
    if (large != null && memory != null) {
      int bytes = Math.min(unparsedBytes(), large.missingBytes());
      large.add(memory.buffer().nioBuffer(parsed, bytes));
      parsed += bytes;
    }
  }

  /** The memory that the unfinished frame asked for in vain; 0 if it got what it asked for. */
  int deniedBytes() {
    return deniedBytes;
  }

  boolean isMemoryExhausted() {
    return account.process().isExhausted() && !account.isOverdrawing() && large == null;
  }

  ReadSize readSize() {
    return readSize;
  }

  /** The memory to read into, behind what is there; the caller is one more owner of the buffer. */
  ByteBuf target(ByteBufAllocator allocator) {
    fillLarge();
    FrameMemory current = memory;
    if (current == null) {
      current = new FrameMemory(allocator.directBuffer(nextReadBytes()), account);
      memory = current;
    } else if (!fits(current)) {
      current = move(current, allocator);
      memory = current;
    }
    return current.buffer().retain();
  }

  /** While memory is short a connection reads only a little before it learns that it is to stop. */
  private int nextReadBytes() {
    return isMemoryExhausted() ? ReadSize.MIN_BYTES : readSize.bytes();
  }

  /** Whether to read on in this memory. A large frame fills it first, to be copied seldom. */
  private boolean fits(FrameMemory current) {
    int writable = current.capacity() - current.filled();
    int arrived = current.filled() - parsed;
    if (arrived < LENGTH_BYTES) {
      return writable >= current.capacity() / 2;
    }
    long frameEnd = (long) parsed + LENGTH_BYTES + current.getInt(parsed);
    return writable > 0
        && (frameEnd <= current.capacity() || (parsed == 0 && arrived > ReadSize.MAX_BYTES));
  }

  private FrameMemory move(FrameMemory from, ByteBufAllocator allocator) {
    int arrived = from.filled() - parsed;
    int wanted = capacityFor(from, arrived);
    // Reserved before it is allocated, or all shards could take the same room at once.
    boolean isReserved = account.shard().tryTake(wanted);
    // A read that has begun needs somewhere to go.
    int least = Math.min(wanted, arrived + Math.max(arrived / 8, nextReadBytes()));
    deniedBytes = isReserved || account.isOverdrawing() || least == wanted ? 0 : wanted;
    try {
      return move(from, allocator.directBuffer(deniedBytes == 0 ? wanted : least), arrived);
    } finally {
      if (isReserved) {
        account.shard().giveBack(wanted);
      }
    }
  }

  private FrameMemory move(FrameMemory from, ByteBuf target, int arrived) {
    target.writeBytes(from.buffer(), parsed, arrived);
    from.release();
    parsed = 0;
    return new FrameMemory(target, account);
  }

  private int capacityFor(FrameMemory from, int arrived) {
    int next = nextReadBytes();
    if (arrived < LENGTH_BYTES) {
      return next;
    }
    // A frame that will move to the heap gains nothing from a head start.
    int seen =
        from.getInt(parsed) > heap.maxDirectBytes ? arrived : Math.max(arrived, lastFrameBytes);
    long grown = Math.max((long) seen * GROWTH, arrived + next);
    long wanted = Math.max((long) LENGTH_BYTES + from.getInt(parsed), arrived + next);
    // The last step starts from a quarter, so old and new memory come to 1.25 frames.
    long quarter = Math.max(Math.ceilDiv(wanted, GROWTH), arrived + next);
    return (int) (grown >= wanted ? wanted : Math.min(grown, quarter));
  }

  /** Null when it has not arrived. */
  @Nullable Frame nextFrame() throws InvalidFrameException {
    if (large != null) {
      return finish(large);
    }
    int length = nextLength();
    FrameMemory current = memory;
    if (length == INCOMPLETE || current == null) {
      return null;
    }
    int start = parsed + LENGTH_BYTES;
    parsed = start + length;
    lastFrameBytes = length;
    deniedBytes = 0;
    return new Frame(current.lend(start, length), current, null);
  }

  private @Nullable Frame finish(LargeFrame frame) throws InvalidFrameException {
    fillLarge();
    ByteBuffer bytes = frame.frame();
    if (bytes == null) {
      return null;
    }
    large = null;
    return new Frame(bytes, new FrameMemory(frame.giveBack, account), frame.shortage);
  }

  private int nextLength() throws InvalidFrameException {
    FrameMemory current = memory;
    if (current == null || current.filled() - parsed < LENGTH_BYTES) {
      return INCOMPLETE;
    }
    int length = current.getInt(parsed);
    if (length < 0 || length > maxFrameBytes) {
      throw new InvalidFrameException(length, maxFrameBytes);
    }
    return current.filled() - parsed - LENGTH_BYTES < length ? INCOMPLETE : length;
  }

  /** Holds nothing while nothing is half read: an idle connection costs no memory. */
  void releaseUnused() {
    if (unparsedBytes() == 0) {
      releaseMemory();
    }
  }

  /** Drops what is half read. */
  void discard() {
    if (large != null) {
      large.giveBack.run();
      large = null;
    }
    releaseMemory();
  }

  private void releaseMemory() {
    if (memory != null) {
      memory.release();
      memory = null;
      parsed = 0;
    }
  }
}
