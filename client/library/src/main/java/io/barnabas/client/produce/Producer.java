package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Internal;
import io.barnabas.client.Serializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.network.ClientLoop;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Sends records. They are gathered for a few milliseconds, and a batch is written at once. Any
 * number of threads may share a producer.
 *
 * <pre>{@code
 * producer.send(record);                                       // fire and forget
 * producer.send(record, (metadata, failure) -> note(failure)); // with a callback
 * producer.send(record).await();                               // returns when it is durable
 * }</pre>
 */
public final class Producer<K, V> implements AutoCloseable {
  private final ProducerCore core;
  private final Serializer<? super K> keys;
  private final Serializer<? super V> values;
  private final Partitioner partitioner;
  private final List<ProducerInterceptor<K, V>> interceptors;

  private Producer(
      ProducerCore core,
      Serializer<? super K> keys,
      Serializer<? super V> values,
      Partitioner partitioner,
      List<ProducerInterceptor<K, V>> interceptors) {
    this.core = core;
    this.keys = keys;
    this.values = values;
    this.partitioner = partitioner;
    this.interceptors = interceptors;
  }

  /** Opens a producer whose records nobody may be waiting for when the client closes. */
  @Internal
  public static <K, V> Producer<K, V> openForApplication(
      Cluster cluster,
      ClientProperties settings,
      Serializer<? super K> keys,
      Serializer<? super V> values) {
    return open(cluster, settings, ProducerConfig.from(settings), keys, values, true);
  }

  /**
   * Opens a producer.
   *
   * @param settings with Kafka's names
   */
  @Internal
  public static <K, V> Producer<K, V> open(
      Cluster cluster,
      ClientProperties settings,
      Serializer<? super K> keys,
      Serializer<? super V> values) {
    return open(cluster, settings, ProducerConfig.from(settings), keys, values, false);
  }

  /** Opens a producer with the batches of {@link ProducerConfig#forBulk}. */
  @Internal
  public static <K, V> Producer<K, V> openForBulk(
      Cluster cluster,
      ClientProperties settings,
      Serializer<? super K> keys,
      Serializer<? super V> values) {
    return open(cluster, settings, ProducerConfig.forBulk(settings), keys, values, false);
  }

  private static <K, V> Producer<K, V> open(
      Cluster cluster,
      ClientProperties settings,
      ProducerConfig config,
      Serializer<? super K> keys,
      Serializer<? super V> values,
      boolean isUnattended) {
    cluster.brokers().connections().configure(settings);
    Partitioner partitioner = Partitioner.configured(settings);
    if (config.delivery().mayReorder()) {
      LoggerFactory.getLogger(Producer.class)
          .warn(
              "Without idempotence, retries can reorder records. To keep the order, set acks=all and enable.idempotence=true, or max.in.flight.requests.per.connection=1.");
    }
    ClientLoop loop = cluster.loop();
    int maxAgeMs = settings.number("metadata.max.age.ms", 300_000);
    boolean creates = settings.flag("producer.create.topics", true);
    Topics topics =
        new Topics(loop.shard(), cluster.brokers(), cluster.retries(), creates, maxAgeMs);
    BatchProducer batches =
        new BatchProducer(
            loop.shard(),
            cluster.brokers(),
            topics,
            cluster.retries(),
            config,
            bound -> ThreadLocalRandom.current().nextInt(bound));
    ProducerCore core = new ProducerCore(cluster, config, topics, batches, isUnattended);
    return new Producer<>(core, keys, values, partitioner, List.of());
  }

  /** The same producer, for records whose partition is chosen in another way. */
  public Producer<K, V> partitionedBy(Partitioner other) {
    return new Producer<>(core, keys, values, other, interceptors);
  }

  /** The same producer, for records that somebody is to see, after those who see them already. */
  public Producer<K, V> intercepted(ProducerInterceptor<K, V> other) {
    return new Producer<>(
        core,
        keys,
        values,
        partitioner,
        Stream.concat(interceptors.stream(), Stream.of(other)).toList());
  }

  /**
   * Takes a record, and sends it soon. Waits only for a topic that is used for the first time, and
   * while so much is unsent that {@code buffer.memory} is full.
   *
   * @throws ClientException if the topic is not there, or the record can't be sent at all
   */
  public Sent send(ProducerRecord<K, V> record) {
    return admit(record, null);
  }

