package io.barnabas.broker.handler;

import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.TopicConfig;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.environment.Stages;
import io.barnabas.log.LogException;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.mirror.TopicLock;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.barnabas.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.barnabas.protocol.message.DeleteRecordsResponse;
import io.barnabas.protocol.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import io.barnabas.protocol.message.DeleteRecordsResponse.DeleteRecordsTopicResult;
import io.barnabas.replication.PartitionLeader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Deletes records from the start of logs up to an offset (KIP-107). */
public final class DeleteRecordsHandler implements ApiHandler<DeleteRecordsRequest> {
  /** Stands for the high watermark. */
  private static final long HIGH_WATERMARK = -1;

  private static final long UNKNOWN_OFFSET = -1;

  private final BrokerConfig config;
  private final Supplier<ClusterImage> image;
  private final TopicLeaders leaders;

  /**
   * @param config what the broker was started with
   */
  public DeleteRecordsHandler(
      BrokerConfig config, Supplier<ClusterImage> image, TopicLeaders leaders) {
    this.config = config;
    this.image = image;
    this.leaders = leaders;
  }

  @Override
  public void handle(Call<DeleteRecordsRequest> call) {
    call.answer(
        Stages.gather(call.request().topics(), topic -> topicAnswer(call, topic))
            .thenApply(topics -> new DeleteRecordsResponse().topics(topics)));
  }

  private CompletionStage<DeleteRecordsTopicResult> topicAnswer(
      Call<DeleteRecordsRequest> call, DeleteRecordsTopic topic) {
    ErrorCode refusal = refusal(topic.name());
    return Stages.gather(
            topic.partitions(), asked -> partitionAnswer(call, topic.name(), asked, refusal))
        .thenApply(
            partitions -> new DeleteRecordsTopicResult().name(topic.name()).partitions(partitions));
  }

  /** Kafka's rules: compaction alone decides what leaves a compacted topic. */
  private ErrorCode refusal(String topic) {
    if (InternalTopics.contains(topic)) {
      return ErrorCode.INVALID_TOPIC_EXCEPTION;
    }
    TopicConfig topicConfig = EffectiveConfig.ofTopic(config, image.get(), topic);
    boolean hasPendingRecords =
        !ScheduleSettings.targetIn(image.get().configs(ConfigResource.ofTopic(topic))).isEmpty();
    return hasPendingRecords
            || TopicLock.isOn(image.get(), topic)
            || (topicConfig.isCompacted() && !topicConfig.isDeleted())
        ? ErrorCode.POLICY_VIOLATION
        : ErrorCode.NONE;
  }

  private CompletionStage<DeleteRecordsPartitionResult> partitionAnswer(
      Call<DeleteRecordsRequest> call,
      String topic,
      DeleteRecordsPartition asked,
      ErrorCode refusal) {
    return call.rights()
        .ifAllowed(
            TOPIC,
            topic,
            () ->
                leaders.ask(
                    call.shard(),
                    new TopicPartition(topic, asked.partitionIndex()),
                    leader ->
                        refusal == ErrorCode.NONE
                            ? deleteBefore(leader, asked.offset(), call.request().timeoutMs())
                            : CompletableFuture.failedStage(
                                new RefusedException(
                                    refusal, "records of this topic can't be deleted"))))
        .thenApply(start -> new DeleteRecordsPartitionResult().lowWatermark(start))
        .exceptionally(Failure.coded(DeleteRecordsHandler::refused))
        .thenApply(answer -> answer.partitionIndex(asked.partitionIndex()));
  }

  /** Completes with the lowest log start offset of all replicas. */
  private static CompletionStage<Long> deleteBefore(
      PartitionLeader leader, long wanted, int timeoutMs) {
    PartitionLog log = leader.log();
    long offset = wanted == HIGH_WATERMARK ? log.highWatermark() : wanted;
    if (offset < 0) {
      return CompletableFuture.failedStage(
          new LogException.OffsetOutOfRange(offset, log.logStartOffset(), log.highWatermark()));
    }
    return leader.deleteRecordsBefore(offset, timeoutMs);
  }

  private static DeleteRecordsPartitionResult refused(short error) {
    return new DeleteRecordsPartitionResult().lowWatermark(UNKNOWN_OFFSET).errorCode(error);
  }
}
