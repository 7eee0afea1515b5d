package io.barnabas.metadata.controller;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.TextSizes.Kind;
import java.util.Map;

/** Reports how close the cluster is to the limits that this node enforces as controller. */
public final class ControllerLimits {
  private ControllerLimits() {}

  /** Returns the highest replica count of any broker. Scans all partitions. */
  public static int mostReplicas(ClusterImage image) {
    return new PartitionLimit(image, Long.MAX_VALUE).mostReplicas();
  }

  /** The used fraction of each limit, by its name. */
  public static Map<String, Double> usage(
      BrokerConfig config, ClusterImage image, int mostReplicas, Shard shard) {
    long maxReplicas =
        PartitionLimit.of(EffectiveConfig.of(config, image), shard.budget(), shard.stateMemory());
    return Map.of(
        "partitions", (double) mostReplicas / Math.max(1, maxReplicas),
        "acls", limit(image.acls().byId(), image, shard).usage(Kind.ACLS),
        "scram_users", limit(image.users().byName(), image, shard).usage(Kind.USERS),
        "quotas", limit(image.quotas().byEntity(), image, shard).usage(Kind.QUOTAS),
        "delegation_tokens", limit(image.tokens(), image, shard).usage(Kind.TOKENS),
        "configs",
            limit(image.configs(), image, shard)
                .usage(
                    Kind.TOPIC_CONFIGS,
                    Kind.BROKER_CONFIGS,
                    Kind.GROUP_CONFIGS,
                    Kind.CLIENT_METRICS_CONFIGS));
  }

  private static MetadataLimit limit(Map<?, ?> entries, ClusterImage image, Shard shard) {
    return new MetadataLimit("entries", entries.size(), image.textSizes(), shard.budget());
  }
}
