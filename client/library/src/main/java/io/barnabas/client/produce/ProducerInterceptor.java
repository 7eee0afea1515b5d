package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import org.jspecify.annotations.Nullable;

/**
 * Sees each record before it is sent, and what became of it: for headers that every record has, for
 * counting, for tracing.
 *
 * <pre>{@code
 * producer = producer.intercepted(record -> withTraceId(record));
 * }</pre>
 */
@FunctionalInterface
public interface ProducerInterceptor<K, V> {
  /** The record to send in the place of this one, or the same. On the thread that sends. */
  ProducerRecord<K, V> onSend(ProducerRecord<K, V> record);

  /** What became of a record; one of the two is null. On the producer's thread. */
  default void onAcknowledgement(
      @Nullable RecordMetadata metadata, @Nullable ClientException failure) {}
}
