package io.barnabas.adapter.kafka;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.StartPosition;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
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
import org.apache.kafka.common.errors.InvalidGroupIdException;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Our consumer as one of Kafka's. For one thread at a time, but for {@link #wakeup} and {@link
 * #metrics}.
 *
 * <pre>{@code
 * Consumer<String, String> consumer = new AdaptedConsumer<>(configs);
 * }</pre>
 */
public final class AdaptedConsumer<K, V> implements Consumer<K, V> {
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

  private final io.barnabas.client.consume.Consumer<byte[], byte[]> consumer;
  private final String group;
  private final boolean autoCommits;
  private final Duration apiTimeout;
  private final Plugins plugins;
  private final Decoding<K, V> decoding;
  private final List<ConsumerInterceptor<K, V>> interceptors;
  private final ClientMetrics metrics;
  private final ConsumerMeters meters;
  private final ConsumerAccess access;
  private final Subscriptions subscriptions;
  private final OffsetCommits commits;
  private final Lookups lookups;

  /** With deserializers that the settings name. */
  public AdaptedConsumer(Map<String, ?> configs) {
    this(configs, null, null);
  }

  /** With deserializers that the settings name. */
  public AdaptedConsumer(Properties properties) {
    this(Settings.of(properties), null, null);
  }

  /** With these deserializers; null stands for the one that the settings name. */
  public AdaptedConsumer(
      Properties properties, @Nullable Deserializer<K> keys, @Nullable Deserializer<V> values) {
    this(Settings.of(properties), keys, values);
  }

  /** With these deserializers; null stands for the one that the settings name. */
  public AdaptedConsumer(
      Map<String, ?> configs, @Nullable Deserializer<K> keys, @Nullable Deserializer<V> values) {
    Map<String, Object> all = Settings.completed(configs, "consumer");
    ClientProperties settings = Settings.forLibrary(all);
    group = settings.text("group.id", "");
    plugins = new Plugins(all);
    try {
      decoding =
          new Decoding<>(
              plugins.one(keys, "key.deserializer", Deserializer.class),
              plugins.one(values, "value.deserializer", Deserializer.class));
      interceptors = plugins.all(Plugins.INTERCEPTORS, ConsumerInterceptor.class);
      metrics = plugins.own(new ClientMetrics(all, "consumer"));
      autoCommits = settings.flag("enable.auto.commit", true) && !group.isEmpty();
      Cluster cluster = plugins.own(new Cluster(ClientConfig.forApplication(settings)));
      apiTimeout = Duration.ofMillis(cluster.config().patienceMs());
      consumer =
          io.barnabas.client.consume.Consumer.openLikeKafka(
              cluster, settings, AdaptedAssignor.configured(all, group, plugins));
      lookups = new Lookups(cluster, consumer, settings);
    } catch (RuntimeException e) {
      plugins.close();
      throw KafkaExceptions.ofConstructor(e);
    }
    meters = new ConsumerMeters(metrics);
    access = new ConsumerAccess(consumer);
    subscriptions = new Subscriptions(consumer, meters);
    commits = new OffsetCommits(consumer, interceptors, meters);
    consumer.intercepted(commits);
  }

  /** Runs a task when this consumer has been closed. */
  public void onClose(Runnable task) {
    plugins.<AutoCloseable>own(task::run);
  }

  private ConsumerAccess inGroup() {
    if (group.isEmpty()) {
      throw new InvalidGroupIdException("subscriptions and committed offsets need a group.id");
    }
    return access;
  }

  @Override
  public Set<TopicPartition> assignment() {
    return access.get(() -> Conversions.kafkas(consumer.assignment()));
  }

  @Override
  public Set<String> subscription() {
    return access.get(subscriptions::topics);
  }

  @Override
  public void subscribe(Collection<String> topics) {
    subscribe(topics, null);
  }

  @Override
  public void subscribe(Collection<String> topics, @Nullable ConsumerRebalanceListener listener) {
    inGroup().run(() -> subscriptions.subscribe(topics, listener));
  }

  @Override
  public void subscribe(Pattern pattern) {
    subscribe(pattern, null);
  }

