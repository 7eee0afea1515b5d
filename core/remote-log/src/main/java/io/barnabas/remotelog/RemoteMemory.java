package io.barnabas.remotelog;

import io.barnabas.environment.DividedMemory;
import io.barnabas.environment.Shard;
import io.barnabas.remotelog.catalog.BlockRange;
import io.barnabas.replication.Permits;
import java.util.concurrent.atomic.LongAdder;

/**
 * The heap that all shards of a broker have for remote storage: a quarter for uploads, the rest for
 * reads. The size of an object does not depend on the number of shards.
 */
public final class RemoteMemory {
  private static final long MAX_BYTES_PER_SHARD = 256 << 20;
  private static final int MAX_OBJECT_BYTES = 2 * BlockRange.MAX_BYTES;
  private static final int MAX_UPLOADS_PER_SHARD = 8;
  private static final int MIN_SEGMENTS = 16;
  private static final int DOWNLOAD_BYTES = 32 << 20;
  private static final int MAX_DOWNLOADS_PER_SHARD = 16;

  /** A small cache uses smaller ranges, so that at least this many fit. */
  private static final int MIN_RANGES = 16;

  /** Keeps a range within half of a shard's equal share, as a shard may exceed its limit by one. */
  private static final int MIN_RANGES_PER_SHARD = 2;

  final int objectBytes;
  final long rangeBytes;

  /** One permit for each object that is held in memory for upload. */
  final Permits uploads;

  /** One permit per segment upload. More permits would only delay the backup's pack uploads. */
  final Permits segments;

  /** One permit for each log that is being restored. */
  final Permits downloads;

  final DividedMemory blocks;
  final DividedMemory indexes;

  /** The size of the downloads that the last measurement of free disk space may not show. */
  final LongAdder downloadingBytes = new LongAdder();

  /** What new replicas have read back from the bucket. They take turns, so they share one pace. */
  final LongAdder verifiedBytes = new LongAdder();

  public RemoteMemory(Shard home, int shards) {
    long bytes = Math.min(MAX_BYTES_PER_SHARD * shards, home.budget().heapBytes() / 10);
    objectBytes = Math.clamp(bytes / 8, 1, MAX_OBJECT_BYTES);
    int objects = Math.clamp(bytes / 4 / objectBytes, 1, MAX_UPLOADS_PER_SHARD * shards);
    uploads = new Permits(home, objects);
    segments = new Permits(home, Math.max(MIN_SEGMENTS, 2 * objects));
    downloads =
        new Permits(home, Math.clamp(bytes / DOWNLOAD_BYTES, 1, MAX_DOWNLOADS_PER_SHARD * shards));
    long blockBytes = bytes * 5 / 8;
    rangeBytes =
        Math.min(
            BlockRange.MAX_BYTES, blockBytes / Math.max(MIN_RANGES, MIN_RANGES_PER_SHARD * shards));
    blocks = new DividedMemory(blockBytes, shards);
    indexes = new DividedMemory(bytes / 8, shards);
  }
}
