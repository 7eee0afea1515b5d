package io.barnabas.broker.partition;

import io.barnabas.log.TopicPartition;
import io.barnabas.replication.PartitionLeader;
import java.util.ArrayList;
import java.util.List;

/** Tells several listeners, in the order in which they came. */
final class PartitionListeners implements PartitionListener {
  private final List<PartitionListener> listeners = new ArrayList<>();

  void add(PartitionListener listener) {
    listeners.add(listener);
  }

  @Override
  public void onElected(TopicPartition partition) {
    listeners.forEach(listener -> listener.onElected(partition));
  }

  @Override
  public void onLed(PartitionLeader leader) {
    listeners.forEach(listener -> listener.onLed(leader));
  }

  @Override
  public void onEnded(TopicPartition partition) {
    listeners.forEach(listener -> listener.onEnded(partition));
  }
}