  @Override
  public void subscribe(Pattern pattern, @Nullable ConsumerRebalanceListener listener) {
    inGroup().run(() -> subscriptions.subscribe(pattern, listener));
  }

  @Override
  public void subscribe(SubscriptionPattern pattern) {
    subscribe(pattern, null);
  }

  @Override
  public void subscribe(SubscriptionPattern pattern, @Nullable ConsumerRebalanceListener listener) {
    String regex = pattern == null ? null : pattern.pattern();
    inGroup().run(() -> subscriptions.subscribeRe2(regex, listener));
  }

  @Override
  public void assign(Collection<TopicPartition> partitions) {
    access.run(() -> subscriptions.assign(partitions, autoCommits ? this::commitAsync : () -> {}));
  }

  @Override
  public void unsubscribe() {
    access.run(subscriptions::clear);
  }

  @Override
  public ConsumerRecords<K, V> poll(Duration timeout) {
    return access.get(
        () -> {
          Conversions.checked(timeout);
          subscriptions.beforePoll();
          commits.callBack();
          List<ConsumerRecord<byte[], byte[]>> polled = pollThroughOutage(timeout);
          ConsumerRecords<K, V> records = decoding.of(polled, consumer);
          meters.polled(polled.subList(0, records.count()), consumer);
          if (records.isEmpty()) {
            commits.callBack();
            return records;
          }
          return Plugins.through(interceptors, records, ConsumerInterceptor::onConsume);
        });
  }

  /** Of kafka-clients 3. */
  public ConsumerRecords<K, V> poll(long timeoutMs) {
    return poll(Duration.ofMillis(timeoutMs));
  }

  private List<ConsumerRecord<byte[], byte[]>> pollThroughOutage(Duration timeout) {
    try {
      return consumer.poll(timeout);
    } catch (ClientException e) {
      if (!e.isRetriable()) {
        throw e;
      }
      LoggerFactory.getLogger(AdaptedConsumer.class).warn("Still trying: {}", e.getMessage());
      return List.of();
    }
  }

  @Override
  public void commitSync() {
    commitSync(apiTimeout);
  }

  @Override
  public void commitSync(Duration timeout) {
    commitSync(access.get(commits::positions), timeout);
  }

