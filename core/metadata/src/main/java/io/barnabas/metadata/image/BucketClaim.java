package io.barnabas.metadata.image;

import io.barnabas.environment.Internal;
import io.barnabas.metadata.config.ConfigTable;
import io.barnabas.protocol.metadata.ConfigRecord;
import java.util.List;
import java.util.Map;

/**
 * What a cluster remembers of its bucket. It is kept in the configs of all brokers, which every
 * metadata store holds and earlier releases pass over.
 *
 * @param ownerId chosen before the bucket is first used; empty until then
 * @param generation 0 until the bucket has been claimed
 */
@Internal
public record BucketClaim(String ownerId, long generation) {
  public static final String OWNER_ID = "remote.storage.owner.id";
  public static final String GENERATION = "remote.storage.owner.generation";

  public static BucketClaim of(ClusterImage image) {
    Map<String, String> all = ConfigTable.BROKER.usable(image.configs(ConfigResource.ALL_BROKERS));
    return new BucketClaim(
        all.getOrDefault(OWNER_ID, ""), Long.parseLong(all.getOrDefault(GENERATION, "0").trim()));
  }

  /** The records that make a cluster remember this. */
  public List<ConfigRecord> records() {
    return List.of(config(OWNER_ID, ownerId), config(GENERATION, Long.toString(generation)));
  }

  private static ConfigRecord config(String name, String value) {
    return new ConfigRecord()
        .resourceType(ConfigResource.Type.BROKER.id())
        .resourceName("")
        .name(name)
        .value(value);
  }
}
