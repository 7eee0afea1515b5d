package io.barnabas.metadata.store;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * An ordered log of metadata records, fenced by epoch. Every committed record reaches the listener
 * once, in order; committed records survive any crash. To be used on the shard that owns it, where
 * all stages complete and the listener is called.
 */
public interface MetadataStore {
  /**
   * Loads what was committed, gives it to the listener, and takes part from then on. The stage
   * fails with {@code MetadataStoreException} where the log is damaged or can't be read. To be
   * called once.
   */
  CompletionStage<Void> open(Listener listener);

  /**
   * Appends records as one unit: after a crash all of them are there or none. Appends commit in the
   * order they were made. The stage completes with the offset of the last record, after the
   * listener has seen the records.
   *
   * @param epoch the leader epoch this node was given
   * @param records at least one; not to be changed any more
   * @return fails with {@link NotLeaderException} where another leader was chosen, and with {@code
   *     MetadataStoreException} where the log can't be written; then nobody can tell whether the
   *     records survive a restart, and every later append fails too
   */
  CompletionStage<Long> append(int epoch, List<Message> records);

  /** Bytes of records committed after the last snapshot. */
  long bytesSinceSnapshot();

  /**
   * Writes a snapshot and then drops the records that it makes superfluous. A crash leaves the old
   * state or the new.
   *
   * @param image of committed records only
   */
  CompletionStage<Void> writeSnapshot(ClusterImage image);

  /** The level of the feature {@code kraft.version}: 1 where the log names the voters. */
  default short kraftVersion() {
    return 0;
  }

  /** Whether a node is among the quorum's voters, also by a change that is not committed yet. */
  default boolean isVoter(int nodeId) {
    return false;
  }

  /**
   * Has the log name the voters from now on, where the configuration did (KIP-853). Fails with
   * {@link NotLeaderException}, or with a {@link RefusedException} where that can't be.
   */
  default CompletionStage<Void> upgradeKraftVersion(boolean validateOnly) {
    return CompletableFuture.failedStage(
        new RefusedException(
            ErrorCode.INVALID_UPDATE_VERSION,
            "kraft.version is for a quorum of controllers, and this cluster has none"));
  }

  /** Lets go of the log when what was asked for is done. */
  CompletionStage<Void> close();

  /** What the store tells. */
  interface Listener {
    /**
     * A snapshot replaces everything heard before.
     *
     * @param lastOffset offset of the last record that the snapshot stands for
     */
    void onSnapshot(long lastOffset, List<Message> records);

    /**
     * The directory was formatted with records for a new cluster to begin with. They are not
     * committed: the first leader appends its own.
     */
    default void onBootstrap(List<Message> records) {}

    /** Records were committed, the first of them at this offset. */
    void onCommitted(long baseOffset, List<Message> records);

    /**
     * Who leads has changed.
     *
     * @param leaderId the node that leads, or -1 where none is known
     * @param epoch for {@link #append}, where the leader is this node
     */
    void onLeaderChanged(int leaderId, int epoch);
  }
}