  /** As {@link #send(ProducerRecord)}, and calls back when it is known what became of it. */
  public Sent send(ProducerRecord<K, V> record, SendCallback callback) {
    return admit(record, callback);
  }

  private Sent admit(ProducerRecord<K, V> record, @Nullable SendCallback callback) {
    requireOpen();
    try {
      return core.config.transactional() == null
          ? intercept(record, callback)
          : core.transaction.admit(() -> intercept(record, callback));
    } catch (RejectedExecutionException e) {
      throw new ClientException(
          ClientException.Kind.ILLEGAL_STATE, "the client has been closed", e);
    }
  }

  private Sent intercept(ProducerRecord<K, V> record, @Nullable SendCallback callback) {
    if (interceptors.isEmpty()) {
      return take(record, callback);
    }
    ProducerRecord<K, V> seen = record;
    for (ProducerInterceptor<K, V> interceptor : interceptors) {
      seen = interceptor.onSend(seen);
    }
    return take(
        seen,
        (metadata, failure) -> {
          try {
            interceptors.forEach(one -> one.onAcknowledgement(metadata, failure));
          } finally {
            if (callback != null) {
              callback.onCompletion(metadata, failure);
            }
          }
        });
  }

  private Sent take(ProducerRecord<K, V> record, @Nullable SendCallback callback) {
    TopicView topic = topicOf(record);
    byte[] key = record.key() == null ? null : keys.serialize(record.key());
    byte[] value = record.value() == null ? null : values.serialize(record.value());
    SerializedRecord serialized =
        new SerializedRecord(
            record.timestampMs() == null ? System.currentTimeMillis() : record.timestampMs(),
            key == null ? null : ByteBuffer.wrap(key),
            value == null ? null : ByteBuffer.wrap(value),
            record.headers(),
            callback);
    requireFits(serialized);
    int partition = partition(topic, record, key);
    Sent sent = core.batches.trySend(topic, partition, serialized);
    return sent == null ? sendWhenFree(topic, partition, serialized) : sent;
  }

  private void requireOpen() {
    if (core.isClosed()) {
      throw new ClientException(ClientException.Kind.ILLEGAL_STATE, "the producer is closed");
    }
  }

  /** A partition that is not known may have been added since the last metadata request. */
  private TopicView topicOf(ProducerRecord<K, V> record) {
    TopicView known = topic(record.topic());
    if (record.partition() == null || record.partition() < known.partitions().size()) {
      return known;
    }
    call(core.topics::refresh);
    return topic(record.topic());
  }

  /**
   * A topic once it has this partition; waits for that at most {@code max.block.ms}.
   *
   * @throws ClientException if it is refused, or the time is over
   */
  @Internal
  public TopicView topicWith(String name, int partition) {
    TopicView known = core.topics.known(name);
    if (known != null && partition < known.partitions().size()) {
      return known;
    }
    int timeoutMs = core.config.batching().maxBlockMs();
    TopicPartition wanted = new TopicPartition(name, partition);
    return ClientLoop.await(
        core.loop.begin(() -> core.topics.topicWith(wanted, timeoutMs)),
        timeoutMs,
        () ->
            "%s is not in the metadata after max.block.ms=%d%s"
                .formatted(
                    wanted,
                    timeoutMs,
                    core.topics.lastFailure().map(why -> ": " + why.getMessage()).orElse("")));
  }

  /** What this producer has done so far. */
  public ProducerMetrics metrics() {
    return core.batches.metrics();
  }

  /**
   * A topic as the producer knows it; waits for one that is used for the first time.
   *
   * @throws ClientException if it is not there
   */
  @Internal
  public TopicView topic(String name) {
    TopicView known = core.topics.known(name);
    return known == null
        ? call(() -> core.topics.topic(name, core.config.batching().maxBlockMs()))
        : known;
  }

  private <R> R call(Supplier<? extends CompletionStage<R>> work) {
    return core.loop.call(work);
  }

  private void requireFits(SerializedRecord record) {
    int maxBytes = core.config.batching().maxRequestBytes();
    if (record.maxBytes() > maxBytes) {
      throw new ClientException(
          ClientException.Kind.RECORD_TOO_LARGE,
          "a record of %d bytes is larger than max.request.size=%d allows"
              .formatted(record.maxBytes(), maxBytes));
    }
  }

