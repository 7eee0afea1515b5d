package io.barnabas.adapter.kafka;

import io.barnabas.client.group.Committer;
import io.barnabas.client.produce.Producer;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TransactionAbortedException;
import org.jspecify.annotations.Nullable;

/** Handles transactional calls in each transaction state as KafkaProducer does. Thread-safe. */
final class ProducerTransactions {
  private final Producer<?, ?> producer;
  private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
  private volatile boolean isOpen;

  ProducerTransactions(Producer<?, ?> producer) {
    this.producer = producer;
  }

  void begin() {
    requireHealthy();
    run(producer::beginTransaction);
    isOpen = true;
  }

  void addOffsets(
      Map<TopicPartition, OffsetAndMetadata> offsets, @Nullable ConsumerGroupMetadata group) {
    if (group == null) {
      throw new IllegalArgumentException("the group's metadata is null");
    }
    if (offsets.isEmpty()) {
      return;
    }
    requireOpen();
    Committer member =
        new Committer(group.memberId(), group.generationId(), group.groupInstanceId().orElse(null));
    try {
      run(() -> producer.addOffsets(group.groupId(), member, Conversions.ours(offsets)));
    } catch (KafkaException e) {
      fail(e);
      throw e;
    }
  }

  void commit() {
    requireOpen();
    run(producer::commitTransaction);
    ended();
  }

  void abort() {
    if (failure.get() instanceof ProducerFencedException) {
      requireHealthy();
    }
    try {
      run(producer::abortTransaction);
    } finally {
      ended();
    }
  }

  private void ended() {
    isOpen = false;
    failure.updateAndGet(known -> known instanceof ProducerFencedException ? known : null);
  }

  /** Marks the open transaction as failed, for example after a failed send. */
  void fail(Exception why) {
    if (isOpen
        && !(why instanceof TransactionAbortedException)
        && failure.compareAndSet(null, why)) {
      producer.failTransaction(why);
    }
  }

  void requireHealthy() {
    Exception known = failure.get();
    if (known != null) {
      throw KafkaExceptions.abortRequired(known);
    }
  }

  private void requireOpen() {
    requireHealthy();
    if (!isOpen) {
      throw new IllegalStateException("no transaction is open: call beginTransaction first");
    }
  }

  private void run(Runnable call) {
    try {
      KafkaExceptions.asKafka(call);
    } catch (ProducerFencedException e) {
      failure.set(e);
      throw e;
    }
  }
}
