package io.barnabas.replication;

import io.barnabas.environment.Internal;
import io.barnabas.log.LogIdentity;
import org.jspecify.annotations.Nullable;

/** Has partitions fetched from other clusters. To be used on one shard. */
@Internal
public interface Mirrors {
  Mirrors NONE = _ -> null;

  /** Null for a partition that never was a mirror. */
  @Nullable MirrorTerms termsOf(LogIdentity partition);

  /** Fetches for a leader until it is taken back, or takes its changed terms over. */
  default void lead(MirrorLog log, MirrorTerms terms) {}

  default void end(MirrorLog log) {}
}
