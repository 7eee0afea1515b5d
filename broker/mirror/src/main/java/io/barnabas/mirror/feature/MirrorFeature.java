package io.barnabas.mirror.feature;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.feature.BrokerServices;
import io.barnabas.broker.feature.FeatureMetrics;
import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.broker.handler.mirror.MirrorRequests;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.broker.request.RequestHook;
import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.mirror.Failbacks;
import io.barnabas.mirror.HostedMirrors;
import io.barnabas.mirror.LinkCoordinators;
import io.barnabas.mirror.MirrorContext;
import io.barnabas.mirror.Verifications;
import io.barnabas.mirror.early.AutoCreation;
import io.barnabas.mirror.early.ConsumerReads;
import io.barnabas.mirror.early.EarlyCommits;
import io.barnabas.mirror.early.LinkedTopics;
import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.status.MirrorLinkMetrics;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.mirror.LinkReport;
import io.barnabas.protocol.mirror.MirrorProgress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Copies partitions from other clusters, and coordinates the links to them. */
public final class MirrorFeature implements NodeFeature, FeatureMetrics {
  private final BrokerConfig config;
  private final NodeServices node;
  private final HostedMirrors hosted;
  private final OtherBrokers leaders;

  /** Null until the group coordinators exist. */
  private volatile @Nullable LinkCoordinators links;

  /** Links are metadata, so every node has the feature whatever its settings are. */
  public static final class Factory implements NodeFeature.Factory {
    @Override
    public Optional<NodeFeature> create(BrokerConfig config, NodeServices node) {
      return Optional.of(new MirrorFeature(config, node));
    }
  }

  private MirrorFeature(BrokerConfig config, NodeServices node) {
    this.config = config;
    this.node = node;
    this.hosted = new HostedMirrors(node);
    this.leaders =
        new OtherBrokers(
            config, node.partitions().shards(), node.network().toBrokers(), node.image());
  }

  @Override
  public void onLoad(ClusterImage image) {
    hosted.onImage(image);
  }

  @Override
  public List<RequestHook<?>> attach(BrokerServices broker) {
    var context = new MirrorContext(config, node, hosted, broker.groups(), broker.shares());
    links = new LinkCoordinators(context);
    var topics = new LinkedTopics(node.image());
    var reads = new ConsumerReads(topics, node.partitions().shards());
    node.controllerClient()
        .reviewAutoCreation(
            new AutoCreation(node.home(), topics, it -> hosted.connect(node.home(), it)));
    var requests =
        new MirrorRequests(
            hosted::progress,
            this::reports,
            new Failbacks(context),
            new Verifications(context, reads));
    return List.of(
        new RequestHook<>(ApiKey.FETCH, reads::onFetch),
        new RequestHook<>(
            ApiKey.OFFSET_COMMIT,
            new EarlyCommits(topics, reads, broker.groups(), leaders)::onCommit),
        new RequestHook<DescribeConfigsRequest>(
            ApiKey.DESCRIBE_CONFIGS,
            (call, next) -> {
              if (!requests.describe(call, node.image().get())) {
                next.handle(call);
              }
            }),
        new RequestHook<IncrementalAlterConfigsRequest>(
            ApiKey.INCREMENTAL_ALTER_CONFIGS,
            (call, next) -> {
              if (!requests.cut(call)) {
                next.handle(call);
              }
            }));
  }

  @Override
  public List<FeatureRange> supportedFeatures() {
    return List.of(MirrorLink.FEATURE);
  }

  @Override
  public void start() {
    Optional.ofNullable(links).ifPresent(LinkCoordinators::start);
  }

  @Override
  public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
    hosted.onImage(after);
    leaders.onImage(before, after);
  }

  @Override
  public void stop() {
    Optional.ofNullable(links).ifPresent(LinkCoordinators::close);
    leaders.close();
  }

  @Override
  public FeatureMetrics metrics() {
    return this;
  }

  @Override
  public MetricSource read() {
    return new MirrorMetrics(mirrors());
  }

  @Override
  public List<MirrorLinkMetrics> mirrors() {
    List<MirrorLink> all =
        config.cluster().isBroker() ? MirrorLink.all(node.image().get()) : List.of();
    return all.stream()
        .map(it -> MirrorMetrics.figures(it.name(), progressOf(it.name()), reports()))
        .toList();
  }

  private List<LinkReport> reports() {
    return Optional.ofNullable(links).map(LinkCoordinators::reports).orElse(List.of());
  }

  /**
   * Starts on the home shard, because {@link HostedMirrors#progress} reads the calling shard's
   * state inline.
   */
  private List<MirrorProgress> progressOf(String link) {
    return CompletableFuture.supplyAsync(() -> hosted.progress(node.home(), link), node.home())
        .thenCompose(it -> it)
        .join();
  }
}
