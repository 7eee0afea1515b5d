package io.barnabas.replication.remote;

import io.barnabas.environment.ObjectStore;
import java.util.concurrent.CompletionStage;

/** The object store of a cluster. Any thread may call, and stages complete on any. */
public interface Bucket {
  ObjectStore store();

  /**
   * Confirms that this cluster may write here, and fails with the cause otherwise. The generation
   * rises when a restore gives the bucket to another cluster.
   */
  CompletionStage<Long> generation();

  /** Whether restore points may need what a leader's catalog has dropped, so that it must stay. */
  boolean keepsHistory();
}
