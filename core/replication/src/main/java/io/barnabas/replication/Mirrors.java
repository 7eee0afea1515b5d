package io.barnabas.replication;

import io.barnabas.log.LogIdentity;
import org.jspecify.annotations.Nullable;

/** Fetches mirror partitions from other clusters. Confined to one shard. */
public interface Mirrors {
  Mirrors NONE = _ -> null;

  /** Null for a partition that never was a mirror. */
  @Nullable MirrorPartitionMetadata termsOf(LogIdentity partition);

  /** Starts fetching for a leader until {@link #end} is called, or applies changed metadata. */
  default void lead(MirrorLog log, MirrorPartitionMetadata terms) {}

  default void end(MirrorLog log) {}
}
