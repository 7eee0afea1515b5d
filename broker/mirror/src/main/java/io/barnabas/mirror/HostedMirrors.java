package io.barnabas.mirror;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.member.SharedCopyLimit;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport;
import io.barnabas.log.LogIdentity;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.mirrorsource.ShardMirrors;
import io.barnabas.mirrorsource.SourceCluster;
import io.barnabas.mirrorsource.SourceLink;
import io.barnabas.protocol.mirror.MirrorPartition;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.replication.Brokers;
import io.barnabas.replication.MirrorPartitionMetadata;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Passes link and mirror topic metadata to the shards, and collects their partitions' progress. */
public final class HostedMirrors {
  private final NodeServices node;
  private final List<? extends Shard> shards;
  private final List<ShardMirrors> byShard;

  /** Written only on the home shard. */
  private volatile Map<String, Reach> links = Map.of();

  private @Nullable Object followed;

  private record Reach(MirrorLink link, SourceLink source, SharedCopyLimit limit) {}

  public HostedMirrors(NodeServices node) {
    this.node = node;
    this.shards = node.partitions().shards();
    GapWriter gaps = new GapWriter(node);
    this.byShard = shards.stream().map(it -> new ShardMirrors(it, gaps.storeFor(it))).toList();
  }

  private ShardMirrors on(Shard shard) {
    return byShard.get(shard.index());
  }

  /** Must be called on the home shard, before the replicas receive the image. */
  @SuppressWarnings("ReferenceEquality")
  public void onImage(ClusterImage image) {
    if (image.state() == followed || (followed == null && image.state().isEmpty())) {
      return;
    }
    followed = image.state();
    Map<String, Reach> current = new HashMap<>();
    Map<String, SourceLink> sources = new HashMap<>();
    for (MirrorLink link : MirrorLink.all(image)) {
      Reach reach = reach(link);
      reach.limit().set(reach.source().bytesPerSecond());
      current.put(link.name(), reach);
      sources.put(link.name(), reach.source());
    }
    links = current;
    node.partitions()
        .orderAll(
            hosted -> {
              ShardMirrors mirrors = on(hosted.shard());
              mirrors.configure(sources, it -> termsOf(image, current, it));
              node.fetchers().apply(hosted.shard()).use(mirrors);
            });
  }

  /** All connections of a link share its TLS context and login. */
  private Reach reach(MirrorLink link) {
    Reach known = links.get(link.name());
    Transport transport =
        known != null && known.link().connectsAs(link)
            ? known.source().transport()
            : node.network().toSource(link);
    SharedCopyLimit limit = known != null ? known.limit() : new SharedCopyLimit();
    List<InetSocketAddress> bootstrap =
        link.bootstrapServers().stream()
            .map(it -> Brokers.address(it.getHostString(), it.getPort()))
            .toList();
    long rate = link.throttleBytesPerSecond() < 0 ? Long.MAX_VALUE : link.throttleBytesPerSecond();
    return new Reach(
        link,
        new SourceLink(
            link.name(),
            bootstrap,
            transport,
            link.sourceClusterId(),
            link.requestTimeoutMs(),
            limit,
            rate),
        limit);
  }

  private static @Nullable MirrorPartitionMetadata termsOf(
      ClusterImage image, Map<String, Reach> links, LogIdentity log) {
    MirrorTopic topic = MirrorTopic.of(image, log.topicPartition().topic()).orElse(null);
    if (topic == null || !topic.topic().id().equals(log.topicId())) {
      return null;
    }
    Reach reach = links.get(topic.link());
    MirrorPartition partition = topic.partition(log.topicPartition().partition());
    // After a failover, the reset marker also clears state that a follower kept from an earlier
    // leader.
    boolean sharesIds = reach == null || reach.link().sharesProducerIds();
    MirrorPartitionMetadata.Reset reset =
        topic.isFailover()
            ? MirrorPartitionMetadata.Reset.FAILOVER
            : sharesIds
                ? MirrorPartitionMetadata.Reset.PRODUCERS
                : MirrorPartitionMetadata.Reset.NONE;
    return new MirrorPartitionMetadata(
        topic.link(),
        topic.state(),
        topic.sourceTopicId(),
        topic.sinceMs(),
        partition.hasBegun(),
        reset,
        partition.cut().offset(),
        partition.cut().leaderEpoch(),
        topic.gaps(log.topicPartition().partition()));
  }

  /**
   * Collects the progress of the link's unpromoted partitions that this broker leads. Completes on
   * the calling shard.
   */
  public CompletionStage<List<MirrorProgress>> progress(Shard asker, String link) {
    CompletionStage<List<MirrorProgress>> all = CompletableFuture.completedStage(new ArrayList<>());
    for (Shard shard : shards) {
      all =
          all.thenCombine(
              Stages.ask(
                  asker, shard, () -> CompletableFuture.completedStage(on(shard).progress(link))),
              (sum, some) -> {
                sum.addAll(some);
                return sum;
              });
    }
    return all;
  }

  /** The caller must close the result. */
  public SourceCluster connect(Shard shard, MirrorLink link) {
    return new SourceCluster(shard, reach(link).source());
  }
}
