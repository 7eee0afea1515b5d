package io.barnabas.client.handle;

import io.barnabas.client.ClientException;
import io.barnabas.client.Handler;
import io.barnabas.client.Handling;
import io.barnabas.client.Serializer;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.produce.DeliveryException;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a message dealt with, and again if it failed; at last puts it aside. Runs on the message's
 * own thread.
 *
 * <p>Internal: applications have no use for it.
 */
public final class Attempts {
  private static final Logger LOG = LoggerFactory.getLogger(Attempts.class);
  private static final long LONGEST_PAUSE_MS = 60_000;
  private static final int MAX_REASON_CHARS = 1_000;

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
    for (int attempt = 0; pause(attempt, isWanted); attempt++) {
      Throwable failure = failureOf(message);
      if (failure == null) {
        return true;
      }
      if (attempt == how.retries()) {
        // If it is not wanted, perhaps it has failed only because all is being closed.
        return isWanted.getAsBoolean() && putAside(message, failure, isWanted);
      }
      LOG.warn(
          "Handling {} failed, retry {} of {} follows: {}",
          message,
          attempt + 1,
          how.retries(),
          reason(failure));
    }
    return false;
  }

  private @Nullable Throwable failureOf(Held message) {
    try {
      handler.handle(message.view());
      return null;
    } catch (Throwable e) {
      return e;
    } finally {
      Thread.interrupted(); // left by the handler, it would fail the retries and the next message
    }
  }

  /** Waits before a retry; false if it has become useless. */
  private boolean pause(int attempt, BooleanSupplier isWanted) {
    long leftMs =
        attempt == 0
            ? 0
            : Math.min(LONGEST_PAUSE_MS, how.pause().toMillis() << Math.min(16, attempt - 1));
    long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(leftMs);
    while (endNs - System.nanoTime() > 0 && isWanted.getAsBoolean()) {
      LockSupport.parkNanos(
          Math.min(endNs - System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(100)));
      Thread.interrupted();
    }
    return isWanted.getAsBoolean();
  }

  /** Waits out an outage; false if the message is no longer wanted before that ends. */
  private boolean putAside(Held message, Throwable failure, BooleanSupplier isWanted) {
    String topic = how.deadLetter();
    if (topic == null) {
      throw new ClientException(
          "the message of %s failed %d time(s), the last time with: %s. It is read again at the next start; deadLetter(topic) puts such messages aside"
              .formatted(message, how.retries() + 1, reason(failure)),
          failure);
    }
    for (int attempt = 0; pause(attempt, isWanted); attempt++) {
      try {
        sendDeadLetter(topic, message, failure);
        LOG.error(
            "Handling {} failed {} time(s): sent to the dead-letter topic {}",
            message,
            how.retries() + 1,
            topic,
            failure);
        return true;
      } catch (ClientException e) {
        if (!isOutage(e) && isWanted.getAsBoolean()) {
          throw new ClientException(
              "the message of %s failed with %s, and can't be sent to %s: %s. It is read again at the next start"
                  .formatted(message, reason(failure), topic, e.getMessage()),
              e);
        }
        LOG.warn("The dead letter for {} has to wait: {}", message, e.getMessage());
      }
    }
    return false;
  }

  private static boolean isOutage(ClientException failure) {
    ClientException cause =
        failure instanceof DeliveryException && failure.getCause() instanceof ClientException inner
            ? inner
            : failure;
    return cause.isRetriable()
        && !ServerErrorException.isAmong(cause, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
  }

  private void sendDeadLetter(String topic, Held held, Throwable failure) {
    ConsumerRecord<ByteBuffer, ByteBuffer> message = held.view();
    List<RecordHeader> headers = new ArrayList<>(message.headers());
    headers.add(header("failed.topic", message.topic()));
    headers.add(header("failed.partition", message.partition().partition()));
    headers.add(header("failed.offset", message.offset()));
    headers.add(header("failed.timestamp", message.timestampMs()));
    headers.add(header("failed.reason", reason(failure)));
    try {
      send(topic, message, headers);
    } catch (ClientException e) {
      if (!ServerErrorException.isAmong(e, ErrorCode.MESSAGE_TOO_LARGE)) {
        throw e;
      }
      LOG.warn(
          "The dead letter for {} is too large with the failed.* headers: sending it without",
          held);
      send(topic, message, held.view().headers());
    }
  }

  /** With the present time: with the message's own, retention could delete it at once. */
  private void send(
      String topic, ConsumerRecord<ByteBuffer, ByteBuffer> message, List<RecordHeader> headers) {
    producer
        .send(
            new ProducerRecord<>(
                topic, null, null, copy(message.key()), copy(message.value()), headers))
        .await();
  }

  private static String reason(Throwable failure) {
    String text = failure.toString();
    return text.codePointCount(0, text.length()) <= MAX_REASON_CHARS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_REASON_CHARS)) + "...";
  }

  private static RecordHeader header(String name, @Nullable Object value) {
    return new RecordHeader(
        name, ByteBuffer.wrap(String.valueOf(value).getBytes(StandardCharsets.UTF_8)));
  }

  private static byte @Nullable [] copy(@Nullable ByteBuffer bytes) {
    return bytes == null ? null : Serializer.buffers().serialize(bytes);
  }
}
