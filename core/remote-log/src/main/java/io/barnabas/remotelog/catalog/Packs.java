package io.barnabas.remotelog.catalog;

import io.barnabas.environment.Shard;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;

/**
 * Combines the small log tails of a broker's partitions into shared objects (packs). May be called
 * from any shard.
 */
public interface Packs {
  String FOLDER = "backup/packs/";

  /** The key of a pack. Its attempt number is that of the restore point it was written for. */
  static String keyOf(Attempt pack) {
    return FOLDER + pack.prefix() + "pack";
  }

  /**
   * Adds batches to a pack. Completes on the calling shard once there is room for more batches; the
   * pack's upload may still fail.
   */
  CompletionStage<SavedLog.Piece> add(Shard asker, ByteBuffer batches, long endOffset);

  /** False once the pack's upload has failed, or the bucket has lost the pack. */
  boolean isIntact(Attempt pack);
}
