package io.barnabas.backup.remote;

import io.barnabas.backup.Backup;
import io.barnabas.broker.feature.FeatureMetrics;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.segment.Segment;
import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.metrics.MetricType;
import io.barnabas.observability.metrics.MetricWriter;
import io.barnabas.observability.status.BackupStatus;
import io.barnabas.observability.status.RemoteStatus;
import io.barnabas.remotelog.RemoteShard;
import io.barnabas.remotelog.TieredLog;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.remotelog.catalog.ShardStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The metrics and problems of remote storage. Only topics that use remote storage have their own
 * series. Thread-safe.
 */
final class RemoteMetrics implements FeatureMetrics {
  private static final MetricType TOPICS = new MetricType("kafka.server", "BrokerTopicMetrics");
  private static final MetricType OWN = new MetricType("barnabas", "RemoteStorage");
  private static final int MAX_TROUBLES = 10;
  private static final List<RemoteShard.Event> EVENTS = List.of(RemoteShard.Event.values());

  private final OwnedBucket bucket;
  private final Partitions partitions;
  private final Backup backup;
  private final DiskPressure pressure;
  private final Function<Shard, RemoteShard> shards;
  private final PointListing points;
  private final AtomicLongArray total = new AtomicLongArray(EVENTS.size());
  private final Map<String, AtomicLongArray> byTopic = new ConcurrentHashMap<>();

  RemoteMetrics(
      OwnedBucket bucket,
      Partitions partitions,
      Backup backup,
      DiskPressure pressure,
      Function<Shard, RemoteShard> shards) {
    this.shards = shards;
    this.backup = backup;
    this.pressure = pressure;
    this.bucket = bucket;
    this.partitions = partitions;
    points = new PointListing(new ShardStore(bucket.store(), bucket.currentImage().home()));
  }

  /**
   * The metrics of one replica. As in Kafka, the lag covers the rolled segments that await upload.
   */
  private record Sample(
      TopicPartition partition,
      boolean leadsTiered,
      Catalog.Summary remote,
      long lagBytes,
      long lagSegments,
      Optional<String> trouble) {
    static Sample of(TieredLog log) {
      List<Segment> all = log.local().segments().all();
      boolean copies = log.terms().isTiered() && !log.terms().isCopyDisabled();
      long bytes = 0;
      long segments = 0;
      for (int next = all.size() - 1;
          copies && next > 0 && all.get(next).baseOffset() > log.tieredEndOffset();
          next--) {
        bytes += all.get(next - 1).sizeBytes();
        segments++;
      }
      return new Sample(
          log.local().topicPartition(),
          log.isLeader() && log.isTiered(),
          log.summary(),
          bytes,
          segments,
          log.trouble());
    }
  }

  /** Per-topic counts are kept only while the topic is tiered. */
  void track(String topic, boolean isTiered) {
    if (isTiered) {
      byTopic.computeIfAbsent(topic, _ -> new AtomicLongArray(EVENTS.size()));
    } else {
      byTopic.remove(topic);
    }
  }

  void count(String topic, RemoteShard.Event event, long amount) {
    total.addAndGet(EVENTS.indexOf(event), amount);
    AtomicLongArray counts = byTopic.get(topic);
    if (counts != null) {
      counts.addAndGet(EVENTS.indexOf(event), amount);
    }
  }

  long total(RemoteShard.Event event) {
    return total.get(EVENTS.indexOf(event));
  }

  private CompletionStage<List<Sample>> sample(Shard asker) {
    return partitions
        .askAll(
            asker,
            owner ->
                CompletableFuture.completedStage(
                    shards.apply(owner.shard()).logs().stream().map(Sample::of).toList()))
        .thenApply(byShard -> byShard.stream().flatMap(List::stream).toList());
  }

