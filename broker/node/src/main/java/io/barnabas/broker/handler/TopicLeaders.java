package io.barnabas.broker.handler;

import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.environment.DiskWait;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Asks the leaders of partitions that the cluster knows. */
public final class TopicLeaders {
  private final Supplier<ClusterImage> image;
  private final Partitions partitions;

  public TopicLeaders(Supplier<ClusterImage> image, Partitions partitions) {
    this.image = image;
    this.partitions = partitions;
  }

  /**
   * Asks one leader. The answer comes back on the asking shard; it fails with what {@link
   * io.barnabas.broker.partition.Failure} reads: UNKNOWN_TOPIC_OR_PARTITION where the cluster has
   * no such partition.
   */
  <R> CompletionStage<R> ask(Shard asker, TopicPartition partition, PartitionQuestion<R> question) {
    return image.get().topics().findPartition(partition.topic(), partition.partition()) == null
        ? CompletableFuture.failedStage(
            new RefusedException(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "there is no partition " + partition))
        : partitions.ask(asker, partition, question);
  }

  /**
   * Asks one leader what needs its disk; fails with KAFKA_STORAGE_ERROR while that is stalled.
   *
   * @param remoteTimeoutMs after which a tiered partition answers REQUEST_TIMED_OUT, unless it is 0
   */
  <R> CompletionStage<R> askDisk(
      Shard asker, TopicPartition partition, int remoteTimeoutMs, PartitionQuestion<R> question) {
    Shard owner = partitions.shardOf(partition);
    return ask(
        asker,
        partition,
        leader ->
            new DiskWait(owner, leader.log().identity().directory())
                .orFail(
                    why -> new RefusedException(ErrorCode.KAFKA_STORAGE_ERROR, why),
                    () ->
                        remoteTimeoutMs > 0 && leader.whole().isTiered()
                            ? within(owner, remoteTimeoutMs, question.ask(leader))
                            : question.ask(leader)));
  }

  private static <R> CompletionStage<R> within(Shard shard, int ms, CompletionStage<R> work) {
    return Stages.failAfter(
        shard,
        ms,
        work,
        () -> new RefusedException(ErrorCode.REQUEST_TIMED_OUT, "no answer in " + ms + " ms"));
  }
}
