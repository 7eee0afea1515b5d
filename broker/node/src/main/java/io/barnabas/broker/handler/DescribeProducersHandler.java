package io.barnabas.broker.handler;

import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.partition.PartitionQuestion;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.producer.ActiveProducer;
import io.barnabas.metadata.controller.TopicNameRules;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.protocol.message.DescribeProducersRequest.TopicRequest;
import io.barnabas.protocol.message.DescribeProducersResponse;
import io.barnabas.protocol.message.DescribeProducersResponse.PartitionResponse;
import io.barnabas.protocol.message.DescribeProducersResponse.ProducerState;
import io.barnabas.protocol.message.DescribeProducersResponse.TopicResponse;
import io.barnabas.replication.PartitionFollower;
import io.barnabas.replication.PartitionLeader;
import io.barnabas.replication.Role;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/** Tells which idempotent producers wrote to partitions lately (KIP-664). */
public final class DescribeProducersHandler implements ApiHandler<DescribeProducersRequest> {
  /** What a producer takes of the heap on its way into a response. */
  private static final int DESCRIBED_BYTES = 160;

  private final TopicLeaders leaders;

  public DescribeProducersHandler(TopicLeaders leaders) {
    this.leaders = leaders;
  }

  @Override
  public void handle(Call<DescribeProducersRequest> call) {
    AtomicLong room =
        new AtomicLong(
            call.shard().budget().of(ResourceBudget.Share.PRODUCER_STATE) / DESCRIBED_BYTES);
    call.answer(
        Stages.gather(call.request().topics(), topic -> topicAnswer(call, topic, room))
            .thenApply(topics -> new DescribeProducersResponse().topics(topics)));
  }

  private CompletionStage<TopicResponse> topicAnswer(
      Call<DescribeProducersRequest> call, TopicRequest topic, AtomicLong room) {
    return Stages.gather(
            topic.partitionIndexes(),
            index -> partitionAnswer(call, new TopicPartition(topic.name(), index), room))
        .thenApply(partitions -> new TopicResponse().name(topic.name()).partitions(partitions));
  }

  private CompletionStage<PartitionResponse> partitionAnswer(
      Call<DescribeProducersRequest> call, TopicPartition partition, AtomicLong room) {
    if (!TopicNameRules.isLegal(partition.topic())) {
      return CompletableFuture.completedStage(
          refusal(
                  new Failure(
                      ErrorCode.INVALID_TOPIC_EXCEPTION,
                      ErrorCode.INVALID_TOPIC_EXCEPTION.message()))
              .partitionIndex(partition.partition()));
    }
    return call.rights()
        .ifAllowed(
            TOPIC,
            partition.topic(),
            () ->
                leaders.ask(
                    call.shard(),
                    partition,
                    PartitionQuestion.toAny(role -> activeProducers(role, room))))
        .thenApply(DescribeProducersHandler::producers)
        .exceptionally(Failure.told(why -> refusal(why)))
        .thenApply(answer -> answer.partitionIndex(partition.partition()));
  }

  /** On the log's shard. The room is how many producers the response may still have. */
  private static CompletionStage<List<ActiveProducer>> activeProducers(Role role, AtomicLong room) {
    PartitionLog log =
        switch (role) {
          case PartitionLeader leader -> leader.log();
          case PartitionFollower follower -> follower.log();
        };
    int count = log.producers().count();
    return room.getAndUpdate(left -> left < count ? left : left - count) < count
        ? CompletableFuture.failedStage(
            new RefusedException(
                ErrorCode.POLICY_VIOLATION,
                "No memory to describe "
                    + count
                    + " producers. Ask for fewer partitions or raise the heap"))
        : CompletableFuture.completedStage(log.activeProducers());
  }

  private static PartitionResponse producers(List<ActiveProducer> producers) {
    return new PartitionResponse()
        .activeProducers(producers.stream().map(DescribeProducersHandler::state).toList());
  }

  private static ProducerState state(ActiveProducer producer) {
    return new ProducerState()
        .producerId(producer.producerId())
        .producerEpoch(producer.producerEpoch())
        .lastSequence(producer.lastSequence())
        .lastTimestamp(producer.lastTimestampMs())
        .coordinatorEpoch(producer.coordinatorEpoch())
        .currentTxnStartOffset(producer.currentTransactionStartOffset());
  }

  private static PartitionResponse refusal(Failure failure) {
    return new PartitionResponse()
        .errorCode(failure.error().code())
        .errorMessage(failure.message());
  }
}
