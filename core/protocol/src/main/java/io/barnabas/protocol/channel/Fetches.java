package io.barnabas.protocol.channel;

import io.barnabas.environment.Internal;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds Fetch requests outside of a {@link ClientFetchSession}. They read uncommitted records too
 * and do not wait, unless the caller changes that. A version sends the topic's id or its name.
 */
@Internal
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

  /** Keeps the order, in which a broker fills its response. */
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
