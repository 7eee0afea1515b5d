package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the partition of a record that names none.
 *
 * <pre>{@code
 * Partitioner byRegion = (record, key, partitions) -> record.topic().equals("eu") ? 0 : 1;
 * }</pre>
 */
@FunctionalInterface
public interface Partitioner {
  /**
   * Leaves the choice to the producer: one partition until a batch's size went there, then a random
   * one, rather one whose broker answers fast (KIP-794).
   */
  int ANY = -1;

  /**
   * Leaves the choice to the producer by the older rule: another partition for each batch
   * (KIP-480). Slow brokers get as much as fast ones.
   */
  int ANY_BY_BATCH = -2;

  /**
   * The partition, from 0 up to, not including, the number of partitions, or one of the constants.
   * May be called by several threads at once.
   *
   * @param key as it is written, null if the record has none
   */
  int partition(ProducerRecord<?, ?> record, byte @Nullable [] key, int partitions);

  /**
   * What producers do by default, in every language: equal keys go to the same partition, by their
   * murmur2 hash, as long as the topic has as many partitions. So two keys may well share one, and
   * records without a key often land together: they follow {@link #ANY}.
   */
  static Partitioner byKey() {
    return (ignored, key, partitions) -> key == null ? ANY : Murmur2.partition(key, partitions);
  }

  /** As {@link #byKey}, but records without a key follow the older rule, {@link #ANY_BY_BATCH}. */
  static Partitioner byKeyOrBatch() {
    return (ignored, key, partitions) ->
        key == null ? ANY_BY_BATCH : Murmur2.partition(key, partitions);
  }

  /**
   * Each partition gets a record in turn, whatever the keys are. Batches are smaller for that, and
   * the records of a key are in no order.
   */
  static Partitioner roundRobin() {
    return new RoundRobin();
  }

  /**
   * The way that {@code partitioner.class} names, by one of Kafka's classes.
   *
   * @throws ClientException if it names another one
   */
  static Partitioner configured(ClientProperties settings) {
    String name = settings.text("partitioner.class", "");
    return switch (name.substring(name.lastIndexOf('.') + 1)) {
      case "" ->
          settings.flag("partitioner.ignore.keys", false)
              ? (ignored, ignored2, ignored3) -> ANY
              : byKey();
      case "DefaultPartitioner" -> byKeyOrBatch();
      case "UniformStickyPartitioner" -> (ignored, ignored2, ignored3) -> ANY_BY_BATCH;
      case "RoundRobinPartitioner" -> roundRobin();
      default ->
          throw new ClientException(
              "partitioner.class=%s is none of Kafka's own; give it to Producer.partitionedBy"
                  .formatted(name));
    };
  }
}
