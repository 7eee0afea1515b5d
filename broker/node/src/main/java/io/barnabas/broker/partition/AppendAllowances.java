package io.barnabas.broker.partition;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits how much producers may still append in each log directory until it is looked at again. Any
 * thread; written by the one that looks.
 */
public final class AppendAllowances {
  private final Map<Path, DiskSpace> rooms = new ConcurrentHashMap<>();

  /** What holds from one look to the next. A new one tells a shard that there was a look. */
  static final class Allowance {
    private static final int SHARES = 64;

    private final boolean failed;
    private final AtomicLong leftBytes;

    private Allowance(long bytes, boolean failed) {
      this.leftBytes = new AtomicLong(bytes);
      this.failed = failed;
    }

    /** Whether the directory can't be used at all. */
    boolean failed() {
      return failed;
    }

    long leftBytes() {
      return leftBytes.get();
    }

    /** Takes what is wanted and some more, so as to be asked seldom; 0 if that much is not left. */
    long take(long wantedBytes) {
      long left = leftBytes.get();
      while (left >= wantedBytes) {
        long taken = Math.max(wantedBytes, left / SHARES);
        if (leftBytes.compareAndSet(left, left - taken)) {
          return taken;
        }
        left = leftBytes.get();
      }
      return 0;
    }
  }

  /**
   * What follows from the size of a directory's disk.
   *
   * @param shortBytes with less room than this, the directory is short of space
   * @param segmentBytes the largest segment with which retention can free space in small steps
   */
  public record Capacity(long shortBytes, long segmentBytes) {
    static final Capacity UNKNOWN = new Capacity(0, Long.MAX_VALUE);
  }

  /** One directory's allowance, replaced whole. */
  static final class DiskSpace {
    private volatile Allowance allowance = new Allowance(Long.MAX_VALUE, false);
    private volatile Capacity capacity = Capacity.UNKNOWN;
    private volatile LastRoom lastRoom = new LastRoom();

    Allowance allowance() {
      return allowance;
    }

    Capacity capacity() {
      return capacity;
    }

    LastRoom lastRoom() {
      return lastRoom;
    }
  }

  DiskSpace of(Path directory) {
    return rooms.computeIfAbsent(directory, _ -> new DiskSpace());
  }

  /** A look has found a directory in order. */
  public void allow(Path directory, long bytes, Capacity capacity) {
    DiskSpace space = of(directory);
    if (bytes >= capacity.shortBytes() && !space.lastRoom.isUnused()) {
      space.lastRoom = new LastRoom();
    }
    space.capacity = capacity;
    space.allowance = new Allowance(bytes, false);
  }

  /** The topics that have taken their part of a directory's {@linkplain LastRoom last room}. */
  public List<String> refusedTopics(Path directory) {
    return of(directory).lastRoom.refusedTopics();
  }

  /** A look has found that a directory can't be used. */
  public void fail(Path directory) {
    of(directory).allowance = new Allowance(0, true);
  }
}
