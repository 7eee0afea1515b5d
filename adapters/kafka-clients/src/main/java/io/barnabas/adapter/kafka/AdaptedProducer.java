package io.barnabas.adapter.kafka;

import static io.barnabas.adapter.kafka.KafkaExceptions.asKafka;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.group.Committer;
import io.barnabas.client.metadata.TopicView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Our producer as one of Kafka's. Any thread.
 *
 * <pre>{@code
 * Producer<String, String> producer = new AdaptedProducer<>(configs);
 * }</pre>
 */
public final class AdaptedProducer<K, V> implements Producer<K, V> {
  private final io.barnabas.client.Cluster cluster;
  private final io.barnabas.client.produce.Producer<byte[], byte[]> producer;
  private final Plugins plugins;
  private final Serializer<K> keys;
  private final Serializer<V> values;
  private final List<ProducerInterceptor<K, V>> interceptors;
  private final List<Partitioner> partitioners;
  private final Map<String, Described> described = new ConcurrentHashMap<>();

  private final ProducerTransactions transactions;
  private final Receipt.Audience audience;
  private final ClientMetrics metrics;
  private final LongAdder errors = new LongAdder();
  private volatile boolean isClosed;

  /** A topic in our classes and in Kafka's. */
  private record Described(TopicView ours, Cluster kafkas) {}

  /** With serializers that the settings name. */
  public AdaptedProducer(Map<String, ?> configs) {
    this(configs, null, null);
  }

  /** With serializers that the settings name. */
  public AdaptedProducer(Properties properties) {
    this(Settings.of(properties), null, null);
  }

  /** With these serializers; null stands for the one that the settings name. */
  public AdaptedProducer(
      Properties properties, @Nullable Serializer<K> keys, @Nullable Serializer<V> values) {
    this(Settings.of(properties), keys, values);
  }

  /** With these serializers; null stands for the one that the settings name. */
  public AdaptedProducer(
      Map<String, ?> configs, @Nullable Serializer<K> keys, @Nullable Serializer<V> values) {
    Map<String, Object> all = Settings.completed(configs, "producer");
    ClientProperties settings = Settings.forLibrary(all);
    this.plugins = new Plugins(all);
    try {
      this.keys = plugins.one(keys, "key.serializer", Serializer.class);
      this.values = plugins.one(values, "value.serializer", Serializer.class);
      this.interceptors = plugins.all(Plugins.INTERCEPTORS, ProducerInterceptor.class);
      this.partitioners = plugins.all(Plugins.PARTITIONER, Partitioner.class);
      this.metrics = plugins.own(new ClientMetrics(all, "producer"));
      // Kafka's producer gives its transactional calls max.block.ms.
      Map<String, String> patience =
          Map.of(
              "default.api.timeout.ms", Integer.toString(settings.number("max.block.ms", 60_000)));
      this.cluster =
          plugins.own(
              new io.barnabas.client.Cluster(
                  ClientConfig.forApplication(settings.overriddenBy(patience))));
      this.producer =
          io.barnabas.client.produce.Producer.open(
              cluster, settings, bytes -> bytes, bytes -> bytes);
    } catch (RuntimeException e) {
      plugins.close();
      throw KafkaExceptions.ofConstructor(e);
    }
    this.transactions = new ProducerTransactions(producer);
    this.audience =
        new Receipt.Audience(
            cluster.loop().shard(),
            interceptors,
            why -> {
              errors.increment();
              transactions.fail(why);
            });
    registerMetrics(settings.number("buffer.memory", 32 << 20));
  }

  private void registerMetrics(double bufferBytes) {
    String group = "producer-metrics";
    metrics.counter(group, "record-send", () -> producer.metrics().sentRecords());
    metrics.counter(group, "record-error", errors::sum);
    metrics.counter(group, "record-retry", () -> producer.metrics().retriedRecords());
    metrics.counter(group, "batch-split", () -> producer.metrics().splitBatches());
    metrics.counter(group, "request", () -> producer.metrics().requests());
    metrics.counter(group, "outgoing-byte", () -> producer.metrics().sentBytes());
    metrics.gauge(group, "buffer-total-bytes", () -> bufferBytes);
    metrics.gauge(
        group, "buffer-available-bytes", () -> bufferBytes - producer.metrics().bufferedBytes());
  }

  private void requireOpen() {
    if (isClosed) {
      throw new IllegalStateException("the producer is closed");
    }
  }

