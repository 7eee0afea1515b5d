package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
  private final Ground ground;
  private final Serializer<? super K> keys;
  private final Serializer<? super V> values;
  private final Partitioner partitioner;
  private final List<ProducerInterceptor<K, V>> interceptors;

  /** Shared by a producer and all that was made of it. */
  private static final class Ground {
    private final ClientLoop loop;
    private final ProducerConfig config;
    private final Topics topics;
    private final BatchProducer batches;
    private final CompletableFuture<Void> life;
    private volatile boolean isClosed;
    private volatile boolean hasTransaction;

    Ground(ClientLoop loop, ProducerConfig config, Topics topics, BatchProducer batches) {
      this.loop = loop;
      this.config = config;
      this.topics = topics;
      this.batches = batches;
      this.life = loop.promise();
      CompletableFuture<Void> _ = life.whenComplete((_, _) -> end());
    }

    /** On the loop, or after its end. Nobody is left waiting for a record. */
    private void end() {
      isClosed = true;
      batches.abandon(new ClientException("the producer has been closed"));
    }
  }

  private Producer(
      Ground ground,
      Serializer<? super K> keys,
      Serializer<? super V> values,
      Partitioner partitioner,
      List<ProducerInterceptor<K, V>> interceptors) {
    this.ground = ground;
    this.keys = keys;
    this.values = values;
    this.partitioner = partitioner;
    this.interceptors = interceptors;
  }

  /**
   * Opens a producer.
   *
   * @param settings with Kafka's names
   */
  public static <K, V> Producer<K, V> open(
      Cluster cluster,
      ClientProperties settings,
      Serializer<? super K> keys,
      Serializer<? super V> values) {
    ProducerConfig config = ProducerConfig.from(settings);
    if (config.delivery().mayReorder()) {
      LoggerFactory.getLogger(Producer.class)
          .warn(
              "Without idempotence, retries can reorder records. To keep the order, set acks=all and enable.idempotence=true, or max.in.flight.requests.per.connection=1.");
    }
    ClientLoop loop = cluster.loop();
    int maxAgeMs = settings.number("metadata.max.age.ms", 300_000);
    Topics topics = new Topics(loop.shard(), cluster.brokers(), cluster.retries(), true, maxAgeMs);
    BatchProducer batches =
        new BatchProducer(
            loop.shard(),
            cluster.brokers(),
            topics,
            cluster.retries(),
            config,
            bound -> ThreadLocalRandom.current().nextInt(bound));
    Ground ground = new Ground(loop, config, topics, batches);
    return new Producer<>(ground, keys, values, Partitioner.configured(settings), List.of());
  }

  /** The same producer, for records whose partition is chosen in another way. */
  public Producer<K, V> partitionedBy(Partitioner other) {
    return new Producer<>(ground, keys, values, other, interceptors);
  }

  /** The same producer, for records that somebody is to see, after those who see them already. */
  public Producer<K, V> intercepted(ProducerInterceptor<K, V> other) {
    return new Producer<>(
        ground,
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
    return interceptors.isEmpty() ? take(record, null) : send(record, (_, _) -> {});
  }

  /** As {@link #send(ProducerRecord)}, and calls back when it is known what became of it. */
  public Sent send(ProducerRecord<K, V> record, SendCallback callback) {
    ProducerRecord<K, V> seen = record;
    for (ProducerInterceptor<K, V> interceptor : interceptors) {
      seen = interceptor.onSend(seen);
    }
    return take(
        seen,
        interceptors.isEmpty()
            ? callback
            : (metadata, failure) -> {
              try {
                interceptors.forEach(one -> one.onAcknowledgement(metadata, failure));
              } finally {
                callback.onCompletion(metadata, failure);
              }
            });
  }

  private Sent take(ProducerRecord<K, V> record, @Nullable SendCallback callback) {
    requireOpen();
    TopicView topic = topic(record.topic());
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
    Sent sent = ground.batches.trySend(topic, partition, serialized);
    return sent == null ? sendWhenFree(topic, partition, serialized) : sent;
  }

  private void requireOpen() {
    if (ground.isClosed) {
      throw new ClientException("the producer is closed");
    }
    if (ground.config.transactional() != null && !ground.hasTransaction) {
      throw new ClientException(
          "the producer has a transactional.id: call beginTransaction before send");
    }
  }

  /**
   * A topic as the producer knows it; waits for one that is used for the first time.
   *
   * @throws ClientException if it is not there
   */
  public TopicView topic(String name) {
    TopicView known = ground.topics.known(name);
    return known == null
        ? call(() -> ground.topics.topic(name, ground.config.batching().maxBlockMs()))
        : known;
  }

  private <R> R call(Supplier<? extends CompletionStage<R>> work) {
    return ground.loop.call(work);
  }

  private void requireFits(SerializedRecord record) {
    int maxBytes = ground.config.batching().maxRequestBytes();
    if (record.maxBytes() > maxBytes) {
      throw new ClientException(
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
    ProducerConfig.Batching batching = ground.config.batching();
    ground.loop.requireOtherThread();
    long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(batching.maxBlockMs());
    try {
      while (ground.batches.awaitMemory(record, deadlineNs)) {
        requireOpen();
        Sent sent = ground.batches.trySend(topic, partition, record);
        if (sent != null) {
          return sent;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientException("interrupted", e);
    }
    throw new ClientException(
        "buffer.memory=%d has been full for max.block.ms=%d: the brokers take less than is sent"
            .formatted(batching.bufferBytes(), batching.maxBlockMs()));
  }

  /** Sends all that was taken until now, and returns when it is known what became of it. */
  public void flush() {
    Void _ = call(ground.batches::flush);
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
    } catch (RuntimeException e) {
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
    if (ground.hasTransaction) {
      throw new ClientException("a transaction is open: commit or abort it first");
    }
    Void _ = call(ground.batches::begin);
    ground.hasTransaction = true;
  }

  /**
   * Makes offsets of a group part of the transaction: they are committed with it.
   *
   * @param committer the member of the group that has read so far
   */
  public void addOffsets(
      String groupId, Committer committer, Map<TopicPartition, CommittedOffset> offsets) {
    Void _ = call(() -> ground.batches.sender().addOffsets(groupId, committer, offsets));
  }

  /**
   * Returns when all that was sent is there for consumers of committed records.
   *
   * @throws ClientException if a record is lost; then the transaction is to be aborted
   */
  public void commitTransaction() {
    Void _ = call(() -> ground.batches.end(true));
    ground.hasTransaction = false;
  }

  /** Takes back all that was sent since the transaction began. */
  public void abortTransaction() {
    ground.hasTransaction = false;
    Void _ = call(() -> ground.batches.end(false));
  }

  /** Sends what is left, and waits for it for as long as {@code delivery.timeout.ms} allows. */
  @Override
  public void close() {
    close(Duration.ofMillis(ground.config.delivery().timeoutMs()));
  }

  /** Sends what is left, and waits for it at most so long; then the rest is given up. */
  public void close(Duration deadline) {
    if (!ground.isClosed) {
      ground.isClosed = true;
      if (!ground.loop.shard().isCurrent()) {
        ClientLoop.awaitEnd(
            ground.loop.begin(ground.batches::flush), TimeUnit.MILLISECONDS.convert(deadline));
      }
      ground.loop.tell(() -> ground.life.complete(null));
    }
  }
}
