package io.barnabas.schedule;

import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.EndTxnResponse;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceResponse;
import io.barnabas.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The transactional producer of one schedule partition. Each transaction has its own epoch
 * (KIP-890), and writes at most one batch per partition. Each producer has its own connections, so
 * that a slow target does not delay other targets. Confined to one shard.
 */
final class DeliveryProducer {
  /**
   * How long requests are retried. Long enough for a leader election, because an abort would make
   * read_uncommitted consumers see the records twice.
   */
  private static final int PATIENCE_MS = 10_000;

  private static final int TRANSACTION_TIMEOUT_MS = 60_000;
  private static final Backoff BACKOFF = new Backoff(2, 200);
  private static final Set<ErrorCode> ABOUT_RECORDS =
      EnumSet.of(
          ErrorCode.INVALID_RECORD, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.RECORD_LIST_TOO_LARGE);

  final OtherBrokers brokers;
  private final ScheduleContext context;
  private final Shard shard;
  private final Tasks tasks;
  private final String id;
  private long producerId = -1;
  private short epoch;
  private int coordinator = -1;

  DeliveryProducer(ScheduleContext context, Shard shard, Tasks tasks, String id) {
    this.context = context;
    this.shard = shard;
    this.tasks = tasks;
    this.id = id;
    brokers = context.connect(shard);
  }

  boolean isReady() {
    return producerId >= 0;
  }

  /**
   * Discards the producer id after a failure. The transaction's outcome is unknown until {@link
   * #initialize} has run again.
   */
  void reset() {
    producerId = -1;
  }

  /** Fences earlier leaders. Completes when the markers of their last transaction are committed. */
  CompletionStage<Void> initialize() {
    var request =
        new InitProducerIdRequest()
            .transactionalId(id)
            .transactionTimeoutMs(
                Math.min(TRANSACTION_TIMEOUT_MS, context.config().transactions().maxTimeoutMs()));
    return askCoordinator(request, InitProducerIdResponse.class, InitProducerIdResponse::errorCode)
        .thenAccept(
            it -> {
              producerId = it.producerId();
              epoch = it.producerEpoch();
            });
  }

  CompletionStage<Void> end(boolean commits) {
    return askCoordinator(endRequest(commits), EndTxnResponse.class, EndTxnResponse::errorCode)
        .thenAccept(
            it -> {
              producerId = it.producerId();
              epoch = it.producerEpoch();
            });
  }

  private EndTxnRequest endRequest(boolean commits) {
    return new EndTxnRequest()
        .transactionalId(id)
        .producerId(producerId)
        .producerEpoch(epoch)
        .committed(commits);
  }

  private <R extends Message> CompletionStage<R> askCoordinator(
      Message request, Class<R> type, ToIntFunction<R> error) {
    return retry(
        () ->
            findCoordinator()
                .thenCompose(it -> brokers.ask(shard, it, request, type))
                .thenApply(
                    it -> {
                      require(error.applyAsInt(it), "the transaction coordinator", null);
                      return it;
                    })
                .whenComplete((_, failure) -> coordinator = failure == null ? coordinator : -1));
  }

  private CompletionStage<Integer> findCoordinator() {
    if (coordinator >= 0) {
      return CompletableFuture.completedStage(coordinator);
    }
    return brokers
        .ask(
            shard,
            context.config().nodeId(),
            new FindCoordinatorRequest().keyType((byte) 1).coordinatorKeys(List.of(id)),
            FindCoordinatorResponse.class)
        .thenApply(
            it -> {
              require(
                  it.coordinators().getFirst().errorCode(), "the transaction coordinator", null);
              coordinator = it.coordinators().getFirst().nodeId();
              return coordinator;
            });
  }

  /**
   * Sends a batch. Completes normally if the batch is stored, or if it is rejected because of the
   * records it contains.
   */
  CompletionStage<PartitionProduceResponse> send(
      TopicImage topic, int partition, RecordBatchBuilder records) {
    TopicPartition name = new TopicPartition(topic.name(), partition);
    return send(
        topic, partition, records, () -> brokers.leaderOf(name).orElse(context.config().nodeId()));
  }

  /** Sends the receipt to this broker only, so that a former leader can't commit. */
  CompletionStage<Void> sendReceipt(TopicImage topic, int partition, RecordBatchBuilder receipt) {
    return send(topic, partition, receipt, context.config()::nodeId)
        .thenAccept(it -> require(it.errorCode(), topic.name(), it.errorMessage()));
  }

  private CompletionStage<PartitionProduceResponse> send(
      TopicImage topic, int partition, RecordBatchBuilder records, IntSupplier broker) {
    ByteBuffer batch = records.producer(producerId, epoch, 0).transactional().build();
    AtomicInteger attempts = new AtomicInteger();
    return retry(
        () -> {
          boolean isFirst = attempts.getAndIncrement() == 0;
          var request = request(topic, partition, batch.duplicate()).transactionalId(id);
          return brokers
              .ask(shard, broker.getAsInt(), request, ProduceResponse.class)
              .thenApply(
                  response -> {
                    PartitionProduceResponse result =
                        response.responses().getFirst().partitionResponses().getFirst();
                    // An earlier attempt may have stored the batch, before the topic's configs
                    // changed.
                    if (!isFirst
                        || !ABOUT_RECORDS.contains(ErrorCode.forCode(result.errorCode()))) {
                      require(
                          result.errorCode(),
                          topic.name() + "-" + partition,
                          result.errorMessage());
                    }
                    return result;
                  });
        });
  }

  static ProduceRequest request(TopicImage topic, int partition, ByteBuffer batch) {
    var data =
        new ProduceRequest.PartitionProduceData().index(partition).records(Outbound.of(batch));
    return new ProduceRequest()
        .acks((short) -1)
        .timeoutMs(PATIENCE_MS)
        .topicData(
            List.of(
                new ProduceRequest.TopicProduceData()
                    .name(topic.name())
                    .topicId(topic.id())
                    .partitionData(List.of(data))));
  }

  private <T> CompletionStage<T> retry(Supplier<CompletionStage<T>> attempt) {
    return tasks.retry(
        "scheduled delivery request",
        BACKOFF,
        PATIENCE_MS,
        it -> it instanceof RefusedException refused && refused.error().isRetriable(),
        attempt);
  }

  static void require(int code, String who, @Nullable String message) {
    ErrorCode error =
        Objects.requireNonNullElse(ErrorCode.forCode(code), ErrorCode.UNKNOWN_SERVER_ERROR);
    if (error != ErrorCode.NONE) {
      throw new RefusedException(
          error,
          "%s responds with %s: %s"
              .formatted(who, error, message == null ? error.message() : message));
    }
  }

  /**
   * Aborts any open transaction and closes the connections. If the topic was deleted, no new leader
   * would abort the transaction. The abort does not affect a newer producer epoch.
   */
  void close(boolean isInTransaction) {
    Stages.runAfter(
        isInTransaction && isReady() && coordinator >= 0
            ? brokers.ask(shard, coordinator, endRequest(false), EndTxnResponse.class)
            : Stages.done(),
        brokers::close);
  }
}
