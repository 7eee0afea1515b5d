package io.barnabas.broker.space;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.feature.FeatureMetrics;
import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.broker.metrics.MetricTypes;
import io.barnabas.broker.partition.ReplicaStatus;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.broker.space.FillForecast.Result;
import io.barnabas.broker.space.FillForecast.Sample;
import io.barnabas.broker.space.FillForecast.Topic;
import io.barnabas.broker.storage.DirectoryState;
import io.barnabas.broker.storage.DiskReserve;
import io.barnabas.config.StorageConfig;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.log.LogConfig;
import io.barnabas.log.directory.DiskSpace;
import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.status.DiskOutlook;
import io.barnabas.replication.WholeLog;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Samples each log directory for its {@link FillForecast}. Confined to the home shard. */
public final class DiskOutlooks implements NodeFeature, FeatureMetrics {
  private static final long SAMPLE_MS = TimeUnit.SECONDS.toMillis(FillForecast.FIRST_STEP_SECONDS);

  /** The logs are measured again when the free space has changed by this fraction of the disk. */
  private static final int CHANGE_DIVISOR = 5_000;

  /** Smaller topics than this fraction of the disk are not followed, which bounds the samples. */
  private static final int TOPIC_DIVISOR = 1_000;

  /** How far a log passes a limit, unless the operator has chosen its segments. */
  private static final double SLACK = 0.25;

  private final NodeServices node;
  private final DiskReserve reserve;
  private final long limitBytes;
  private final Tasks tasks;
  private final Map<Path, FillForecast> forecasts = new HashMap<>();
  private final Map<Path, Sample> measured = new HashMap<>();
  private final Map<Path, Result> results = new ConcurrentHashMap<>();

  public DiskOutlooks(StorageConfig config, NodeServices node) {
    this.node = node;
    reserve = new DiskReserve(config.diskReserveBytes());
    limitBytes = config.nodeRetentionBytes();
    tasks = new Tasks(node.home());
  }

  @Override
  public void start() {
    tasks.loop("disk forecast", Backoff.fixed(SAMPLE_MS), this::sample).runIn(SAMPLE_MS);
  }

  @Override
  public void stop() {
    tasks.close();
  }

  @Override
  public FeatureMetrics metrics() {
    return this;
  }

  @Override
  public MetricSource read() {
    return out ->
        node.logDirWatch().states().stream()
            .map(DirectoryState::path)
            .forEach(
                path ->
                    out.gauge(
                        MetricTypes.LOG_DIRECTORY,
                        "SecondsUntilFull",
                        Optional.ofNullable(results.get(path))
                            .map(it -> (double) it.secondsLeft())
                            .orElse(Double.NaN),
                        "logDirectory",
                        path.toString()));
  }

  @Override
  public List<DiskOutlook> diskOutlooks() {
    return node.logDirWatch().states().stream()
        .map(DirectoryState::path)
        .map(
            path -> {
              Result result = results.getOrDefault(path, new Result(-1, List.of()));
              return new DiskOutlook(
                  path.toString(),
                  result.secondsLeft(),
                  result.fillers(),
                  node.partitions().rooms().refusedTopics(path));
            })
        .filter(DiskOutlook::isTroubled)
        .toList();
  }

  private CompletionStage<Long> sample() {
    return Stages.all(List.copyOf(node.logDirWatch().states()), this::sample)
        .thenApply(_ -> SAMPLE_MS);
  }

  private CompletionStage<Void> sample(DirectoryState state) {
    Path path = state.path();
    DiskSpace space = state.room();
    if (space == null) {
      results.remove(path);
      return Stages.done();
    }
    long roomBytes = reserve.allowed(space);
    Sample last = measured.get(path);
    if (last != null
        && Math.abs(last.roomBytes() - roomBytes) <= space.totalBytes() / CHANGE_DIVISOR) {
      add(path, new Sample(seconds(), last.roomBytes(), last.topics()));
      return Stages.done();
    }
    return node.partitions()
        .askAll(node.home(), it -> CompletableFuture.completedStage(topicsOf(it, path)))
        .thenAccept(
            byShard -> {
              Map<String, Topic> topics = new HashMap<>();
              byShard.forEach(
                  part -> part.forEach((name, it) -> topics.merge(name, it, Topic::plus)));
              topics.values().removeIf(it -> it.bytes() < space.totalBytes() / TOPIC_DIVISOR);
              add(path, new Sample(seconds(), roomBytes, Map.copyOf(topics)));
            });
  }

  private long seconds() {
    return TimeUnit.NANOSECONDS.toSeconds(node.home().clock().monotonicNs());
  }

  private void add(Path path, Sample sample) {
    measured.put(path, sample);
    long heldBytes =
        measured.values().stream()
            .flatMap(it -> it.topics().values().stream())
            .mapToLong(Topic::bytes)
            .sum();
    double growthLimit =
        limitBytes < 0 ? Double.POSITIVE_INFINITY : Math.max(0, limitBytes - heldBytes);
    Optional<Result> result =
        forecasts.computeIfAbsent(path, _ -> new FillForecast()).add(sample, growthLimit);
    results.compute(path, (_, _) -> result.orElse(null));
  }

  private static Map<String, Topic> topicsOf(ShardPartitions shard, Path directory) {
    Map<String, Topic> topics = new HashMap<>();
    for (ReplicaStatus replica : shard.replicas()) {
      if (replica.log().identity().directory().equals(directory)) {
        topics.merge(replica.log().topicPartition().topic(), measure(replica.whole()), Topic::plus);
      }
    }
    return topics;
  }

  /** A log that offloads to the bucket gives its disk space up when that runs short. */
  private static Topic measure(WholeLog log) {
    LogConfig config = log.local().config();
    LogConfig.Segments segments = config.segments();
    double bytes =
        log.offloadableOffset() > 0
            ? 0
            : withSlack(log.localLimitBytes(), segments.earlyBytes(), segments.bytes());
    double ms = withSlack(config.retention().ms(), segments.earlyMs(), segments.ms());
    return new Topic(log.local().sizeBytes(), bytes, ms / 1_000);
  }

  private static double withSlack(long limit, long early, long ofSegment) {
    return limit < 0 ? Double.POSITIVE_INFINITY : limit + (early < 0 ? ofSegment : limit * SLACK);
  }
}
