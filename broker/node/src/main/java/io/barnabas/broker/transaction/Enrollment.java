package io.barnabas.broker.transaction;

import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Sees to it that the coordinator knows of a partition before a log begins a transaction there, as
 * only those that it knows of are told of the transaction's end (KIP-890). Any shard may ask.
 */
public interface Enrollment {

  /** What a client leaves to the broker, by the version of its request. */
  enum Terms {
    /** The client has named its partitions, and does not know TRANSACTION_ABORTABLE. */
    VERIFY_FOR_OLD_CLIENT,
    /** The client has named its partitions. */
    VERIFY,
    /** The partition is added where it is not in the transaction yet, which it may begin. */
    ADD;

    private static final short FIRST_PRODUCE_VERSION_TO_VERIFY = 11;
    private static final short FIRST_PRODUCE_VERSION_TO_ADD = 12;

    /** Those of a Produce request. */
    public static Terms ofProduce(short version) {
      if (version >= FIRST_PRODUCE_VERSION_TO_ADD) {
        return ADD;
      }
      return version >= FIRST_PRODUCE_VERSION_TO_VERIFY ? VERIFY : VERIFY_FOR_OLD_CLIENT;
    }
  }

  /**
   * Completes on the asking shard when the partition is in the producer's open transaction. Fails
   * with {@link io.barnabas.protocol.RefusedException}, which says what the producer is told.
   */
  CompletionStage<Void> enroll(
      Shard asker, TransactionalProducer producer, TopicPartition partition, Terms terms);

  /** The same for several partitions, with as few questions as may be. */
  default Function<TopicPartition, CompletionStage<Void>> enrollAll(
      Shard asker, TransactionalProducer producer, Set<TopicPartition> partitions, Terms terms) {
    return partition -> enroll(asker, producer, partition, terms);
  }
}