  private int partition(TopicView topic, ProducerRecord<K, V> record, byte @Nullable [] key) {
    int count = topic.partitions().size();
    Integer wanted = record.partition();
    int partition = wanted == null ? partitioner.partition(record, key, count) : wanted;
    boolean isAny =
        wanted == null && (partition == Partitioner.ANY || partition == Partitioner.ANY_BY_BATCH);
    return isAny ? partition : topic.partition(partition).index();
  }

  private Sent sendWhenFree(TopicView topic, int partition, SerializedRecord record) {
    ProducerConfig.Batching batching = core.config.batching();
    core.loop.requireOtherThread();
    long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(batching.maxBlockMs());
    try {
      while (core.batches.awaitMemory(record, deadlineNs)) {
        requireOpen();
        Sent sent = core.batches.trySend(topic, partition, record);
        if (sent != null) {
          return sent;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientException("interrupted", e);
    }
    throw new ClientException(
        ClientException.Kind.BUFFER_FULL,
        "buffer.memory=%d has been full for max.block.ms=%d: the brokers take less than is sent"
            .formatted(batching.bufferBytes(), batching.maxBlockMs()));
  }

  /** Sends all that was taken until now, and returns when it is known what became of it. */
  public void flush() {
    call(core.batches::flush);
  }

  /**
   * Does some work in a transaction: what it sends is there as a whole, or not at all if it throws.
   *
   * <pre>{@code
   * producer.inTransaction(() -> {
   *   producer.send(withdrawal);
   *   producer.send(deposit);
   * });
   * }</pre>
   */
  public void inTransaction(Runnable work) {
    beginTransaction();
    try {
      work.run();
      commitTransaction();
    } catch (RuntimeException | Error e) {
      try {
        abortTransaction();
      } catch (ClientException alsoFailed) {
        e.addSuppressed(alsoFailed);
      }
      throw e;
    }
  }

  /** Begins a transaction. What another producer of the same id has left open is aborted. */
  public void beginTransaction() {
    requireOpen();
    if (core.transaction.hasTransaction()) {
      throw new ClientException(
          ClientException.Kind.ILLEGAL_STATE, "a transaction is open: commit or abort it first");
    }
    call(core.steps::begin);
    core.transaction.open();
  }

  /**
   * Makes offsets of a group part of the transaction: they are committed with it.
   *
   * @param committer the member of the group that has read so far
   */
  public void addOffsets(
      String groupId, Committer committer, Map<TopicPartition, CommittedOffset> offsets) {
    core.transaction.admit(() -> call(() -> core.steps.addOffsets(groupId, committer, offsets)));
  }

  /**
   * Keeps the open transaction from committing, as a failed send does. Without one it does nothing.
   */
  public void failTransaction(Throwable reason) {
    core.transaction.fail(ClientException.of(reason));
  }

  /**
   * Returns when all that was sent is there for consumers of committed records.
   *
   * @throws ClientException if any send has failed; then the transaction is to be aborted. After an
   *     interrupt or a timeout the commit may still succeed: call this again to find out
   */
  public void commitTransaction() {
    requireOpen();
    core.loop.requireOtherThread();
    core.transaction.drain();
    call(core.steps::commit);
    core.transaction.ended();
  }

  /**
   * Takes back all that was sent since the transaction began.
   *
   * @throws ClientException also if a commit that was interrupted or timed out has succeeded
   */
  public void abortTransaction() {
    core.loop.requireOtherThread();
    core.transaction.drain();
    boolean seemsOpen = core.transaction.hasTransaction();
    core.transaction.ended();
    call(() -> core.steps.abort(seemsOpen));
  }

  /** Sends what is left, and waits for it for as long as {@code delivery.timeout.ms} allows. */
  @Override
  public void close() {
    close(Duration.ofMillis(core.config.delivery().timeoutMs()));
  }

  /**
   * Sends what is left, and waits for it at most so long; then the rest is given up. An open
   * transaction is aborted.
   */
  public void close(Duration deadline) {
    core.close(TimeUnit.MILLISECONDS.convert(deadline));
  }
}
