package io.barnabas.broker.cluster;

import io.barnabas.broker.storage.SlowDisks;
import io.barnabas.config.BrokerConfig;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.IsrChangeReason;
import io.barnabas.replication.InSyncChanges;
import io.barnabas.replication.InSyncChanges.Rival;
import io.barnabas.replication.LateWrites;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects a broker's leaders with the controller, and with what the broker knows of its health.
 * Any shard may ask.
 */
public record AlteredPartitions(
    BrokerConfig config,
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

  /** A lag time that the operator has set holds for followers that are cut off too. */
  @Override
  public boolean mayPropose(IsrChangeReason reason) {
    // A reassignment that waits for its leader must also end if Kafka's controller takes over.
    return (heartbeats.areReportsRead() || reason == IsrChangeReason.RETURN)
        && !heartbeats.areOverdue()
        && !(reason == IsrChangeReason.CUT && config.sets("replica.lag.time.max.ms"));
  }

  @Override
  public boolean isOutOfTouch() {
    return heartbeats.areOverdue();
  }

  @Override
  public boolean hasJustWoken() {
    return heartbeats.hasJustWoken();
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
  public CompletionStage<Rival> findRival(
      Shard asker, TopicPartition partition, int leaderEpoch, IntPredicate brokers) {
    return peers.findRival(asker, partition, leaderEpoch, brokers.and(it -> it != config.nodeId()));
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
}
