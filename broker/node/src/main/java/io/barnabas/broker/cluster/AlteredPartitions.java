package io.barnabas.broker.cluster;

import io.barnabas.broker.storage.SlowDisks;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import io.barnabas.replication.InSyncChanges;
import io.barnabas.replication.LateWrites;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects a broker's leaders with the controller, and with what the broker knows of its health.
 * Any shard may ask.
 */
public record AlteredPartitions(
    IsrProposals proposals,
    Heartbeats heartbeats,
    StoppedPeers peers,
    ControllerClient controller,
    Supplier<SlowDisks> disks)
    implements InSyncChanges {
  @Override
  public CompletionStage<Decision> propose(Shard asker, Proposal proposal) {
    return proposals.submit(asker, proposal);
  }

  @Override
  public boolean isOutOfTouch() {
    return heartbeats.areOverdue();
  }

  @Override
  public boolean seemsDown(int broker) {
    return peers.seemsDown(broker);
  }

  @Override
  public CompletionStage<Boolean> isDown(Shard asker, int broker) {
    return peers.isDown(asker, broker);
  }

  @Override
  public boolean hasResponded(int broker) {
    return peers.hasResponded(broker);
  }

  @Override
  public void onPresumedDeposed(TopicPartition partition, int leaderEpoch) {
    controller.referrals().onRefusal(partition, leaderEpoch);
  }

  @Override
  public void onSlowWrite(Path directory, long tookMs) {
    disks.get().onSlowWrite(directory, tookMs);
  }

  @Override
  public @Nullable LateWrites lateWritesOn(Shard shard) {
    return disks.get().lateWritesOn(shard);
  }

  @Override
  public boolean hasSlowWrites() {
    return disks.get().hasSlowWrites();
  }
}
