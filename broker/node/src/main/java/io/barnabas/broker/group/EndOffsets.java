package io.barnabas.broker.group;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.replication.LogBound;
import io.barnabas.replication.PartitionLeader;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Gets high watermarks and log start offsets from local and remote leaders. May be used from any
 * shard.
 */
public record EndOffsets(Partitions own, OtherBrokers others) {

  /** Fails with a {@link RefusedException} if the leader returns an error or is unreachable. */
  public CompletionStage<Long> of(Shard asker, TopicPartition partition) {
    OptionalInt leader = others.leaderOf(partition);
    return leader.isPresent()
        ? askOther(asker, leader.getAsInt(), partition, LogBound.LATEST)
        : own.ask(asker, partition, EndOffsets::endOf);
  }

  /** As {@link #of}, for the log start offset. */
  CompletionStage<Long> startOf(Shard asker, TopicPartition partition) {
    OptionalInt leader = others.leaderOf(partition);
    return leader.isPresent()
        ? askOther(asker, leader.getAsInt(), partition, LogBound.EARLIEST)
        : own.ask(asker, partition, EndOffsets::startOf);
  }

  private static CompletionStage<Long> startOf(PartitionLeader leader) {
    return CompletableFuture.completedStage(leader.deletedBelow());
  }

  private static CompletionStage<Long> endOf(PartitionLeader leader) {
    return leader.knowsHighWatermark()
        ? leader.confirmLeadership().thenApply(_ -> leader.log().latestOffset().offset())
        : CompletableFuture.failedStage(
            new RefusedException(
                ErrorCode.OFFSET_NOT_AVAILABLE, "the leader has just been elected"));
  }

  private CompletionStage<Long> askOther(
      Shard asker, int leader, TopicPartition partition, LogBound bound) {

    return others
        .ask(asker, leader, bound.request(List.of(partition), _ -> -1), ListOffsetsResponse.class)
        .thenApply(
            response -> {
              var found = response.topics().getFirst().partitions().getFirst();
              ErrorCode error =
                  Objects.requireNonNullElse(
                      ErrorCode.forCode(found.errorCode()), ErrorCode.UNKNOWN_SERVER_ERROR);
              if (error != ErrorCode.NONE) {
                throw new RefusedException(
                    error, "broker " + leader + " has no offset of " + partition);
              }
              return found.offset();
            });
  }
}
