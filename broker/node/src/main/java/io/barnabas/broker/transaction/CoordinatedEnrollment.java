package io.barnabas.broker.transaction;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.partition.Failure;
import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/** Asks the coordinators of transactions, and tells producers what they understand. */
public record CoordinatedEnrollment(TransactionParticipants participants) implements Enrollment {

  @Override
  public CompletionStage<Void> enroll(
      Shard asker, TransactionalProducer producer, TopicPartition partition, Terms terms) {
    return enrollAll(asker, producer, Set.of(partition), terms).apply(partition);
  }

  @Override
  public Function<TopicPartition, CompletionStage<Void>> enrollAll(
      Shard asker, TransactionalProducer producer, Set<TopicPartition> partitions, Terms terms) {
    CompletionStage<Predicate<TopicPartition>> answer =
        participants.among(asker, producer, partitions, terms == Terms.ADD);
    return partition ->
        answer
            .thenCompose(
                isIn ->
                    isIn.test(partition)
                        ? CompletableFuture.<Void>completedStage(null)
                        : refused(notAdded(terms), partition + " was not added to the transaction"))
            .exceptionallyCompose(recovery(CoordinatedEnrollment::refusedToProducer));
  }

  private static ErrorCode notAdded(Terms terms) {
    return terms == Terms.VERIFY_FOR_OLD_CLIENT
        ? ErrorCode.INVALID_TXN_STATE
        : ErrorCode.TRANSACTION_ABORTABLE;
  }

  /**
   * Producers do not know the errors of coordinators. On NOT_ENOUGH_REPLICAS all of them try again,
   * without looking for another leader first; Kafka answers the same.
   */
  private static CompletionStage<Void> refusedToProducer(Throwable failure) {
    Failure refusal = Failure.of(failure);
    ErrorCode told =
        switch (refusal.error()) {
          case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
          case CONCURRENT_TRANSACTIONS,
              COORDINATOR_LOAD_IN_PROGRESS,
              COORDINATOR_NOT_AVAILABLE,
              NETWORK_EXCEPTION,
              NOT_COORDINATOR,
              OPERATION_NOT_ATTEMPTED ->
              ErrorCode.NOT_ENOUGH_REPLICAS;
          default -> refusal.error();
        };
    return refused(told, String.valueOf(refusal.message()));
  }

  private static CompletionStage<Void> refused(ErrorCode error, String message) {
    return CompletableFuture.failedStage(new RefusedException(error, message));
  }
}