  /**
   * Collects the current problems, and the remote sizes of the wanted partitions that this broker
   * leads.
   */
  CompletionStage<RemoteStatus> status(Shard asker, Predicate<TopicPartition> wanted) {
    return sample(asker)
        .thenApply(
            samples -> {
              Map<String, Long> sizes = new TreeMap<>();
              TreeMap<String, String> troubles = new TreeMap<>();
              for (Sample it : samples) {
                if (it.leadsTiered() && wanted.test(it.partition())) {
                  sizes.put(it.partition().toString(), it.remote().sizeBytes());
                }
                it.trouble()
                    .ifPresent(
                        cause ->
                            troubles.put(it.partition().topic(), it.partition() + ": " + cause));
                if (troubles.size() > MAX_TROUBLES) {
                  troubles.pollLastEntry();
                }
              }
              backup.trouble().ifPresent(cause -> troubles.put("", cause));
              if (bucket.trouble().isPresent()) {
                troubles.clear(); // the bucket's problem causes all the others
                bucket.trouble().ifPresent(cause -> troubles.put("", cause));
              }
              pressure
                  .alerts()
                  .limit(MAX_TROUBLES)
                  .forEach(it -> troubles.putIfAbsent(it.getKey(), it.getValue()));
              return new RemoteStatus(troubles, sizes);
            });
  }

  /** Lists the bucket to find the latest restore points up to the given time. */
  CompletionStage<BackupStatus> points(Shard asker, long untilMs) {
    return points.page(asker, untilMs, bucket.trouble().or(backup::trouble).stream().toList());
  }

  @Override
  public MetricSource read() {
    List<Sample> samples = sample(bucket.currentImage().home()).toCompletableFuture().join();
    return out -> write(out, samples);
  }

  @Override
  public Map<String, String> remoteTroubles() {
    return status(bucket.currentImage().home(), _ -> false).toCompletableFuture().join().troubles();
  }

  private void write(MetricWriter out, List<Sample> samples) {
    for (RemoteShard.Event event : EVENTS) {
      String name = nameOf(event) + "PerSec";
      String unit = name.contains("Bytes") ? "bytes" : "requests";
      int index = EVENTS.indexOf(event);
      out.meter(TOPICS, name, total.get(index), unit);
      byTopic.forEach(
          (topic, counts) ->
              out.meter(TOPICS, name, counts.get(index), unit, List.of("topic", topic)));
    }
    gauge(out, "RemoteCopyLagBytes", samples, Sample::lagBytes);
    gauge(out, "RemoteCopyLagSegments", samples, Sample::lagSegments);
    gauge(out, "RemoteLogSizeBytes", samples, it -> it.remote().sizeBytes());
    gauge(out, "RemoteLogMetadataCount", samples, it -> it.remote().segments());
    backup.writeMetrics(out, OWN);
    out.gauge(OWN, "BucketUnusable", bucket.trouble().isPresent() ? 1 : 0);
    out.gauge(
        OWN,
        "FailingReplicaCount",
        samples.stream().filter(it -> it.trouble().isPresent()).count());
  }

  private static void gauge(
      MetricWriter out, String name, List<Sample> samples, ToLongFunction<Sample> value) {
    Map<String, Long> sums = new TreeMap<>();
    samples.stream()
        .filter(Sample::leadsTiered)
        .forEach(it -> sums.merge(it.partition().topic(), value.applyAsLong(it), Long::sum));
    out.gauge(TOPICS, name, sums.values().stream().mapToLong(Long::longValue).sum());
    sums.forEach((topic, sum) -> out.gauge(TOPICS, name, sum, "topic", topic));
  }

  private static String nameOf(RemoteShard.Event event) {
    return switch (event) {
      case COPY_REQUESTS -> "RemoteCopyRequests";
      case COPY_BYTES -> "RemoteCopyBytes";
      case COPY_ERRORS -> "RemoteCopyErrors";
      case FETCH_REQUESTS -> "RemoteFetchRequests";
      case FETCH_BYTES -> "RemoteFetchBytes";
      case FETCH_ERRORS -> "RemoteFetchErrors";
      case DELETE_REQUESTS -> "RemoteDeleteRequests";
      case DELETE_ERRORS -> "RemoteDeleteErrors";
      case BUILD_AUX_STATE_REQUESTS -> "BuildRemoteLogAuxStateRequests";
      case BUILD_AUX_STATE_ERRORS -> "BuildRemoteLogAuxStateErrors";
    };
  }
}
