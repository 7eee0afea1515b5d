package io.barnabas.console.cluster;

import java.util.List;

/** A topic with its partitions, in their order. */
public record TopicState(String name, boolean internal, List<PartitionState> partitions) {
  public long messages() {
    return partitions.stream().mapToLong(PartitionState::messages).sum();
  }

  public long bytes() {
    return partitions.stream().mapToLong(partition -> Math.max(0, partition.bytes())).sum();
  }

  /** The partitions whose leaders did not report their offsets. */
  public int uncounted() {
    return (int) partitions.stream().filter(it -> it.start() < 0 || it.end() < 0).count();
  }

  public int withoutLeader() {
    return (int) partitions.stream().filter(partition -> partition.leader() < 0).count();
  }

  public int underReplicated() {
    return (int) partitions.stream().filter(PartitionState::isUnderReplicated).count();
  }
}
