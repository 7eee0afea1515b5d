package io.barnabas.adapter.kafka;

import static io.barnabas.adapter.kafka.Conversions.asKafka;

import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientException;
import io.barnabas.client.metadata.TopicView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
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
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Our producer as one of Kafka's. It has no metrics. Any thread.
 *
 * <pre>{@code
 * Producer<String, String> producer = new AdaptedProducer<>(configs);
 * }</pre>
 */
public final class AdaptedProducer<K, V> implements Producer<K, V> {
  private final Barnabas barnabas;
  private final io.barnabas.client.produce.Producer<byte[], byte[]> producer;
  private final Plugins plugins;
  private final Serializer<K> keys;
  private final Serializer<V> values;
  private final List<ProducerInterceptor<K, V>> interceptors;
  private final List<Partitioner> partitioners;
  private final Map<String, Described> described = new ConcurrentHashMap<>();

  /** A topic in our classes and in Kafka's. */
  private record Described(TopicView ours, Cluster kafkas) {}

  /** With serializers that the settings name. */
  public AdaptedProducer(Map<String, ?> configs) {
    this(configs, null, null);
  }

  /** With these serializers; null stands for the one that the settings name. */
  public AdaptedProducer(
      Map<String, ?> configs, @Nullable Serializer<K> keys, @Nullable Serializer<V> values) {
    this.plugins = new Plugins(configs);
    this.keys = plugins.one(keys, "key.serializer", Serializer.class);
    this.values = plugins.one(values, "value.serializer", Serializer.class);
    this.interceptors = plugins.all(Plugins.INTERCEPTORS, ProducerInterceptor.class);
    this.partitioners = plugins.all(Plugins.PARTITIONER, Partitioner.class);
    this.barnabas = asKafka(() -> Barnabas.connect(Conversions.settings(configs)));
    try {
      this.producer = barnabas.producer(bytes -> bytes, bytes -> bytes);
    } catch (ClientException e) {
      barnabas.close();
      throw Conversions.exception(e);
    }
  }

  /** Ends what another producer of the same id has left open. */
  @Override
  public void initTransactions() {
    asKafka(
        () -> {
          producer.beginTransaction();
          producer.abortTransaction();
        });
  }

  @Override
  public void beginTransaction() {
    asKafka(producer::beginTransaction);
  }

  @Override
  public void sendOffsetsToTransaction(
      Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
    asKafka(
        () ->
            producer.addOffsets(
                group.groupId(),
                new io.barnabas.client.group.Committer(
                    group.memberId(), group.generationId(), group.groupInstanceId().orElse(null)),
                Conversions.ours(offsets)));
  }

  @Override
  public void commitTransaction() {
    asKafka(producer::commitTransaction);
  }

  @Override
  public void abortTransaction() {
    asKafka(producer::abortTransaction);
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
    byte[] key = keys.serialize(record.topic(), record.headers(), record.key());
    byte[] value = values.serialize(record.topic(), record.headers(), record.value());
    Receipt receipt = new Receipt(record, key, value, interceptors, callback);
    try {
      producer.send(
          new io.barnabas.client.produce.ProducerRecord<>(
              record.topic(),
              partition(record, key, value),
              record.timestamp(),
              key,
              value,
              Conversions.ours(record.headers())),
          receipt);
    } catch (ClientException e) {
      if (!(Conversions.exception(e) instanceof ApiException)) {
        throw Conversions.exception(e);
      }
      receipt.onCompletion(null, e);
    }
    return receipt.result();
  }

  private @Nullable Integer partition(
      ProducerRecord<K, V> record, byte @Nullable [] key, byte @Nullable [] value) {
    if (record.partition() != null || partitioners.isEmpty()) {
      return record.partition();
    }
    return partitioners
        .getFirst()
        .partition(
            record.topic(), record.key(), key, record.value(), value, clusterWith(record.topic()));
  }

  private Cluster clusterWith(String name) {
    TopicView topic = producer.topic(name);
    Described known = described.get(name);
    if (known == null || !known.ours().equals(topic)) {
      known = new Described(topic, Conversions.kafkas(barnabas.cluster().view(), topic));
      described.put(name, known);
    }
    return known.kafkas();
  }

  @Override
  public void flush() {
    asKafka(producer::flush);
  }

  @Override
  public List<PartitionInfo> partitionsFor(String topic) {
    return asKafka(() -> clusterWith(topic).partitionsForTopic(topic));
  }

  @Override
  public Map<MetricName, ? extends Metric> metrics() {
    return Map.of();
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
    producer.close(timeout);
    barnabas.close();
    plugins.close();
  }
}
