package io.barnabas.adapter.kafka;

import static io.barnabas.adapter.kafka.Conversions.asKafka;
import static io.barnabas.client.Deserializer.bytes;

import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.RebalanceListener;
import io.barnabas.client.consume.StartPosition;
import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.group.Committer;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.network.ClientLoop;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * Our consumer as one of Kafka's. It has no metrics. Only {@code poll} and {@code close} heed a
 * time-out; other calls wait for {@code default.api.timeout.ms}. For one thread, but for {@link
 * #wakeup}.
 *
 * <pre>{@code
 * Consumer<String, String> consumer = new AdaptedConsumer<>(configs);
 * }</pre>
 */
public final class AdaptedConsumer<K, V> implements Consumer<K, V> {
  private final Barnabas barnabas;
  private final io.barnabas.client.consume.Consumer<byte[], byte[]> consumer;
  private final String group;
  private final boolean readCommitted;
  private final Plugins plugins;
  private final Decoding<K, V> decoding;
  private final List<ConsumerInterceptor<K, V>> interceptors;

  /** Kafka's callbacks and interceptors count on being called by the thread that polls. */
  private final Queue<Runnable> callbacks = new ConcurrentLinkedQueue<>();

  private CompletableFuture<?> lastCommit = CompletableFuture.completedFuture(null);
  private Set<String> subscription = Set.of();

  /** With deserializers that the settings name. */
  public AdaptedConsumer(Map<String, ?> configs) {
    this(configs, null, null);
  }

  /** With these deserializers; null stands for the one that the settings name. */
  public AdaptedConsumer(
      Map<String, ?> configs, @Nullable Deserializer<K> keys, @Nullable Deserializer<V> values) {
    ClientProperties settings = Conversions.settings(configs);
    this.plugins = new Plugins(configs);
    this.decoding =
        new Decoding<>(
            plugins.one(keys, "key.deserializer", Deserializer.class),
            plugins.one(values, "value.deserializer", Deserializer.class));
    this.interceptors = plugins.all(Plugins.INTERCEPTORS, ConsumerInterceptor.class);
    this.group = settings.text("group.id", "");
    this.readCommitted = settings.text("isolation.level", "").equals("read_committed");
    this.barnabas = asKafka(() -> Barnabas.connect(settings));
    try {
      this.consumer = barnabas.consumer(group, bytes(), bytes()).intercepted(new CommitNews());
    } catch (ClientException e) {
      barnabas.close();
      throw Conversions.exception(e);
    }
  }

  /** Tells Kafka's interceptors of all commits, the automatic ones too. */
  private final class CommitNews
      implements io.barnabas.client.consume.ConsumerInterceptor<byte[], byte[]> {
    @Override
    public List<ConsumerRecord<byte[], byte[]>> onConsume(
        List<ConsumerRecord<byte[], byte[]>> records) {
      return records;
    }

    @Override
    public void onCommit(Map<io.barnabas.client.TopicPartition, CommittedOffset> offsets) {
      callbacks.add(
          () -> Plugins.tell(interceptors, one -> one.onCommit(Conversions.kafkas(offsets))));
    }
  }

  private void callBack() {
    for (Runnable next = callbacks.poll(); next != null; next = callbacks.poll()) {
      next.run();
    }
  }

  @Override
  public Set<TopicPartition> assignment() {
    return Conversions.kafkas(consumer.assignment());
  }

  @Override
  public Set<String> subscription() {
    return subscription;
  }

  /** Kafka's listener behind ours. */
  private record Listener(@Nullable ConsumerRebalanceListener kafkas) implements RebalanceListener {
    @Override
    public void onPartitionsAssigned(Set<io.barnabas.client.TopicPartition> partitions) {
      if (kafkas != null) {
        kafkas.onPartitionsAssigned(Conversions.kafkas(partitions));
      }
    }

    @Override
    public void onPartitionsRevoked(Set<io.barnabas.client.TopicPartition> partitions) {
      if (kafkas != null) {
        kafkas.onPartitionsRevoked(Conversions.kafkas(partitions));
      }
    }

    @Override
    public void onPartitionsLost(Set<io.barnabas.client.TopicPartition> partitions) {
      if (kafkas != null) {
        kafkas.onPartitionsLost(Conversions.kafkas(partitions));
      }
    }
  }

  @Override
  public void subscribe(Collection<String> topics) {
    subscribe(topics, null);
  }

  @Override
  public void subscribe(Collection<String> topics, @Nullable ConsumerRebalanceListener listener) {
    if (topics.isEmpty()) {
      unsubscribe();
    } else {
      subscription = Set.copyOf(topics);
      asKafka(() -> consumer.subscribe(topics, new Listener(listener)));
    }
  }

  @Override
  public void subscribe(Pattern pattern) {
    subscribe(pattern, null);
  }

  @Override
  public void subscribe(Pattern pattern, @Nullable ConsumerRebalanceListener listener) {
    asKafka(() -> consumer.subscribe(pattern, new Listener(listener)));
  }

  @Override
  public void subscribe(SubscriptionPattern pattern) {
    subscribe(pattern, null);
  }

  @Override
  public void subscribe(SubscriptionPattern pattern, @Nullable ConsumerRebalanceListener listener) {
    subscribe(Pattern.compile(pattern.pattern()), listener);
  }

  @Override
  public void assign(Collection<TopicPartition> partitions) {
    asKafka(() -> consumer.assign(Conversions.ours(partitions)));
  }

  @Override
  public void unsubscribe() {
    subscription = Set.of();
    asKafka(consumer::unsubscribe);
  }

  @Override
  public ConsumerRecords<K, V> poll(Duration timeout) {
    callBack();
    ConsumerRecords<K, V> records = asKafka(() -> decoding.of(consumer.poll(timeout), consumer));
    return records.isEmpty()
        ? records
        : Plugins.through(interceptors, records, ConsumerInterceptor::onConsume);
  }

  @Override
  public void commitSync() {
    asKafka(() -> consumer.commit());
    callBack();
  }

  @Override
  public void commitSync(Duration timeout) {
    commitSync();
  }

  @Override
  public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
    asKafka(() -> consumer.commit(Conversions.ours(offsets)));
    callBack();
  }

  @Override
  public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
    commitSync(offsets);
  }

  @Override
  public void commitAsync() {
    commitAsync(null);
  }

  @Override
  public void commitAsync(@Nullable OffsetCommitCallback callback) {
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    consumer
        .assignment()
        .forEach(
            partition ->
                offsets.put(
                    Conversions.kafkas(partition),
                    new OffsetAndMetadata(consumer.position(partition))));
    commitAsync(offsets, callback);
  }

  @Override
  public void commitAsync(
      Map<TopicPartition, OffsetAndMetadata> offsets, @Nullable OffsetCommitCallback callback) {
    callBack();
    lastCommit =
        consumer
            .commitLater(Conversions.ours(offsets))
            .whenComplete(
                (ignored, failure) -> {
                  if (callback != null) {
                    callbacks.add(
                        () ->
                            callback.onComplete(
                                offsets, failure == null ? null : Conversions.exception(failure)));
                  }
                });
  }

  @Override
  public void seek(TopicPartition partition, long offset) {
    asKafka(() -> consumer.seek(Conversions.ours(partition), offset));
  }

  @Override
  public void seek(TopicPartition partition, OffsetAndMetadata offset) {
    seek(partition, offset.offset());
  }

  private Collection<io.barnabas.client.TopicPartition> orAll(
      Collection<TopicPartition> partitions) {
    return partitions.isEmpty() ? consumer.assignment() : Conversions.ours(partitions);
  }

  @Override
  public void seekToBeginning(Collection<TopicPartition> partitions) {
    asKafka(() -> consumer.seek(orAll(partitions), new StartPosition.Earliest()));
  }

  @Override
  public void seekToEnd(Collection<TopicPartition> partitions) {
    asKafka(() -> consumer.seek(orAll(partitions), new StartPosition.Latest()));
  }

  @Override
  public long position(TopicPartition partition) {
    return asKafka(() -> consumer.position(Conversions.ours(partition)));
  }

  @Override
  public long position(TopicPartition partition, Duration timeout) {
    return position(partition);
  }

  @Override
  public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions) {
    return asKafka(() -> Conversions.kafkas(consumer.committed(Conversions.ours(partitions))));
  }

  @Override
  public Map<TopicPartition, OffsetAndMetadata> committed(
      Set<TopicPartition> partitions, Duration timeout) {
    return committed(partitions);
  }

  @Override
  public List<PartitionInfo> partitionsFor(String topic) {
    return asKafka(
        () -> {
          ClusterView view = barnabas.cluster().describeTopics(List.of(topic), true);
          return view.allTopics().stream()
              .flatMap(one -> Conversions.partitions(view, one).stream())
              .toList();
        });
  }

  @Override
  public List<PartitionInfo> partitionsFor(String topic, Duration timeout) {
    return partitionsFor(topic);
  }

  @Override
  public Map<String, List<PartitionInfo>> listTopics() {
    return asKafka(
        () -> {
          ClusterView view = barnabas.cluster().describeAllTopics();
          Map<String, List<PartitionInfo>> topics = new HashMap<>();
          view.allTopics()
              .forEach(topic -> topics.put(topic.name(), Conversions.partitions(view, topic)));
          return topics;
        });
  }

  @Override
  public Map<String, List<PartitionInfo>> listTopics(Duration timeout) {
    return listTopics();
  }

  @Override
  public Set<TopicPartition> paused() {
    return Conversions.kafkas(consumer.paused());
  }

  @Override
  public void pause(Collection<TopicPartition> partitions) {
    asKafka(() -> consumer.pause(Conversions.ours(partitions)));
  }

  @Override
  public void resume(Collection<TopicPartition> partitions) {
    asKafka(() -> consumer.resume(Conversions.ours(partitions)));
  }

  /** A partition without a record of that time or later has null in the answer. */
  @Override
  public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> times) {
    Map<io.barnabas.client.TopicPartition, OffsetSpec> wanted = new HashMap<>();
    times.forEach(
        (partition, time) -> wanted.put(Conversions.ours(partition), OffsetSpec.ofTime(time)));
    Map<TopicPartition, OffsetAndTimestamp> found = new HashMap<>();
    asKafka(() -> new OffsetLookup(barnabas.cluster()).find(wanted, readCommitted))
        .forEach(
            (partition, one) ->
                found.put(
                    Conversions.kafkas(partition),
                    one.isFound()
                        ? new OffsetAndTimestamp(one.offset(), one.timestampMs())
                        : null));
    return found;
  }

  @Override
  public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
      Map<TopicPartition, Long> times, Duration timeout) {
    return offsetsForTimes(times);
  }

  private Map<TopicPartition, Long> offsets(
      Collection<TopicPartition> partitions, StartPosition place) {
    return asKafka(
        () -> {
          Map<TopicPartition, Long> offsets = new HashMap<>();
          consumer
              .offsets(Conversions.ours(partitions), place)
              .forEach((partition, offset) -> offsets.put(Conversions.kafkas(partition), offset));
          return offsets;
        });
  }

  @Override
  public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
    return offsets(partitions, new StartPosition.Earliest());
  }

  @Override
  public Map<TopicPartition, Long> beginningOffsets(
      Collection<TopicPartition> partitions, Duration timeout) {
    return beginningOffsets(partitions);
  }

  @Override
  public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
    return offsets(partitions, new StartPosition.Latest());
  }

  @Override
  public Map<TopicPartition, Long> endOffsets(
      Collection<TopicPartition> partitions, Duration timeout) {
    return endOffsets(partitions);
  }

  /** Not known without asking. */
  @Override
  public OptionalLong currentLag(TopicPartition partition) {
    return OptionalLong.empty();
  }

  @Override
  @SuppressWarnings("removal") // there is no other constructor yet
  public ConsumerGroupMetadata groupMetadata() {
    Committer committer = consumer.committer();
    return new ConsumerGroupMetadata(
        group,
        committer.generationOrEpoch(),
        committer.memberId(),
        Optional.ofNullable(committer.instanceId()));
  }

  /** The group rebalances when it has a reason to. */
  @Override
  public void enforceRebalance() {}

  @Override
  public void enforceRebalance(String reason) {}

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
  @SuppressWarnings("deprecation")
  public void close() {
    close(Duration.ofSeconds(30));
  }

  @Override
  @SuppressWarnings("deprecation") // as long as the interface has it
  public void close(Duration timeout) {
    long startNs = System.nanoTime();
    try (plugins;
        barnabas) {
      ClientLoop.awaitEnd(lastCommit, timeout.toMillis());
      asKafka(() -> consumer.close(timeout.minusNanos(System.nanoTime() - startNs)));
      callBack();
    }
  }

  @Override
  @SuppressWarnings("deprecation")
  public void close(CloseOptions options) {
    close(options.timeout().orElse(Duration.ofSeconds(30)));
  }

  @Override
  public void wakeup() {
    consumer.wakeUp();
  }
}
