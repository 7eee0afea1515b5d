package io.barnabas.environment.real;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the ranges of a file that have stayed in the page cache since they were written or
 * verified. Thread-safe.
 *
 * <p>All ranges are dropped when another writer changes the file, or when a tracked page is found
 * evicted. Ranges also expire, because an eviction goes unnoticed if another program reloads the
 * page.
 */
final class VerifiedRanges {

  static final long LIFETIME_NS = 60_000_000_000L;

  /** Adjacent ranges that were verified within this time of each other are merged. */
  private static final long MERGE_NS = 5_000_000_000L;

  private static final int MAX_RANGES = 32;

  /** An upper bound on the size of a read plus the kernel's read-ahead. */
  private static final int READ_AHEAD_BYTES = 16 << 20;

  /** The largest page size. A read loads the whole page in which it starts. */
  private static final int PAGE_BYTES = 64 << 10;

  /** Queries the operating system about the file. */
  interface Probe {
    /** A value that stays equal while the file is unchanged, or null if unknown. */
    @Nullable Object version();

    boolean isCached(long start, long end);
  }

  private record Range(long start, long end, long verifiedNs) {}

  /** The verified ranges, oldest first. They may overlap. */
  private final List<Range> ranges = new ArrayList<>(2);

  /**
   * The file version for which the ranges are valid. Stale while {@link #writes} are in progress.
   */
  private @Nullable Object version;

  private int writes;
  private int resets;

  private void expire(long nowNs) {
    ranges.removeIf(range -> nowNs - range.verifiedNs() > LIFETIME_NS);
  }

  synchronized long endOf(long position, long nowNs) {
    expire(nowNs);
    long end = position;
    for (long before = -1; end > before; ) {
      before = end;
      for (Range range : ranges) {
        end = range.start() <= end ? Math.max(end, range.end()) : end;
      }
    }
    return end;
  }

  synchronized boolean covers(Probe file, long start, long end, long nowNs) {
    return start < end && endOf(start, nowNs) >= end && holds(file, start, end);
  }

  /** Whether the file is unchanged and the range is still cached. If not, drops all ranges. */
  private boolean holds(Probe file, long start, long end) {
    Object found = file.version();
    if (found != null && (found.equals(version) || writes > 0) && file.isCached(start, end)) {
      return true;
    }
    ranges.clear();
    resets++;
    version = found;
    return false;
  }

  synchronized void beforeRead(Probe file, long position, long nowNs) {
    expire(nowNs);
    for (Range range : List.copyOf(ranges)) {
      long start = Math.max(range.start(), position & -PAGE_BYTES);
      long end = Math.min(range.end(), position + READ_AHEAD_BYTES);
      if (start < end && !holds(file, start, end)) {
        return;
      }
    }
  }

  synchronized LongConsumer verifying(Probe file, long start, long nowNs) {
    beforeRead(file, start, nowNs);
    holds(file, 0, 0);
    int begun = resets;
    return end -> {
      synchronized (this) {
        if (resets == begun && start < end && holds(file, start, end)) {
          add(new Range(start, end, nowNs));
        }
      }
    };
  }

  synchronized void beginWrite(Probe file) {
    holds(file, 0, 0);
    writes++;
  }

  /** Records a written range. After a failed write, pass an empty range. */
  synchronized void endWrite(Probe file, long start, long end, long nowNs) {
    writes--;
    version = start < end ? file.version() : null;
    if (version != null) {
      add(new Range(start, end, nowNs));
    }
  }

  private void add(Range added) {
    for (int i = ranges.size() - 1; i >= 0; i--) {
      Range known = ranges.get(i);
      if (known.start() <= added.start()
          && added.start() <= known.end()
          && added.verifiedNs() - known.verifiedNs() < MERGE_NS) {
        long end = Math.max(known.end(), added.end());
        long verifiedNs = Math.min(known.verifiedNs(), added.verifiedNs());
        ranges.set(i, new Range(known.start(), end, verifiedNs));
        return;
      }
    }
    if (ranges.size() == MAX_RANGES) {
      ranges.removeFirst();
    }
    ranges.add(added);
  }
}
