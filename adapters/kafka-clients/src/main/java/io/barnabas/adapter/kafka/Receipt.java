package io.barnabas.adapter.kafka;

import io.barnabas.client.ClientException;
import io.barnabas.client.network.LoopFuture;
import io.barnabas.client.produce.DeliveryException;
import io.barnabas.client.produce.SendCallback;
import io.barnabas.environment.Shard;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Tells interceptors, callback and future what became of a record, in that order. */
final class Receipt extends LoopFuture<RecordMetadata> implements SendCallback {
  private static final int UNKNOWN = -1;

  private final Audience audience;
  private final String topic;
  private final Headers headers;
  private final @Nullable Callback callback;
  private int partition;
  private int keyBytes = UNKNOWN;
  private int valueBytes = UNKNOWN;

  /** Who hears of all records of a producer. */
  record Audience(
      Shard shard,
      List<? extends ProducerInterceptor<?, ?>> interceptors,
      java.util.function.Consumer<Exception> onFailure) {}

  Receipt(ProducerRecord<?, ?> record, Audience audience, @Nullable Callback callback) {
    super(audience.shard());
    this.audience = audience;
    this.topic = record.topic();
    this.headers = record.headers();
    this.callback = callback;
    this.partition = Objects.requireNonNullElse(record.partition(), UNKNOWN);
  }

  void serialized(byte @Nullable [] key, byte @Nullable [] value) {
    keyBytes = key == null ? UNKNOWN : key.length;
    valueBytes = value == null ? UNKNOWN : value.length;
  }

  @Override
  public void onCompletion(
      io.barnabas.client.produce.@Nullable RecordMetadata written,
      @Nullable ClientException failure) {
    if (written != null) {
      RecordMetadata metadata =
          new RecordMetadata(
              Conversions.kafkas(written.partition()),
              written.offset(),
              0,
              written.timestampMs(),
              keyBytes,
              valueBytes);
      intercept(metadata, null);
      try {
        callBack(metadata, null);
      } finally {
        complete(metadata);
      }
    } else if (failure != null) {
      if (failure instanceof DeliveryException lost) {
        partition = lost.partition().partition();
      }
      fail(KafkaExceptions.of(failure));
    }
  }

  void fail(Exception why) {
    reject(why);
    try {
      callBack(unwritten(), why);
    } finally {
      completeExceptionally(why);
    }
  }

  /** The caller of {@code send} gets the exception, so the callback does not. */
  void reject(Exception why) {
    audience.onFailure().accept(why);
    intercept(unwritten(), why);
  }

  private RecordMetadata unwritten() {
    return new RecordMetadata(
        new TopicPartition(topic, partition), UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN);
  }

  private void intercept(RecordMetadata metadata, @Nullable Exception why) {
    Plugins.tell(
        audience.interceptors(),
        one -> {
          if (KafkaRelease.ACKNOWLEDGES_WITH_HEADERS) {
            one.onAcknowledgement(metadata, why, headers);
          } else {
            one.onAcknowledgement(metadata, why);
          }
        });
  }

  private void callBack(RecordMetadata metadata, @Nullable Exception why) {
    if (callback != null) {
      callback.onCompletion(metadata, why);
    }
  }

  /** A record can't be taken back. */
  @Override
  public boolean cancel(boolean mayInterrupt) {
    return false;
  }
}
