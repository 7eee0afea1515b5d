package io.barnabas.metadata.placement;

import java.util.List;

/**
 * Tells what a partition costs each broker that has it.
 *
 * @param replicas the brokers, the preferred leader first
 * @param bytes on the disk
 * @param bytesPerSecond that are written
 */
public record PartitionLoad(
    String topic, int partition, List<Integer> replicas, long bytes, long bytesPerSecond) {
  @Override
  public String toString() {
    return topic + "-" + partition;
  }
}
