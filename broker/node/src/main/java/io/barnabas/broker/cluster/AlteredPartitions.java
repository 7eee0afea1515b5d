package io.barnabas.broker.cluster;

import io.barnabas.broker.storage.SlowDisks;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.AlterPartitionRequest;
import io.barnabas.protocol.message.AlterPartitionRequest.BrokerState;
import io.barnabas.protocol.message.AlterPartitionResponse;
import io.barnabas.replication.InSyncChanges;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** Asks the controller for other in-sync sets, by AlterPartition. Any shard may ask. */
record AlteredPartitions(
    int nodeId,
    Heartbeats heartbeats,
    StoppedPeers peers,
    ControllerClient controller,
    LongAdder failures,
    Supplier<SlowDisks> disks)
    implements InSyncChanges {
  @Override
  public CompletionStage<Decision> propose(Shard asker, Proposal proposal) {
    AlterPartitionRequest.PartitionData partition =
        new AlterPartitionRequest.PartitionData()
            .partitionIndex(proposal.partition())
            .leaderEpoch(proposal.leaderEpoch())
            .partitionEpoch(proposal.partitionEpoch())
            .newIsrWithEpochs(
                proposal.isr().stream()
                    .map(
                        it ->
                            new BrokerState().brokerId(it.brokerId()).brokerEpoch(it.brokerEpoch()))
                    .toList());
    AlterPartitionRequest request =
        new AlterPartitionRequest()
            .brokerId(nodeId)
            .brokerEpoch(heartbeats.epoch())
            .topics(
                List.of(
                    new AlterPartitionRequest.TopicData()
                        .topicId(proposal.topicId())
                        .partitions(List.of(partition))));
    return controller
        .submit(asker, new Command.AlterPartition(request))
        .thenApply(AlteredPartitions::decision)
        .whenComplete((_, failure) -> failures.add(failure == null ? 0 : 1));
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
  public void onPresumedDeposed(TopicPartition partition, int leaderEpoch) {
    controller.referrals().onRefusal(partition, leaderEpoch);
  }

  @Override
  public void onSlowWrite(Path directory) {
    disks.get().onSlowWrite(directory);
  }

  @Override
  public boolean hasSlowWrites() {
    return disks.get().hasSlowWrites();
  }

  private static Decision decision(AlterPartitionResponse answer) {
    require(answer.errorCode());
    AlterPartitionResponse.PartitionData partition =
        answer.topics().getFirst().partitions().getFirst();
    require(partition.errorCode());
    return new Decision(partition.leaderEpoch(), partition.partitionEpoch(), partition.isr());
  }

  private static void require(short errorCode) {
    ErrorCode error = ErrorCode.forCode(errorCode);
    if (error != ErrorCode.NONE) {
      throw new RefusedException(
          error == null ? ErrorCode.UNKNOWN_SERVER_ERROR : error,
          "the controller rejected the ISR change: " + error);
    }
  }
}
