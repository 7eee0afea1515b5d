package io.barnabas.client.consume;

import io.barnabas.client.metadata.TopicView;
import io.barnabas.environment.Internal;
import io.barnabas.protocol.message.FetchRequest;
import java.util.List;

/**
 * Fetches from one partition, outside of a fetch session.
 *
 * <p>Internal: applications have no use for it.
 */
@Internal
public final class SingleFetch {
  private SingleFetch() {}

  /** It reads uncommitted records too and does not wait, unless the caller changes that. */
  public static FetchRequest request(TopicView topic, int partition, long offset, int maxBytes) {
    var wanted =
        new FetchRequest.FetchPartition()
            .partition(partition)
            .fetchOffset(offset)
            .partitionMaxBytes(maxBytes);
    var named = new FetchRequest.FetchTopic().topic(topic.name()).topicId(topic.id());
    return new FetchRequest().maxBytes(maxBytes).topics(List.of(named.partitions(List.of(wanted))));
  }
}
