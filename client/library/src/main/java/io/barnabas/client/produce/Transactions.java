package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.client.network.ClientLoop;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AddOffsetsToTxnRequest;
import io.barnabas.protocol.message.AddOffsetsToTxnResponse;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.barnabas.protocol.message.AddPartitionsToTxnResponse;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.EndTxnResponse;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.barnabas.protocol.message.TxnOffsetCommitResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a producer's transactions with their coordinator (KIP-98): who the producer is, which
 * partitions take part, and how it ends. One shard.
 */
final class Transactions {
  /** From these versions on, the messages say more than a client of this generation knows. */
  private static final short ADD_CEILING = 3;

  private static final short END_CEILING = 4;
  private static final short OFFSETS_CEILING = 4;

  private final String id;
  private final int timeoutMs;
  private final Brokers brokers;
  private final Retries retries;
  private final Coordinator coordinator;
  private final Set<TopicPartition> enlisted = new TreeSet<>();
  private final Set<TopicPartition> wanted = new TreeSet<>();
  private @Nullable ProducerIdentity identity;
  private @Nullable ClientException failure;
  private boolean isAdding;
  private CompletionStage<?> lastAddition = CompletableFuture.completedStage(null);
  private boolean hasOffsets;

  Transactions(ProducerConfig.Transactional config, Brokers brokers, Retries retries) {
    this.id = config.id();
    this.timeoutMs = config.timeoutMs();
    this.brokers = brokers;
    this.retries = retries;
    this.coordinator =
        new Coordinator(brokers, brokers.connections(), Coordinator.Kind.TRANSACTION, id);
  }

  /** What the cluster knows the producer by. */
  String id() {
    return id;
  }

  private <R> CompletionStage<R> repeat(Supplier<? extends CompletionStage<R>> work) {
    return ClientLoop.explained(
        retries.repeat(brokers.config().patienceMs(), work),
        why -> explained(ClientException.of(why)));
  }

  private <R extends Message> CompletionStage<R> ask(
      Coordinator asked,
      Message request,
      short highestVersion,
      Class<R> answerType,
      ToIntFunction<R> errorOf) {
    int requestTimeoutMs = brokers.config().requestTimeoutMs();
    return repeat(() -> asked.ask(request, highestVersion, answerType, requestTimeoutMs, errorOf));
  }

  private ClientException explained(ClientException cause) {
    boolean isFenced =
        cause instanceof ServerErrorException refused
            && (refused.code() == ErrorCode.PRODUCER_FENCED
                || refused.code() == ErrorCode.INVALID_PRODUCER_EPOCH);
    return isFenced
        ? new ClientException(
            "another producer with transactional.id=%s has begun since, or the transaction has exceeded transaction.timeout.ms=%d; this producer has to be closed"
                .formatted(id, timeoutMs),
            cause)
        : cause;
  }

  /**
   * Who the producer is. The first time, and after a transaction that has lost a record or did not
   * end, the cluster ends what was open, and nobody can write under the old identity any more.
   */
  CompletionStage<ProducerIdentity> identify() {
    ProducerIdentity known = identity;
    if (known != null && failure == null && !isOpen()) {
      return CompletableFuture.completedStage(known);
    }
    InitProducerIdRequest request =
        new InitProducerIdRequest().transactionalId(id).transactionTimeoutMs(timeoutMs);
    if (known != null) {
      request.producerId(known.id()).producerEpoch(known.epoch());
    }
    return ask(
            coordinator,
            request,
            request.highestVersion(),
            InitProducerIdResponse.class,
            InitProducerIdResponse::errorCode)
        .thenApply(
            response -> {
              failure = null;
              forget();
              identity = new ProducerIdentity(response.producerId(), response.producerEpoch());
              return identity;
            });
  }

  /** A record of this transaction is lost: it can only be aborted. */
  void fail(ClientException reason) {
    failure = failure == null ? reason : failure;
  }

  /**
   * Whether the partition takes part; else it does soon.
   *
   * @param onNews is told when it does
   */
  boolean enlist(TopicPartition partition, Runnable onNews) {
    if (enlisted.contains(partition)) {
      return true;
    }
    wanted.add(partition);
    if (!isAdding && failure == null) {
      add(onNews);
    }
    return false;
  }

  private void add(Runnable onNews) {
    isAdding = true;
    Set<TopicPartition> added = new TreeSet<>(wanted);
    wanted.clear();
    AddPartitionsToTxnRequest request =
        new AddPartitionsToTxnRequest()
            .v3AndBelowTransactionalId(id)
            .v3AndBelowProducerId(current().id())
            .v3AndBelowProducerEpoch(current().epoch())
            .v3AndBelowTopics(topics(added));
    lastAddition =
        ask(
                coordinator,
                request,
                ADD_CEILING,
                AddPartitionsToTxnResponse.class,
                Transactions::errorOf)
            .whenComplete(
                (ignored, why) -> {
                  isAdding = false;
                  if (why == null) {
                    enlisted.addAll(added);
                  } else {
                    fail(ClientException.of(why));
                  }
                  onNews.run();
                });
  }

