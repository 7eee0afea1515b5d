package io.barnabas.mirrorsource;

import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Shard;
import io.barnabas.log.LogIdentity;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.replication.MirrorLog;
import io.barnabas.replication.MirrorPartitionMetadata;
import io.barnabas.replication.Mirrors;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The mirror partitions led on one shard. Confined to that shard. */
public final class ShardMirrors implements Mirrors {
  private static final int MIN_RESPONSE_BYTES = 64 << 10;

  private final Shard shard;
  private final GapStore gaps;
  private final Map<MirrorLog, PartitionMirror> led = new HashMap<>();
  private final Map<String, LinkFetchers> byLink = new TreeMap<>();
  private Map<String, SourceLink> links = Map.of();
  private Function<LogIdentity, @Nullable MirrorPartitionMetadata> terms = _ -> null;

  public ShardMirrors(Shard shard, GapStore gaps) {
    this.gaps = gaps;
    this.shard = shard;
  }

  /** Must be called with new metadata before the replicas receive it. */
  public void configure(
      Map<String, SourceLink> links,
      Function<LogIdentity, @Nullable MirrorPartitionMetadata> terms) {
    this.links = links;
    this.terms = terms;
    byLink.forEach(
        (name, fetchers) -> Optional.ofNullable(links.get(name)).ifPresent(fetchers::configure));
  }

  @Override
  public @Nullable MirrorPartitionMetadata termsOf(LogIdentity partition) {
    return terms.apply(partition);
  }

  @Override
  public void lead(MirrorLog log, MirrorPartitionMetadata next) {
    PartitionMirror known = led.get(log);
    if (known != null
        && !(known.terms().link().equals(next.link())
            && known.terms().sourceTopicId().equals(next.sourceTopicId()))) {
      end(log);
    }
    SourceLink link = links.get(next.link());
    if (link != null) {
      PartitionMirror partition =
          led.computeIfAbsent(log, _ -> new PartitionMirror(log, next, shard, gaps));
      partition.update(next);
      byLink
          .computeIfAbsent(next.link(), _ -> new LinkFetchers(shard, link, this::responseBytes))
          .put(partition);
    }
  }

  @Override
  public void end(MirrorLog log) {
    PartitionMirror partition = led.remove(log);
    if (partition != null) {
      LinkFetchers fetchers = Objects.requireNonNull(byLink.get(partition.terms().link()));
      fetchers.remove(partition);
      if (fetchers.partitions().isEmpty()) {
        byLink.remove(partition.terms().link());
        fetchers.close();
      }
    }
  }

  /**
   * Sizes responses so that all fetchers together use half the memory allowed for produce requests.
   */
  private int responseBytes() {
    int fetchers = byLink.values().stream().mapToInt(LinkFetchers::fetcherCount).sum();
    return Math.clamp(
        shard.budget().perShard(Share.REQUESTS)
            / 2
            / SourceFetcher.MAX_RESPONSES
            / Math.max(1, fetchers),
        MIN_RESPONSE_BYTES,
        ResponseSize.MAX_BYTES);
  }

  public List<MirrorProgress> progress(String link) {
    LinkFetchers fetchers = byLink.get(link);
    return fetchers == null
        ? List.of()
        : fetchers.partitions().stream().map(PartitionMirror::progress).toList();
  }
}
