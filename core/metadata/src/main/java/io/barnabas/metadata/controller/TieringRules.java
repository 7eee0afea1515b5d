package io.barnabas.metadata.controller;

import io.barnabas.metadata.config.InvalidConfigException;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ConfigResource;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Keeps tiered topics and brokers that can't read the bucket out of one cluster. */
final class TieringRules {
  private TieringRules() {}

  /** Brokers race to choose the owner id, and a cluster that lost it would lose its bucket. */
  static void checkClaim(
      ConfigResource resource, Map<String, String> before, Map<String, String> wanted) {
    String id = before.get(BucketClaim.OWNER_ID);
    if (id != null && !id.equals(wanted.get(BucketClaim.OWNER_ID))) {
      throw new InvalidConfigException(
          BucketClaim.OWNER_ID + " can't be changed: the bucket knows the cluster by it");
    }
    if (!resource.equals(ConfigResource.ALL_BROKERS)
        && (wanted.containsKey(BucketClaim.OWNER_ID)
            || wanted.containsKey(BucketClaim.GENERATION))) {
      throw new InvalidConfigException("remote.storage.owner.* can't be set for one broker");
    }
  }

  /** AlterConfigs replaces what users have set, not what the cluster has. */
  static Map<String, String> keepingClaim(Map<String, String> before, Map<String, String> wanted) {
    Map<String, String> kept = new TreeMap<>(before);
    kept.keySet().retainAll(Set.of(BucketClaim.OWNER_ID, BucketClaim.GENERATION));
    kept.putAll(wanted);
    return kept;
  }
}
