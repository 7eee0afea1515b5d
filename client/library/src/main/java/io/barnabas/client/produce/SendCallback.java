package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import org.jspecify.annotations.Nullable;

/**
 * Hears what became of a record. It is called on the producer's own thread, in the order of the
 * partition's records, and must not wait for anything.
 *
 * <pre>{@code
 * producer.send(record, (written, failure) -> note(failure == null ? written : failure));
 * }</pre>
 */
@FunctionalInterface
public interface SendCallback {
  /** One of the two is null. */
  void onCompletion(@Nullable RecordMetadata metadata, @Nullable ClientException failure);
}
