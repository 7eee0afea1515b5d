package io.barnabas.broker.schedule;

import io.barnabas.client.produce.Murmur2;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.topic.ScheduleSettings;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** A schedule partition, and where its records go. */
record Route(TopicPartition source, int sourcePartitions, String target, String partitioner) {
  static Route of(ClusterImage image, TopicPartition source, Map<String, String> configs) {
    TopicImage topic = image.topics().find(source.topic());
    return new Route(
        source,
        topic == null ? 1 : topic.partitions().size(),
        ScheduleSettings.targetIn(configs),
        configs.getOrDefault(ScheduleSettings.PARTITIONER, "murmur2").strip());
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
  int targetPartition(@Nullable ByteBuffer key, long dueMs, int targetPartitions) {
    if (targetPartitions == sourcePartitions) {
      return source.partition();
    }
    // Records without a key are spread, but those with the same due time stay together.
    return key == null
        ? Math.floorMod(Long.hashCode(dueMs * 0x9e3779b97f4a7c15L), targetPartitions)
        : partitionOf(key, targetPartitions);
  }

  int partitionOf(ByteBuffer key, int partitions) {
    byte[] bytes = new byte[key.remaining()];
    key.get(key.position(), bytes);
    if (partitioner.equals("crc32")) {
      CRC32 crc = new CRC32();
      crc.update(bytes);
      return (int) (crc.getValue() % partitions);
    }
    return Murmur2.partition(bytes, partitions);
  }
}
