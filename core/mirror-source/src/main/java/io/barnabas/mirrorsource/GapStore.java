package io.barnabas.mirrorsource;

import io.barnabas.log.LogIdentity;
import io.barnabas.protocol.mirror.MirrorProgress.Gaps;
import java.util.concurrent.CompletionStage;

/** Stores a mirror partition's gaps where the next leader and the operator find them. */
public interface GapStore {
  /** Completes on the partition's shard, when the leader of this epoch may skip the last gap. */
  CompletionStage<Void> store(LogIdentity partition, int leaderEpoch, Gaps gaps);
}
