package io.barnabas.remotelog;

import io.barnabas.environment.ObjectStore;
import java.util.concurrent.CompletionStage;

/** The object store of a cluster. Thread-safe; stages may complete on any thread. */
public interface Bucket {
  ObjectStore store();

  /**
   * Completes with the owner generation if this cluster may write to the bucket, and fails
   * otherwise. The generation increases when a restore gives the bucket to another cluster.
   */
  CompletionStage<Long> generation();

  /** Whether objects that a leader drops from its catalog must be kept for restore points. */
  boolean keepsHistory();
}
