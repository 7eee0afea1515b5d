package io.barnabas.schedule;

import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A schedule partition, and where its records go.
 *
 * @param partitioner empty to follow the producers
 */
record Route(TopicPartition source, int sourcePartitions, String target, String partitioner) {
  static Route of(ClusterImage image, TopicPartition source, Map<String, String> configs) {
    TopicImage topic = image.topics().find(source.topic());
    return new Route(
        source,
        topic == null ? 1 : topic.partitions().size(),
        ScheduleSettings.targetIn(configs),
        configs
            .getOrDefault(
                ScheduleSettings.PARTITIONER,
                ScheduleSettings.hasKeyedIds(configs) ? "" : "murmur2")
            .strip());
  }

  /** All leaders of the partition use this id, so that a new leader fences the previous leader. */
  String transactionalId() {
    return "__schedule-" + source;
  }

  boolean knowsPartitioner() {
    return !partitioner.equals("custom");
  }

  /**
   * Chooses the target partition. If both topics have the same partition count, the record keeps
   * the partition number that its producer chose.
   */
  int targetPartition(
      @Nullable ByteBuffer key, long dueMs, int targetPartitions, KeyPlacement placement) {
    if (targetPartitions == sourcePartitions) {
      return source.partition();
    }
    if (key == null) {
      // Records without a key are spread, but those with the same due time stay together.
      return Math.floorMod(Long.hashCode(dueMs * 0x9e3779b97f4a7c15L), targetPartitions);
    }
    return partitioner.isEmpty()
        ? placement.hashOf(key).partitionOf(key, targetPartitions)
        : partitionOf(key, targetPartitions);
  }

  private int partitionOf(ByteBuffer key, int partitions) {
    KeyHash hash =
        switch (partitioner) {
          case "crc32" -> KeyHash.CRC32;
          case "fnv1a" -> KeyHash.FNV1A;
          default -> KeyHash.MURMUR2;
        };
    return hash.partitionOf(key, partitions);
  }
}
