package io.barnabas.metadata.image;

import io.barnabas.protocol.metadata.ConfigRecord;
import java.util.List;
import java.util.Map;

/**
 * A cluster's claim on its bucket, stored in the {@link ClusterState}.
 *
 * @param ownerId chosen before the bucket is first used; empty until then
 * @param generation 0 until the bucket has been claimed
 * @param sequence increases while the cluster runs, which distinguishes it from old copies of its
 *     disks
 */
public record BucketClaim(String ownerId, long generation, long sequence) {
  public static final String OWNER_ID = "remote.storage.owner.id";
  public static final String GENERATION = "remote.storage.owner.generation";
  public static final String SEQUENCE = "remote.storage.owner.sequence";

  private static final long NUMBERS_PER_GENERATION = 1_000_000_000;

  public static BucketClaim of(ClusterImage image) {
    return of(image.state(ConfigResource.ALL_BROKERS));
  }

  public static BucketClaim of(Map<String, String> entries) {
    return new BucketClaim(
        ClusterState.OWNER_ID.read(entries),
        ClusterState.GENERATION.read(entries),
        ClusterState.SEQUENCE.read(entries));
  }

  /**
   * The sequence jumps ahead with each generation, so that a fenced copy of the cluster can't
   * regain access just by adopting the generation number.
   */
  public long nextSequence() {
    return Math.max(sequence + 1, (generation - 1) * NUMBERS_PER_GENERATION);
  }

  /** Returns the records that store this claim. */
  public List<ConfigRecord> records() {
    return List.of(
        ClusterState.OWNER_ID.record(ownerId),
        ClusterState.GENERATION.record(generation),
        ClusterState.SEQUENCE.record(sequence));
  }
}
