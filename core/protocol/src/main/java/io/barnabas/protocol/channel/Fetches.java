package io.barnabas.protocol.channel;

import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds Fetch requests without a {@link ClientFetchSession}. By default they are {@code
 * read_uncommitted} and don't wait. The request version decides whether the topic id or name is
 * sent.
 */
public final class Fetches {
  private Fetches() {}

  public static FetchPartition at(int partition, long offset, int maxBytes) {
    return new FetchPartition()
        .partition(partition)
        .fetchOffset(offset)
        .partitionMaxBytes(maxBytes);
  }

  public static FetchRequest of(Uuid topicId, String topic, FetchPartition partition) {
    List<FetchTopic> topics = new ArrayList<>(1);
    add(topics, topicId, topic, partition);
    return new FetchRequest().maxBytes(partition.partitionMaxBytes()).topics(topics);
  }

  /** Appends a partition, preserving order because a broker fills its response in request order. */
  public static void add(
      List<FetchTopic> topics, Uuid topicId, String topic, FetchPartition partition) {
    if (topics.isEmpty()
        || !topics.getLast().topicId().equals(topicId)
        || !topics.getLast().topic().equals(topic)) {
      topics.add(new FetchTopic().topicId(topicId).topic(topic).partitions(new ArrayList<>()));
    }
    topics.getLast().partitions().add(partition);
  }
}