  private ProducerIdentity current() {
    if (identity == null) {
      throw new IllegalStateException("no transaction has begun");
    }
    return identity;
  }

  private static List<AddPartitionsToTxnTopic> topics(Collection<TopicPartition> partitions) {
    return ByTopic.indexes(
        partitions, (name, all) -> new AddPartitionsToTxnTopic().name(name).partitions(all));
  }

  private static int errorOf(AddPartitionsToTxnResponse response) {
    return response.resultsByTopicV3AndBelow().stream()
        .flatMap(topic -> topic.resultsByPartition().stream())
        .mapToInt(partition -> partition.partitionErrorCode())
        .filter(
            code ->
                code != ErrorCode.NONE.code() && code != ErrorCode.OPERATION_NOT_ATTEMPTED.code())
        .findFirst()
        .orElse(response.errorCode());
  }

  /** Why the transaction can only be aborted; null if it is in order. */
  @Nullable ClientException failure() {
    return failure;
  }

  /** Commits the offsets of a group with the transaction. */
  CompletionStage<Void> addOffsets(
      String groupId, Committer committer, Map<TopicPartition, CommittedOffset> offsets) {

    AddOffsetsToTxnRequest adding =
        new AddOffsetsToTxnRequest()
            .transactionalId(id)
            .producerId(current().id())
            .producerEpoch(current().epoch())
            .groupId(groupId);
    Coordinator group =
        new Coordinator(brokers, brokers.connections(), Coordinator.Kind.GROUP, groupId);
    TxnOffsetCommitRequest commit = commitRequest(groupId, committer, offsets);
    return ask(
            coordinator,
            adding,
            ADD_CEILING,
            AddOffsetsToTxnResponse.class,
            AddOffsetsToTxnResponse::errorCode)
        .thenRun(() -> hasOffsets = true)
        .thenCompose(
            ignored ->
                ask(
                    group,
                    commit,
                    OFFSETS_CEILING,
                    TxnOffsetCommitResponse.class,
                    Transactions::errorOf))
        .handle(
            (ignored, why) -> {
              if (why != null) {
                fail(ClientException.of(why));
                throw ClientException.of(why);
              }
              return null;
            });
  }

  private TxnOffsetCommitRequest commitRequest(
      String groupId, Committer committer, Map<TopicPartition, CommittedOffset> offsets) {
    List<TxnOffsetCommitRequestTopic> topics =
        ByTopic.values(
            offsets,
            (partition, offset) ->
                new TxnOffsetCommitRequestPartition()
                    .partitionIndex(partition.partition())
                    .committedOffset(offset.offset())
                    .committedLeaderEpoch(offset.leaderEpoch())
                    .committedMetadata(offset.metadata()),
            (name, all) -> new TxnOffsetCommitRequestTopic().name(name).partitions(all));
    return new TxnOffsetCommitRequest()
        .transactionalId(id)
        .groupId(groupId)
        .producerId(current().id())
        .producerEpoch(current().epoch())
        .memberId(committer.memberId())
        .generationIdOrMemberEpoch(committer.generationOrEpoch())
        .groupInstanceId(committer.instanceId())
        .topics(topics);
  }

  private static int errorOf(TxnOffsetCommitResponse response) {
    return response.topics().stream()
        .flatMap(topic -> topic.partitions().stream())
        .mapToInt(partition -> partition.errorCode())
        .filter(code -> code != ErrorCode.NONE.code())
        .findFirst()
        .orElse(0);
  }

  /** Commits or aborts; one that nothing takes part in needs no words. */
  CompletionStage<Void> end(boolean isCommitted) {
    // A partition that is added behind the end would open a transaction that nobody ends.
    return lastAddition
        .handle((ignored, ignored2) -> null)
        .thenCompose(ignored -> endNow(isCommitted));
  }

  private boolean isOpen() {
    return !enlisted.isEmpty() || hasOffsets;
  }

  private CompletionStage<Void> endNow(boolean isCommitted) {
    if (!isOpen()) {
      wanted.clear();
      return CompletableFuture.completedStage(null);
    }
    EndTxnRequest request =
        new EndTxnRequest()
            .transactionalId(id)
            .producerId(current().id())
            .producerEpoch(current().epoch())
            .committed(isCommitted);
    return ask(coordinator, request, END_CEILING, EndTxnResponse.class, EndTxnResponse::errorCode)
        .thenAccept(ignored -> forget());
  }

  private void forget() {
    enlisted.clear();
    wanted.clear();
    hasOffsets = false;
  }
}
