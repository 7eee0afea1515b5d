package io.barnabas.client.handle;

import io.barnabas.client.ClientException;
import io.barnabas.client.Handler;
import io.barnabas.client.Handling;
import io.barnabas.client.Serializer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Has a message dealt with, and again if it failed; at last puts it aside. Runs on the message's
 * own thread.
 *
 * <p>Internal: applications have no use for it.
 */
public final class Attempts {
  private static final long LONGEST_PAUSE_MS = 60_000;

  private final Handler<ConsumerRecord<ByteBuffer, ByteBuffer>> handler;
  private final Handling how;
  private final Producer<byte[], byte[]> producer;

  /**
   * @param producer for messages that are put aside
   */
  public Attempts(
      Handler<ConsumerRecord<ByteBuffer, ByteBuffer>> handler,
      Handling how,
      Producer<byte[], byte[]> producer) {
    this.handler = handler;
    this.how = how;
    this.producer = producer;
  }

  /**
   * Says whether the message is done, or put aside.
   *
   * @param isWanted false when somebody else is to begin it anew
   * @throws ClientException if it failed for good and there is no place to put it aside
   */
  boolean deal(Held message, BooleanSupplier isWanted) {
    Exception failure = null;
    for (int attempt = 0; attempt <= how.retries(); attempt++) {
      if (!isWanted.getAsBoolean() || !pause(attempt, isWanted)) {
        return false;
      }
      try {
        handler.handle(message.view());
        return true;
      } catch (Exception e) {
        failure = e;
      }
    }
    if (!isWanted.getAsBoolean()) {
      return false; // perhaps it has failed only because all is being closed
    }
    putAside(message.view(), failure);
    return true;
  }

  /** Waits before a retry; false if it has become useless. */
  private boolean pause(int attempt, BooleanSupplier isWanted) {
    long leftMs =
        attempt == 0
            ? 0
            : Math.min(LONGEST_PAUSE_MS, how.pause().toMillis() << Math.min(16, attempt - 1));
    try {
      while (leftMs > 0 && isWanted.getAsBoolean()) {
        Thread.sleep(Math.min(leftMs, 100));
        leftMs -= 100;
      }
      return isWanted.getAsBoolean();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void putAside(
      ConsumerRecord<ByteBuffer, ByteBuffer> message, @Nullable Exception failure) {
    String place = "%s at offset %d".formatted(message.partition(), message.offset());
    if (how.deadLetter() == null) {
      throw new ClientException(
          "the message of %s failed %d time(s), the last time with: %s. It is read again at the next start; deadLetter(topic) puts such messages aside"
              .formatted(place, how.retries() + 1, failure),
          failure == null ? new IllegalStateException() : failure);
    }
    List<RecordHeader> headers = new ArrayList<>(message.headers());
    headers.add(header("failed.topic", message.topic()));
    headers.add(header("failed.partition", message.partition().partition()));
    headers.add(header("failed.offset", message.offset()));
    headers.add(header("failed.reason", failure));
    producer
        .send(
            new ProducerRecord<>(
                how.deadLetter(),
                null,
                message.timestampMs(),
                copy(message.key()),
                copy(message.value()),
                headers))
        .await();
  }

  private static RecordHeader header(String name, @Nullable Object value) {
    return new RecordHeader(
        name, ByteBuffer.wrap(String.valueOf(value).getBytes(StandardCharsets.UTF_8)));
  }

  private static byte @Nullable [] copy(@Nullable ByteBuffer bytes) {
    return bytes == null ? null : Serializer.buffers().serialize(bytes);
  }
}
