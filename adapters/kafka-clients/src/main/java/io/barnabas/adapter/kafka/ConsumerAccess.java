package io.barnabas.adapter.kafka;

import io.barnabas.client.consume.Consumer;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Lets one thread at a time use a consumer until it is closed, and translates what it throws. */
final class ConsumerAccess {
  private final Consumer<?, ?> consumer;
  private final ReentrantLock inUse = new ReentrantLock();
  private volatile boolean isClosed;

  ConsumerAccess(Consumer<?, ?> consumer) {
    this.consumer = consumer;
  }

  <R> R get(Supplier<R> call) {
    if (!inUse.tryLock()) {
      throw new ConcurrentModificationException(
          "the consumer is not safe for multi-threaded access, except for wakeup()");
    }
    try {
      if (isClosed) {
        throw new IllegalStateException("the consumer is closed");
      }
      return KafkaExceptions.asKafka(call);
    } finally {
      inUse.unlock();
    }
  }

  /** Runs a blocking call that a timeout or a wakeup can interrupt. */
  <R> R get(Duration timeout, Supplier<R> call) {
    return get(() -> consumer.calls().within(Conversions.checked(timeout), call));
  }

  void run(Runnable call) {
    get(
        () -> {
          call.run();
          return call;
        });
  }

  /** Listeners may still use the consumer while it closes. */
  void close(Runnable closing) {
    if (!isClosed) {
      run(
          () -> {
            try {
              closing.run();
            } finally {
              isClosed = true;
            }
          });
    }
  }
}
