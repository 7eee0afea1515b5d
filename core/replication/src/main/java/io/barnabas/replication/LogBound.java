package io.barnabas.replication;

import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.message.ListOffsetsRequest;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.barnabas.protocol.message.ListOffsetsRequest.ListOffsetsTopic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** The log boundaries that a ListOffsets request can look up. */
public enum LogBound {
  LATEST(-1),
  EARLIEST(-2),
  EARLIEST_LOCAL(-4);

  private static final int CONSUMER = -1;

  private final long timestamp;

  LogBound(long timestamp) {
    this.timestamp = timestamp;
  }

  /**
   * Builds a ListOffsets request as a consumer would.
   *
   * @param leaderEpochs each partition's current leader epoch, or -1 to skip the check
   */
  public ListOffsetsRequest request(
      Collection<TopicPartition> partitions, ToIntFunction<TopicPartition> leaderEpochs) {
    Map<String, List<ListOffsetsPartition>> byTopic = new TreeMap<>();
    for (TopicPartition name : partitions) {
      byTopic
          .computeIfAbsent(name.topic(), _ -> new ArrayList<>())
          .add(
              new ListOffsetsPartition()
                  .partitionIndex(name.partition())
                  .currentLeaderEpoch(leaderEpochs.applyAsInt(name))
                  .timestamp(timestamp));
    }
    return new ListOffsetsRequest()
        .replicaId(CONSUMER)
        .topics(
            byTopic.entrySet().stream()
                .map(it -> new ListOffsetsTopic().name(it.getKey()).partitions(it.getValue()))
                .toList());
  }
}