  @Override
  public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
    commitSync(offsets, apiTimeout);
  }

  @Override
  public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
    inGroup().run(() -> commits.sync(offsets, timeout));
  }

  @Override
  public void commitAsync() {
    commitAsync(null);
  }

  @Override
  public void commitAsync(@Nullable OffsetCommitCallback callback) {
    commitAsync(access.get(commits::positions), callback);
  }

  @Override
  public void commitAsync(
      Map<TopicPartition, OffsetAndMetadata> offsets, @Nullable OffsetCommitCallback callback) {
    inGroup().run(() -> commits.async(offsets, callback));
  }

  @Override
  public void seek(TopicPartition partition, long offset) {
    if (offset < 0) {
      throw new IllegalArgumentException("the offset is negative: " + offset);
    }
    seekAll(Set.of(partition), new StartPosition.AtOffset(offset));
  }

  @Override
  public void seek(TopicPartition partition, OffsetAndMetadata offset) {
    seek(partition, offset.offset());
  }

  @Override
  public void seekToBeginning(Collection<TopicPartition> partitions) {
    seekAll(partitions, new StartPosition.Earliest());
  }

  @Override
  public void seekToEnd(Collection<TopicPartition> partitions) {
    seekAll(partitions, new StartPosition.Latest());
  }

  private void seekAll(@Nullable Collection<TopicPartition> partitions, StartPosition place) {
    if (partitions == null) {
      throw new IllegalArgumentException("the partitions are null");
    }
    var sought = Conversions.ours(partitions.isEmpty() ? assignment() : partitions);
    access.run(() -> consumer.seekLater(sought, place));
  }

  @Override
  public long position(TopicPartition partition) {
    return position(partition, apiTimeout);
  }

  @Override
  public long position(TopicPartition partition, Duration timeout) {
    return access.get(timeout, () -> consumer.position(Conversions.ours(partition)));
  }

  @Override
  public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions) {
    return committed(partitions, apiTimeout);
  }

  @Override
  public Map<TopicPartition, OffsetAndMetadata> committed(
      Set<TopicPartition> partitions, Duration timeout) {
    return inGroup()
        .get(timeout, () -> Conversions.kafkas(consumer.committed(Conversions.ours(partitions))));
  }

  /** Of kafka-clients 3. */
  public @Nullable OffsetAndMetadata committed(TopicPartition partition) {
    return committed(partition, apiTimeout);
  }

  /** Of kafka-clients 3. */
  public @Nullable OffsetAndMetadata committed(TopicPartition partition, Duration timeout) {
    return committed(Set.of(partition), timeout).get(partition);
  }

  @Override
  public List<PartitionInfo> partitionsFor(String topic) {
    return partitionsFor(topic, apiTimeout);
  }

  @Override
  public List<PartitionInfo> partitionsFor(String topic, Duration timeout) {
    return access.get(timeout, () -> lookups.partitionsFor(topic));
  }

  @Override
  public Map<String, List<PartitionInfo>> listTopics() {
    return listTopics(apiTimeout);
  }

  @Override
  public Map<String, List<PartitionInfo>> listTopics(Duration timeout) {
    return access.get(timeout, lookups::listTopics);
  }

  @Override
  public Set<TopicPartition> paused() {
    return access.get(() -> Conversions.kafkas(consumer.paused()));
  }

  @Override
  public void pause(Collection<TopicPartition> partitions) {
    access.run(() -> consumer.pause(Conversions.ours(partitions)));
  }

  @Override
  public void resume(Collection<TopicPartition> partitions) {
    access.run(() -> consumer.resume(Conversions.ours(partitions)));
  }

  /** A partition without a record of that time or later has null in the answer. */
  @Override
  public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> times) {
    return offsetsForTimes(times, apiTimeout);
  }

  @Override
  public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
      Map<TopicPartition, Long> times, Duration timeout) {
    return access.get(timeout, () -> lookups.offsetsForTimes(times));
  }

  @Override
  public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
    return beginningOffsets(partitions, apiTimeout);
  }

  @Override
  public Map<TopicPartition, Long> beginningOffsets(
      Collection<TopicPartition> partitions, Duration timeout) {
    return access.get(timeout, () -> lookups.offsets(partitions, new StartPosition.Earliest()));
  }

  @Override
  public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
    return endOffsets(partitions, apiTimeout);
  }

  @Override
  public Map<TopicPartition, Long> endOffsets(
      Collection<TopicPartition> partitions, Duration timeout) {
    return access.get(timeout, () -> lookups.offsets(partitions, new StartPosition.Latest()));
  }

  @Override
  public OptionalLong currentLag(TopicPartition partition) {
    return access.get(() -> consumer.lag(Conversions.ours(partition)));
  }

  @Override
  public ConsumerGroupMetadata groupMetadata() {
    return inGroup().get(() -> Conversions.kafkas(group, consumer.committer()));
  }

  @Override
  public void enforceRebalance() {
    access.run(consumer::rebalance);
  }

  @Override
  public void enforceRebalance(String reason) {
    enforceRebalance();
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
    closeWithin(CLOSE_TIMEOUT, consumer::close);
  }

  @Override
  @SuppressWarnings("deprecation") // as long as the interface has it
  public void close(Duration timeout) {
    closeWithin(timeout, consumer::close);
  }

  @Override
  public void close(CloseOptions options) {
    var operation = options.groupMembershipOperation();
    boolean remains = operation == CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP;
    closeWithin(
        options.timeout().orElse(CLOSE_TIMEOUT),
        operation == CloseOptions.GroupMembershipOperation.DEFAULT
            ? consumer::close
            : left -> consumer.close(left, remains));
  }

  private void closeWithin(Duration timeout, java.util.function.Consumer<Duration> leave) {
    Conversions.checked(timeout);
    long startNs = System.nanoTime();
    access.close(
        () -> {
          try (plugins) {
            commits.awaitPending(timeout);
            leave.accept(timeout.minusNanos(System.nanoTime() - startNs));
            commits.callBack();
          }
        });
  }

  @Override
  public void wakeup() {
    consumer.wakeUp();
  }
}
