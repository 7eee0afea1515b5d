package io.barnabas.schedule;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.feature.BrokerServices;
import io.barnabas.broker.feature.FeatureMetrics;
import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.request.RequestHook;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.record.BatchRule;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delivers scheduled messages. Nothing else of this module is loaded until the cluster has a
 * schedule topic.
 */
public final class ScheduleFeature implements NodeFeature {
  private final BrokerConfig config;
  private final NodeServices node;

  /**
   * The latest metadata image. It is ahead of the published image while leader and follower changes
   * are being applied.
   */
  private volatile ClusterImage image = ClusterImage.empty("");

  private volatile @Nullable BrokerServices services;
  private volatile @Nullable BrokerSchedules schedules;
  private final Set<String> topics = new HashSet<>();
  private boolean isRunning;

  /** Creates the feature on every broker, because a schedule topic can be created at any time. */
  public static final class Factory implements NodeFeature.Factory {
    @Override
    public Optional<NodeFeature> create(BrokerConfig config, NodeServices node) {
      return config.cluster().isBroker()
          ? Optional.of(new ScheduleFeature(config, node))
          : Optional.empty();
    }
  }

  private ScheduleFeature(BrokerConfig config, NodeServices node) {
    this.config = config;
    this.node = node;
  }

  @Override
  public void onLoad(ClusterImage loaded) {
    follow(loaded, loaded.configs().keySet());
  }

  @Override
  public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
    follow(after, delta.configs().changed());
    BrokerSchedules used = schedules;
    if (used != null) {
      used.tellAll(it -> it.onImage(before, after));
    }
  }

  private void follow(ClusterImage current, Collection<ConfigResource> changed) {
    image = current;
    for (ConfigResource resource : changed) {
      if (resource.type() == ConfigResource.Type.TOPIC && isScheduled(current.configs(resource))) {
        topics.add(resource.name());
      }
    }
    if (!topics.isEmpty()) {
      topics.removeIf(it -> !isScheduled(current.configs(ConfigResource.ofTopic(it))));
      Objects.requireNonNullElseGet(schedules, this::load).context.memory().weigh(failoverFactor());
    }
  }

  private static boolean isScheduled(Map<String, String> configs) {
    return !configs.getOrDefault(ScheduleSettings.TARGET, "").isBlank();
  }

  /**
   * Estimates by what factor this broker's pending records would grow if it became the leader of
   * the schedule partitions that it follows.
   */
  private double failoverFactor() {
    List<PartitionImage> hosted =
        topics.stream()
            .map(image.topics()::find)
            .filter(Objects::nonNull)
            .flatMap(it -> it.partitions().stream())
            .filter(it -> it.replicas().contains(config.nodeId()))
            .toList();
    long led = hosted.stream().filter(it -> it.leader() == config.nodeId()).count();
    return Math.clamp(
        (double) hosted.size() / (double) Math.max(1, led),
        1,
        hosted.stream().mapToInt(it -> it.replicas().size()).max().orElse(1));
  }

  private BrokerSchedules load() {
    Shard home = node.home();
    var loaded =
        new BrokerSchedules(
            new ScheduleContext(
                config,
                () -> image,
                node.partitions().shards(),
                shard -> Objects.requireNonNull(services).toBrokers().apply(shard),
                new TrustedClock(home.clock()),
                home.stateMemory().of(StateMemory.Kind.SCHEDULED_RECORDS),
                new Refusals(home.clock())),
            node.partitions());
    schedules = loaded;
    if (isRunning) {
      loaded.start();
    }
    return loaded;
  }

  @Override
  public List<RequestHook<?>> attach(BrokerServices broker) {
    services = broker;
    return List.of(
        new RequestHook<DescribeProducersRequest>(
            ApiKey.DESCRIBE_PRODUCERS,
            (call, next) -> {
              BrokerSchedules used = schedules;
              if (used == null) {
                next.handle(call);
              } else {
                used.describe(call, next);
              }
            }));
  }

  /** Nodes of 0.7.0 require both features of a broker that may lead a schedule partition. */
  @Override
  public List<FeatureRange> supportedFeatures() {
    return List.of(FeatureRange.scheduling(), FeatureRange.schedulingByKey());
  }

  @Override
  public void start() {
    isRunning = true;
    if (schedules != null) {
      schedules.start();
    }
  }

  @Override
  public @Nullable BatchRule forBatch(
      Call<?> call, TopicPartition partition, Map<String, String> topicConfigs) {
    if (!isScheduled(topicConfigs)) {
      return null;
    }
    return Objects.requireNonNull(schedules)
        .ruleFor(call, Route.of(image, partition, topicConfigs));
  }

  @Override
  public void onTopicDeleted(TopicImage topic) {
    if (schedules != null) {
      schedules.context.refusals().forget(topic.name());
    }
  }

  @Override
  public FeatureMetrics metrics() {
    return Objects.requireNonNullElse(schedules, FeatureMetrics.NONE);
  }

  @Override
  public void stop() {
    isRunning = false;
    if (schedules != null) {
      schedules.tellAll(ShardSchedules::close);
    }
  }
}