  /** Ends what another producer of the same id has left open. */
  @Override
  public void initTransactions() {
    beginTransaction();
    abortTransaction();
  }

  @Override
  public void beginTransaction() {
    requireOpen();
    transactions.begin();
  }

  @Override
  public void sendOffsetsToTransaction(
      Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
    requireOpen();
    transactions.addOffsets(offsets, group);
  }

  /** Of kafka-clients 3. It can't fence a member that was evicted. */
  public void sendOffsetsToTransaction(
      Map<TopicPartition, OffsetAndMetadata> offsets, String groupId) {
    sendOffsetsToTransaction(offsets, Conversions.kafkas(groupId, Committer.OUTSIDE));
  }

  @Override
  public void commitTransaction() {
    requireOpen();
    transactions.commit();
  }

  @Override
  public void abortTransaction() {
    requireOpen();
    transactions.abort();
  }

  @Override
  public Future<RecordMetadata> send(ProducerRecord<K, V> record) {
    return send(record, null);
  }

  /**
   * As with Kafka's producer, what has to do with the brokers is told by the result, and not
   * thrown.
   */
  @Override
  public Future<RecordMetadata> send(ProducerRecord<K, V> given, @Nullable Callback callback) {
    ProducerRecord<K, V> record = Plugins.through(interceptors, given, ProducerInterceptor::onSend);
    Receipt receipt = new Receipt(record, audience, callback);
    try {
      asKafka(() -> enqueue(record, receipt));
    } catch (ApiException e) {
      receipt.fail(e);
    } catch (RuntimeException e) {
      receipt.reject(e);
      throw e;
    }
    return receipt;
  }

  private void enqueue(ProducerRecord<K, V> record, Receipt receipt) {
    requireOpen();
    producer.topicWith(record.topic(), Objects.requireNonNullElse(record.partition(), 0));
    byte[] key = serialize(keys, record, record.key());
    byte[] value = serialize(values, record, record.value());
    receipt.serialized(key, value);

    transactions.requireHealthy();
    producer.send(
        new io.barnabas.client.produce.ProducerRecord<>(
            record.topic(),
            partition(record, key, value),
            record.timestamp(),
            key,
            value,
            Conversions.ours(record.headers())),
        receipt);
  }

  private static <T> byte @Nullable [] serialize(
      Serializer<T> serializer, ProducerRecord<?, ?> record, T content) {
    try {
      return serializer.serialize(record.topic(), record.headers(), content);
    } catch (ClassCastException e) {
      throw new SerializationException(
          serializer.getClass().getName() + " can't serialize this type", e);
    }
  }

  private @Nullable Integer partition(
      ProducerRecord<K, V> record, byte @Nullable [] key, byte @Nullable [] value) {
    if (record.partition() != null || partitioners.isEmpty()) {
      return record.partition();
    }
    int chosen =
        partitioners
            .getFirst()
            .partition(
                record.topic(),
                record.key(),
                key,
                record.value(),
                value,
                clusterWith(record.topic()));
    if (chosen < 0) {
      throw new IllegalArgumentException("the partitioner chose partition " + chosen);
    }
    return chosen;
  }

  private Cluster clusterWith(String name) {
    TopicView topic = producer.topicWith(name, 0);
    Described known = described.get(name);
    if (known == null || !known.ours().equals(topic)) {
      known = new Described(topic, Conversions.kafkas(cluster.view(), List.of(topic)));
      described.put(name, known);
    }
    return known.kafkas();
  }

  @Override
  public void flush() {
    if (!isClosed) {
      asKafka(producer::flush);
    }
  }

  @Override
  public List<PartitionInfo> partitionsFor(String topic) {
    return asKafka(() -> clusterWith(topic).partitionsForTopic(topic));
  }

  @Override
  public Map<MetricName, ? extends Metric> metrics() {
    return metrics.all();
  }

  @Override
  public void registerMetricForSubscription(KafkaMetric metric) {}

  @Override
  public void unregisterMetricFromSubscription(KafkaMetric metric) {}

  @Override
  public Uuid clientInstanceId(Duration timeout) {
    throw new IllegalStateException("the client sends no metrics to brokers");
  }

  @Override
  public void close() {
    close(Duration.ofMillis(Long.MAX_VALUE)); // delivery.timeout.ms ends it sooner
  }

  @Override
  public void close(Duration timeout) {
    Conversions.checked(timeout);
    isClosed = true;
    producer.close(timeout);
    cluster.close();
    plugins.close();
  }
}
