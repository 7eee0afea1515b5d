package io.barnabas.broker.handler;

import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.environment.Stages;
import io.barnabas.log.LeaderEpochs.EpochEnd;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.message.OffsetForLeaderEpochRequest;
import io.barnabas.protocol.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.barnabas.protocol.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import io.barnabas.protocol.message.OffsetForLeaderEpochResponse;
import io.barnabas.protocol.message.OffsetForLeaderEpochResponse.EpochEndOffset;
import io.barnabas.protocol.message.OffsetForLeaderEpochResponse.OffsetForLeaderTopicResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Tells where leader epochs ended, so that a reader finds where its log parted (KIP-101). */
public final class OffsetForLeaderEpochHandler implements ApiHandler<OffsetForLeaderEpochRequest> {
  private final TopicLeaders leaders;

  public OffsetForLeaderEpochHandler(TopicLeaders leaders) {
    this.leaders = leaders;
  }

  @Override
  public void handle(Call<OffsetForLeaderEpochRequest> call) {
    call.answer(
        Stages.gather(call.request().topics(), topic -> topicAnswer(call, topic))
            .thenApply(topics -> new OffsetForLeaderEpochResponse().topics(topics)));
  }

  private CompletionStage<OffsetForLeaderTopicResult> topicAnswer(
      Call<OffsetForLeaderEpochRequest> call, OffsetForLeaderTopic topic) {
    return Stages.gather(topic.partitions(), asked -> epochEnd(call, topic.topic(), asked))
        .thenApply(ends -> new OffsetForLeaderTopicResult().topic(topic.topic()).partitions(ends));
  }

  private CompletionStage<EpochEndOffset> epochEnd(
      Call<OffsetForLeaderEpochRequest> call, String topic, OffsetForLeaderPartition asked) {
    return end(call, new TopicPartition(topic, asked.partition()), asked)
        .thenApply(end -> new EpochEndOffset().leaderEpoch(end.epoch()).endOffset(end.endOffset()))
        .exceptionally(Failure.coded(code -> new EpochEndOffset().errorCode(code)))
        .thenApply(answer -> answer.partition(asked.partition()));
  }

  /** For followers, and for consumers who may see the topic. */
  private CompletionStage<EpochEnd> end(
      Call<OffsetForLeaderEpochRequest> call,
      TopicPartition partition,
      OffsetForLeaderPartition asked) {
    if (!call.rights().coverAll() && !call.rights().allow(TOPIC, partition.topic())) {
      return CompletableFuture.failedStage(Rights.refusal(TOPIC));
    }
    return leaders.ask(
        call.shard(),
        partition,
        leader -> leader.endOfEpoch(asked.leaderEpoch(), asked.currentLeaderEpoch()));
  }
}
