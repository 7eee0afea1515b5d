package io.barnabas.broker.partition;

import io.barnabas.log.TopicPartition;
import io.barnabas.replication.PartitionLeader;

/** Hears which partitions this broker leads on a shard. All calls come on that shard. */
public interface PartitionListener {

  /** A partition is to be led here; its log may not be open yet. */
  default void onElected(TopicPartition partition) {}

  /** A partition that was announced is led from now on. */
  default void onLed(PartitionLeader leader) {}

  /** A partition goes away, or another broker leads it. */
  default void onEnded(TopicPartition partition) {}
}
