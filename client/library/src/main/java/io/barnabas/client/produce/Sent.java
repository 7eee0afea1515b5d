package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.network.ClientLoop;
import java.util.concurrent.CompletableFuture;

/**
 * A record that the producer has taken. Whoever wants to know what became of it waits:
 *
 * <pre>{@code
 * RecordMetadata written = producer.send(record).await();
 * }</pre>
 */
public final class Sent {
  private final Batch batch;
  private final int index;
  private final long timestampMs;

  Sent(Batch batch, int index, long timestampMs) {
    this.batch = batch;
    this.index = index;
    this.timestampMs = timestampMs;
  }

  /**
   * Waits until the record is written. Cheap on a virtual thread.
   *
   * @throws ClientException if it was given up; the message says why
   */
  public RecordMetadata await() {
    return metadata(ClientLoop.await(batch.written()));
  }

  /** Whether it is known what became of the record. */
  public boolean isDone() {
    return batch.written().isDone();
  }

  /** The same as a future, which fails with a {@link ClientException}. */
  public CompletableFuture<RecordMetadata> toFuture() {
    return batch.written().thenApply(this::metadata);
  }

  RecordMetadata metadata(Batch.Place place) {
    return batch.metadata(place, index, timestampMs);
  }

  int index() {
    return index;
  }
}
