package io.barnabas.log.segment;

import java.util.Arrays;

/**
 * Remembers where the youngest batches of the active segment lie, so that consumers at the end of
 * the log are answered without a look at the disk. A ring that grows up to a fixed size and then
 * forgets the oldest.
 */
public final class RecentBatches {
  /** What {@link #find} gives for an offset older than all that is remembered. */
  public static final int UNKNOWN = -1;

  private static final int INITIAL_SIZE = 8;
  private static final int MAX_SIZE = 256;

  private long[] nextOffsets = new long[INITIAL_SIZE];
  private int[] positions = new int[INITIAL_SIZE];
  private int first;
  private int count;
  private long firstOffset;
  private int endPosition;

  /** Notes a batch that follows all noted before. */
  public void add(long baseOffset, long nextOffset, int position, int sizeBytes) {
    if (count == 0) {
      firstOffset = baseOffset;
    } else if (count == MAX_SIZE) {
      firstOffset = nextOffsets[first];
      first = slot(1);
      count--;
    } else if (count == positions.length) {
      grow();
    }
    int slot = slot(count);
    nextOffsets[slot] = nextOffset;
    positions[slot] = position;
    count++;
    endPosition = position + sizeBytes;
  }

  /** The number of the first batch that ends at or after an offset; may be that after the last. */
  public int find(long offset) {
    if (count == 0 || offset < firstOffset) {
      return UNKNOWN;
    }
    // Most readers are near the end, and each step from afar would miss the CPU's cache.
    int near = count - INITIAL_SIZE;
    int low = near > 0 && nextOffsets[slot(near)] <= offset ? near : 0;
    int high = count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (nextOffsets[slot(middle)] > offset) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** The offset behind the last batch that ends by a position, or {@link #UNKNOWN}. */
  public long offsetAt(long position) {
    int number = count;
    while (number > 0 && position(number) > position) {
      number--;
    }
    return number == 0 ? UNKNOWN : nextOffsets[slot(number - 1)];
  }

  public int position(int number) {
    return number < count ? positions[slot(number)] : endPosition;
  }

  public int sizeBytes(int number) {
    return number < count ? position(number + 1) - position(number) : 0;
  }

  private int slot(int number) {
    return (first + number) & (positions.length - 1);
  }

  /** Only a ring that has not wrapped yet grows. */
  private void grow() {
    nextOffsets = Arrays.copyOf(nextOffsets, 2 * count);
    positions = Arrays.copyOf(positions, 2 * count);
  }
}
