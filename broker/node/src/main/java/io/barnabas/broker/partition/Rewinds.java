package io.barnabas.broker.partition;

import io.barnabas.environment.Shard;
import io.barnabas.log.LogIdentity;
import java.util.concurrent.CompletionStage;

/** Rewinds all coordinators to the end of a partition whose later offsets will be reused. */
@FunctionalInterface
public interface Rewinds {
  /** Fails with the cause if a coordinator is unavailable. Completes on the asking shard. */
  CompletionStage<Void> rewind(Shard asker, LogIdentity log, int leaderEpoch, long endOffset);
}
