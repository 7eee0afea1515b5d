package io.barnabas.network;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Exchange.Shortage;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.network.RequestMemory.Waiter;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lends free heap to frames that are too large for direct memory. A frame gets all its memory at
 * once, so partly read frames never wait for each other. Connections are served in the order in
 * which they ask. Large batches that are read from disk draw on the same heap. Thread-safe.
 *
 * <p>The free heap is measured, not budgeted: the process exits if an allocation fails, and a frame
 * that was given back may still be reachable.
 */
final class HeapFrames {
  private static final int MAX_ATTEMPTS = 3;
  private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(900);

  final ResourceBudget budget;
  private final Clock clock;
  private final LongSupplier room;
  private final Runnable collector;
  private final SequencedSet<Waiter> waiters = new LinkedHashSet<>();
  private long lentBytes;
  private int failedAttempts;
  private long failedNs;
  private long nextCollectionNs = Long.MIN_VALUE;

  /** A longer frame is a {@link LargeFrame}. */
  final long maxDirectBytes;

  HeapFrames(ResourceBudget budget, Clock clock) {
    this(budget, clock, HeapFrames::roomInJvm, System::gc);
  }

  /**
   * @param room the bytes that frames may take now, if no garbage is collected
   */
  HeapFrames(ResourceBudget budget, Clock clock, LongSupplier room, Runnable collector) {
    this.budget = budget;
    this.clock = clock;
    this.room = room;
    this.collector = collector;
    maxDirectBytes = budget.largestDirectFrame();
  }

  /**
   * Half the free heap, because a batch that goes through the journal is copied to its log's tail.
   * A frame is one array, so it must also fit the old generation.
   */
  private static long roomInJvm() {
    Runtime jvm = Runtime.getRuntime();
    long usedBytes = jvm.totalMemory() - jvm.freeMemory() + jvm.maxMemory() / 32;
    long oldBytes =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .mapToLong(pool -> pool.getUsage().getMax())
            .filter(bytes -> bytes > 0)
            .max()
            .orElse(jvm.maxMemory());
    return Math.min((jvm.maxMemory() - usedBytes) / 2, oldBytes - usedBytes);
  }

  /** Whether direct memory could hold a frame while it grows, if little else were in it. */
  boolean mayFitDirectMemory(int frameBytes) {
    return frameBytes <= budget.directBytes() * 4 / 5;
  }

  /** Returns null if the frame has to wait. The waiter is then told when to try again. */
  synchronized @Nullable LargeFrame tryBegin(int frameBytes, Waiter waiter) {
    long maxBytes = budget.largestHeapFrame();
    boolean isTooLarge = frameBytes > maxBytes;
    long bytes = isTooLarge ? LargeFrame.OUTLINE_BYTES : frameBytes;
    waiters.add(waiter);
    // Several frames together leave more of the heap to others than the largest one does.
    if (!waiters.getFirst().equals(waiter) || (lentBytes > 0 && lentBytes + bytes > maxBytes / 2)) {
      return null;
    }
    if (isTooLarge) {
      String limit = "memory, which takes " + Math.max(maxDirectBytes, maxBytes);
      return begin(frameBytes, limit, waiter);
    }
    if (hasRoom(frameBytes)) {
      return begin(frameBytes, null, waiter);
    }
    return failedAttempts < MAX_ATTEMPTS
        ? null
        : begin(frameBytes, "free heap, because state and other work fill it", waiter);
  }

  private boolean hasRoom(int frameBytes) {
    if (room.getAsLong() < lentBytes + frameBytes) {
      // Other frames will make room, which is cheaper to wait for than a full collection.
      if (lentBytes > 0 || (failedAttempts > 0 && clock.monotonicNs() - failedNs < RETRY_NS)) {
        return false;
      }
      collector.run();
      failedAttempts++;
      failedNs = clock.monotonicNs();
      return room.getAsLong() >= frameBytes;
    }
    return true;
  }

  /** See {@link io.barnabas.environment.Shard#tryAllocate}. */
  @Nullable LentFrame tryAllocate(int bytes) {
    return bytes <= budget.perShard(ResourceBudget.Share.DECOMPRESSION) / 2
        ? LentFrame.owned(ByteBuffer.allocate(bytes))
        : tryLend(bytes);
  }

  private synchronized @Nullable LentFrame tryLend(int bytes) {
    long neededBytes = lentBytes + bytes;
    if (room.getAsLong() < neededBytes && clock.monotonicNs() >= nextCollectionNs) {
      collector.run();
      nextCollectionNs = clock.monotonicNs() + (room.getAsLong() < neededBytes ? RETRY_NS : 0);
    }
    if (room.getAsLong() < neededBytes) {
      return null;
    }
    lentBytes += bytes;
    return new LentFrame(ByteBuffer.allocate(bytes), () -> giveBack(bytes));
  }

  private LargeFrame begin(int frameBytes, @Nullable String limit, Waiter waiter) {
    long bytes = limit == null ? frameBytes : LargeFrame.OUTLINE_BYTES;
    Shortage shortage =
        limit == null
            ? null
            : new Shortage(
                "%d bytes do not fit the broker's %s. Give the broker a larger heap"
                    .formatted(frameBytes, limit),
                frameBytes > budget.largestHeapFrame());
    LargeFrame frame =
        new LargeFrame(frameBytes, shortage, clock.monotonicNs(), () -> giveBack(bytes));
    lentBytes += bytes;
    forget(waiter);
    return frame;
  }

  private synchronized void giveBack(long bytes) {
    lentBytes -= bytes;
    wakeFirst();
  }

  synchronized void forget(Waiter waiter) {
    boolean isFirst = !waiters.isEmpty() && waiters.getFirst().equals(waiter);
    waiters.remove(waiter);
    if (isFirst) {
      failedAttempts = 0;
      wakeFirst();
    }
  }

  /** Has the first waiter try again, and returns whether there is one. */
  synchronized boolean wakeFirst() {
    if (!waiters.isEmpty()) {
      waiters.getFirst().memoryFreed();
    }
    return !waiters.isEmpty();
  }
}
