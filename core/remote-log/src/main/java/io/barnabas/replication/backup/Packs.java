package io.barnabas.replication.backup;

import io.barnabas.environment.Shard;
import io.barnabas.replication.remote.Attempt;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;

/** Gathers the small tails of a broker's partitions into shared objects. Any shard may ask. */
public interface Packs {
  String FOLDER = "backup/packs/";

  /** The number is that of the restore point for which the pack was written. */
  static String keyOf(Attempt pack) {
    return FOLDER + pack.prefix() + "pack";
  }

  /** Completes on the asking shard when there is room for more. The pack may yet fail. */
  CompletionStage<SavedLog.Piece> add(Shard asker, ByteBuffer batches, long endOffset);

  /** False once its upload has failed, or the bucket has lost it. */
  boolean isIntact(Attempt pack);
}
