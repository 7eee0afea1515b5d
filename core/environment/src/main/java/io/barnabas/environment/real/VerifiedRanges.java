package io.barnabas.environment.real;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of one file that are in the page cache as they were written or verified. Any thread.
 *
 * <p>All is forgotten when anybody else changes the file, or when a remembered page is found
 * evicted. The system does not tell of a page that another program has read back meanwhile, so a
 * range also expires.
 */
final class VerifiedRanges {

  static final long LIFETIME_NS = 60_000_000_000L;

  /** Neighbours that were verified within this time become one range. */
  private static final long MERGE_NS = 5_000_000_000L;

  private static final int MAX_RANGES = 32;

  /** More than a read, and what the system reads ahead of it by itself. */
  private static final int READ_AHEAD_BYTES = 16 << 20;

  /** The largest page; a read brings in all of the one that it begins in. */
  private static final int PAGE_BYTES = 64 << 10;

  /** What the system says of the file. */
  interface Probe {
    /** Equal as long as nobody changes the file; null if that is not known. */
    @Nullable Object version();

    boolean isCached(long start, long end);
  }

  private record Range(long start, long end, long verifiedNs) {}

  /** Oldest first; they may overlap. */
  private final List<Range> ranges = new ArrayList<>(2);

  /** Of the file as the ranges know it. It lags while {@link #writes} are under way. */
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

  /** Forgets everything if the file has changed, or a part of the range is evicted. */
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

  /** The range is empty after a write that has failed. */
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
