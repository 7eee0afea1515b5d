package io.barnabas.adapter.kafka;

import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.network.ClientLoop;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.consumer.RetriableCommitFailedException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Commits a consumer's offsets. Callbacks and interceptors run on the consumer's own thread. */
final class OffsetCommits
    implements io.barnabas.client.consume.ConsumerInterceptor<byte[], byte[]> {
  private final Consumer<?, ?> consumer;
  private final List<? extends ConsumerInterceptor<?, ?>> interceptors;
  private final ConsumerMeters meters;
  private final Queue<Runnable> callbacks = new ConcurrentLinkedQueue<>();
  private CompletableFuture<?> pending = CompletableFuture.completedFuture(null);

  OffsetCommits(
      Consumer<?, ?> consumer,
      List<? extends ConsumerInterceptor<?, ?>> interceptors,
      ConsumerMeters meters) {
    this.consumer = consumer;
    this.interceptors = interceptors;
    this.meters = meters;
  }

  /** Returns the current positions, without any metadata inherited from an earlier commit. */
  Map<TopicPartition, OffsetAndMetadata> positions() {
    Map<TopicPartition, OffsetAndMetadata> positions = Conversions.kafkas(consumer.positions());
    positions.replaceAll(
        (ignored, one) -> new OffsetAndMetadata(one.offset(), one.leaderEpoch(), ""));
    return positions;
  }

  /**
   * Commits synchronously. The callbacks of earlier asynchronous commits run before this returns.
   */
  void sync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
    CompletableFuture<?> earlier = pending;
    try {
      consumer
          .calls()
          .within(
              Conversions.checked(timeout),
              () -> {
                if (!offsets.isEmpty()) {
                  consumer.commit(Conversions.ours(offsets));
                }
                return earlier.isDone() ? null : consumer.calls().call(() -> earlier);
              });
    } finally {
      callBack();
    }
  }

  void async(
      Map<TopicPartition, OffsetAndMetadata> given, @Nullable OffsetCommitCallback callback) {
    callBack();
    // Not Map.copyOf: it probes linearly, which is quadratic on the dense hash codes of partitions.
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(given);
    OffsetCommitCallback listener = callback == null ? OffsetCommits::logFailure : callback;
    CompletableFuture<Runnable> outcome =
        consumer
            .commitLater(Conversions.ours(offsets))
            .handle(
                (ignored, failure) ->
                    () ->
                        listener.onComplete(
                            offsets, failure == null ? null : asyncFailure(failure)));
    pending = pending.thenCompose(ignored -> outcome).thenAccept(callbacks::add);
  }

  private static Exception asyncFailure(Throwable failure) {
    Exception kafkas = KafkaExceptions.of(failure);
    return kafkas instanceof RetriableException
        ? new RetriableCommitFailedException(kafkas)
        : kafkas;
  }

  private static void logFailure(
      Map<TopicPartition, OffsetAndMetadata> offsets, @Nullable Exception failure) {
    if (failure != null) {
      LoggerFactory.getLogger(AdaptedConsumer.class)
          .error("The commit of {} failed", offsets, failure);
    }
  }

  void awaitPending(Duration timeout) {
    ClientLoop.awaitEnd(pending, TimeUnit.MILLISECONDS.convert(timeout));
  }

  void callBack() {
    for (Runnable next = callbacks.poll(); next != null; next = callbacks.poll()) {
      next.run();
    }
  }

  @Override
  public List<ConsumerRecord<byte[], byte[]>> onConsume(
      List<ConsumerRecord<byte[], byte[]>> records) {
    return records;
  }

  /** Also called for auto-commits. */
  @Override
  public void onCommit(Map<io.barnabas.client.TopicPartition, CommittedOffset> offsets) {
    meters.commits.increment();
    callbacks.add(
        () -> Plugins.tell(interceptors, one -> one.onCommit(Conversions.kafkas(offsets))));
  }
}
