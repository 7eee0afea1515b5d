package io.barnabas.adapter.kafka;

import io.barnabas.client.ClientException;
import io.barnabas.client.produce.SendCallback;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Tells interceptors, callback and future what became of a record, in that order. */
final class Receipt implements SendCallback {
  private static final int UNKNOWN = -1;

  private final String topic;
  private final Headers headers;
  private final int keyBytes;
  private final int valueBytes;
  private final List<? extends ProducerInterceptor<?, ?>> interceptors;
  private final @Nullable Callback callback;
  private final CompletableFuture<RecordMetadata> result = new CompletableFuture<>();

  Receipt(
      ProducerRecord<?, ?> record,
      byte @Nullable [] key,
      byte @Nullable [] value,
      List<? extends ProducerInterceptor<?, ?>> interceptors,
      @Nullable Callback callback) {
    this.topic = record.topic();
    this.headers = record.headers();
    this.keyBytes = key == null ? UNKNOWN : key.length;
    this.valueBytes = value == null ? UNKNOWN : value.length;
    this.interceptors = interceptors;
    this.callback = callback;
  }

  Future<RecordMetadata> result() {
    return result;
  }

  @Override
  public void onCompletion(
      io.barnabas.client.produce.@Nullable RecordMetadata written,
      @Nullable ClientException failure) {
    RecordMetadata metadata =
        written == null
            ? new RecordMetadata(
                new TopicPartition(topic, UNKNOWN), UNKNOWN, 0, UNKNOWN, keyBytes, valueBytes)
            : new RecordMetadata(
                Conversions.kafkas(written.partition()),
                written.offset(),
                0,
                written.timestampMs(),
                keyBytes,
                valueBytes);
    Exception why = failure == null ? null : Conversions.exception(failure);
    try {
      Plugins.tell(interceptors, one -> one.onAcknowledgement(metadata, why, headers));
      if (callback != null) {
        callback.onCompletion(metadata, why);
      }
    } finally {
      if (why == null) {
        result.complete(metadata);
      } else {
        result.completeExceptionally(why);
      }
    }
  }
}
