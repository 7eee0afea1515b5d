package io.barnabas.metadata.image;

import io.barnabas.environment.Internal;
import io.barnabas.metadata.config.ConfigTable;
import io.barnabas.protocol.metadata.ConfigRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a cluster remembers of its bucket. It is kept in the configs of all brokers, which every
 * metadata store holds and earlier releases pass over.
 *
 * @param ownerId chosen before the bucket is first used; empty until then
 * @param generation 0 until the bucket has been claimed
 * @param sequence rises while the cluster runs, which tells it from old copies of its disks
 */
@Internal
public record BucketClaim(String ownerId, long generation, long sequence) {
  public static final String OWNER_ID = "remote.storage.owner.id";
  public static final String GENERATION = "remote.storage.owner.generation";
  public static final String SEQUENCE = "remote.storage.owner.sequence";

  private static final long NUMBERS_PER_GENERATION = 1_000_000_000;

  public static BucketClaim of(ClusterImage image) {
    return of(image.configs(ConfigResource.ALL_BROKERS));
  }

  public static BucketClaim of(Map<String, String> brokerDefaults) {
    Map<String, String> all = ConfigTable.BROKER.usable(brokerDefaults);
    return new BucketClaim(
        all.getOrDefault(OWNER_ID, ""),
        Long.parseLong(all.getOrDefault(GENERATION, "0").trim()),
        Long.parseLong(all.getOrDefault(SEQUENCE, "0").trim()));
  }

  /** A new generation leaps ahead, so that a fenced copy can't pass by taking its number. */
  public long nextSequence() {
    return Math.max(sequence + 1, (generation - 1) * NUMBERS_PER_GENERATION);
  }

  /** The sequence number changes often, and nothing is to be reconfigured for it. */
  public static Map<String, String> withoutSequence(Map<String, String> configs) {
    if (!configs.containsKey(SEQUENCE)) {
      return configs;
    }
    Map<String, String> rest = new TreeMap<>(configs);
    rest.remove(SEQUENCE);
    return rest;
  }

  /** The changed resources, unless nothing but the sequence number has changed. */
  public static Set<ConfigResource> reconfigured(
      ClusterImage before, ClusterImage after, Set<ConfigResource> changed) {
    ConfigResource all = ConfigResource.ALL_BROKERS;
    return changed.equals(Set.of(all))
            && withoutSequence(before.configs(all)).equals(withoutSequence(after.configs(all)))
        ? Set.of()
        : changed;
  }

  /** The records that make a cluster remember this. */
  public List<ConfigRecord> records() {
    return List.of(
        config(OWNER_ID, ownerId),
        config(GENERATION, Long.toString(generation)),
        config(SEQUENCE, Long.toString(sequence)));
  }

  private static ConfigRecord config(String name, String value) {
    return new ConfigRecord()
        .resourceType(ConfigResource.Type.BROKER.id())
        .resourceName("")
        .name(name)
        .value(value);
  }
}
