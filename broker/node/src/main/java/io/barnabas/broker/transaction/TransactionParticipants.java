package io.barnabas.broker.transaction;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.transaction.Participant;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.barnabas.protocol.message.AddPartitionsToTxnResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Asks the coordinator of a transaction, on this broker or another, whether a partition takes part.
 * Immutable; any shard may ask.
 */
public record TransactionParticipants(
    HostedCoordinators<TransactionCoordinator> own, OtherBrokers others) {

  /**
   * Tells whether a partition is in the producer's open transaction. Fails with a {@link
   * RefusedException}: what the coordinator says, or that it can't be reached.
   *
   * @param adds whether the partition is added where it is not in the transaction yet
   */
  public CompletionStage<Boolean> contain(
      Shard asker, TransactionalProducer producer, TopicPartition partition, boolean adds) {
    return among(asker, producer, Set.of(partition), adds).thenApply(isIn -> isIn.test(partition));
  }

  /** The same for several partitions in one question. The predicate throws for a refused one. */
  CompletionStage<Predicate<TopicPartition>> among(
      Shard asker, TransactionalProducer producer, Set<TopicPartition> partitions, boolean adds) {
    String id = producer.transactionalId();
    OptionalInt coordinator =
        others.leaderOf(new TopicPartition(InternalTopics.TRANSACTIONS, own.partitionOf(id)));
    return coordinator.isPresent()
        ? askOther(asker, coordinator.getAsInt(), producer, partitions, adds)
        : askOwn(asker, producer, partitions, adds);
  }

  private CompletionStage<Predicate<TopicPartition>> askOwn(
      Shard asker, TransactionalProducer producer, Set<TopicPartition> partitions, boolean adds) {
    String id = producer.transactionalId();
    Set<Participant> wanted = new LinkedHashSet<>();
    partitions.forEach(partition -> wanted.add(participant(partition)));
    ProducerIdentity identity =
        new ProducerIdentity(producer.producerId(), producer.producerEpoch());
    return own.ask(
            asker,
            id,
            coordinator ->
                adds
                    ? coordinator.add(id, identity, wanted)
                    : coordinator.verify(id, identity, wanted))
        .thenApply(found -> partition -> found.contains(participant(partition)));
  }

  private static Participant participant(TopicPartition partition) {
    return new Participant(partition.topic(), partition.partition());
  }

  private CompletionStage<Predicate<TopicPartition>> askOther(
      Shard asker,
      int coordinator,
      TransactionalProducer producer,
      Set<TopicPartition> partitions,
      boolean adds) {
    AddPartitionsToTxnTransaction question =
        new AddPartitionsToTxnTransaction()
            .transactionalId(producer.transactionalId())
            .producerId(producer.producerId())
            .producerEpoch(producer.producerEpoch())
            .verifyOnly(!adds)
            .topics(byTopic(partitions));
    return others
        .ask(
            asker,
            coordinator,
            new AddPartitionsToTxnRequest().transactions(List.of(question)),
            AddPartitionsToTxnResponse.class)
        .thenApply(TransactionParticipants::membershipBy);
  }

  private static List<AddPartitionsToTxnTopic> byTopic(Set<TopicPartition> partitions) {
    Map<String, List<Integer>> indexes = new LinkedHashMap<>();
    for (TopicPartition partition : partitions) {
      indexes.computeIfAbsent(partition.topic(), _ -> new ArrayList<>()).add(partition.partition());
    }
    return indexes.entrySet().stream()
        .map(it -> new AddPartitionsToTxnTopic().name(it.getKey()).partitions(it.getValue()))
        .toList();
  }

  /** A partition that the answer leaves out has the error for all, and is never taken as added. */
  private static Predicate<TopicPartition> membershipBy(AddPartitionsToTxnResponse answer) {
    Map<TopicPartition, Integer> codes = new HashMap<>();
    for (var transaction : answer.resultsByTransaction()) {
      for (var topic : transaction.topicResults()) {
        for (var result : topic.resultsByPartition()) {
          codes.put(
              new TopicPartition(topic.name(), result.partitionIndex()),
              (int) result.partitionErrorCode());
        }
      }
    }
    int forAll =
        answer.errorCode() == 0 ? ErrorCode.UNKNOWN_SERVER_ERROR.code() : answer.errorCode();
    return partition -> isIn(partition, codes.getOrDefault(partition, forAll));
  }

  private static boolean isIn(TopicPartition partition, int code) {
    ErrorCode error =
        Objects.requireNonNullElse(ErrorCode.forCode(code), ErrorCode.UNKNOWN_SERVER_ERROR);
    if (error == ErrorCode.NONE || error == ErrorCode.TRANSACTION_ABORTABLE) {
      return error == ErrorCode.NONE;
    }
    throw new RefusedException(error, "the coordinator refuses " + partition);
  }
}
