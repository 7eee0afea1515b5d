package io.barnabas.environment;

import java.util.Locale;

/** The classes of disk work, which {@link DiskScheduler} orders and counts. */
public enum DiskUse {
  /** Commits of the journal. */
  JOURNAL(0),
  /**
   * Writes to segments: the copy to the page cache, and the sync of an append that bypasses the
   * journal.
   */
  APPEND(0),
  /** Short work that a request waits for, such as an index lookup or a new leader epoch. */
  OTHER(0),
  /** Opening a log. After a crash, that reads and rewrites its unflushed end. */
  RECOVERY(0),
  /** Long work that needs a thread, but not the device. */
  COMPUTE(0),
  /** The second copy of journaled records, from the page cache to the device. */
  WRITE_BACK(32),
  /** The syncs that let the journal reuse its files. */
  FLUSH(32),
  /** Reads of consumers and followers that miss the page cache. */
  COLD_READ(8),
  /** Writes of a replica that is far behind its leader, or is being restored. */
  REBUILD(8),
  COMPACTION(1),
  SCRUB(1),
  /** Reads for the backup and for tiered storage. */
  UPLOAD(1),
  /** A copy between log directories. */
  MOVE(1),
  DELETION(1);

  /** Its part of the device's time while other classes wait too; 0 if it never waits. */
  final int weight;

  DiskUse(int weight) {
    this.weight = weight;
  }

  /** The name in metrics and messages. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Whether it only fills spare capacity. Deletion is most urgent just when the disk is busiest.
   */
  boolean canWait() {
    return pool() == Pool.HOUSEKEEPING && this != DELETION;
  }

  public Pool pool() {
    return switch (this) {
      case APPEND -> Pool.WRITE;
      case JOURNAL, OTHER, RECOVERY, WRITE_BACK, FLUSH -> Pool.GENERAL;
      case COLD_READ, REBUILD, COMPUTE -> Pool.COLD;
      case COMPACTION, SCRUB, UPLOAD, MOVE, DELETION -> Pool.HOUSEKEEPING;
    };
  }

  /** The groups of disk threads. Slow work in one does not hold up work in another. */
  public enum Pool {
    WRITE,
    GENERAL,
    COLD,
    HOUSEKEEPING
  }
}
