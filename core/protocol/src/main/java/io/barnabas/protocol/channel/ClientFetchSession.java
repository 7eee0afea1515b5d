package io.barnabas.protocol.channel;

import io.barnabas.environment.Internal;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchRequest.ForgottenTopic;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The fetching side of a fetch session (KIP-227), for followers, mirrors and consumers. A request
 * names, and costs, only what has changed since the one before. One shard.
 */
@Internal
public final class ClientFetchSession {
  /** A changed partition goes to the end: without a session, the first would fill each response. */
  private final Map<Key, FetchPartition> wanted = new LinkedHashMap<>();

  // Replaced after each request: clearing a table takes as long as it once was large.
  private Set<Key> changed = new LinkedHashSet<>();
  private Set<Key> forgotten = new LinkedHashSet<>();
  private int id;
  private int epoch;

  private record Key(Uuid topicId, String topic, int partition) {
    boolean isOf(Uuid otherId, String otherName) {
      return topicId.equals(otherId) && topic.equals(otherName);
    }
  }

  /**
   * Adds or updates a partition; false if the session has it so already. One with a high watermark
   * is named even then, as a session keeps none.
   */
  public boolean want(Uuid topicId, String topic, FetchPartition partition) {
    Key key = new Key(topicId, topic, partition.partition());
    FetchPartition before = wanted.put(key, partition);
    boolean isNew = before == null || differ(before, partition);
    if (isNew || partition.highWatermark() != Long.MAX_VALUE) {
      wanted.remove(key);
      wanted.put(key, partition);
      forgotten.remove(key);
      changed.add(key);
    }
    return isNew;
  }

  private static boolean differ(FetchPartition one, FetchPartition other) {
    return one.fetchOffset() != other.fetchOffset()
        || one.currentLeaderEpoch() != other.currentLeaderEpoch()
        || one.lastFetchedEpoch() != other.lastFetchedEpoch()
        || one.logStartOffset() != other.logStartOffset()
        || one.partitionMaxBytes() != other.partitionMaxBytes();
  }

  public void forget(Uuid topicId, String topic, int partition) {
    Key key = new Key(topicId, topic, partition);
    if (wanted.remove(key) != null) {
      changed.remove(key);
      forgotten.add(key);
    }
  }

  /** The number of wanted partitions. */
  public int size() {
    return wanted.size();
  }

  /** Whether the broker remembers what it was told. */
  public boolean isOpen() {
    return epoch > 0;
  }

  /** Completes a request. {@link #answered} or {@link #replace} must follow before the next. */
  public FetchRequest fill(FetchRequest request) {
    List<FetchTopic> topics = new ArrayList<>();
    for (Key key : isOpen() ? changed : wanted.keySet()) {
      Fetches.add(topics, key.topicId, key.topic, Objects.requireNonNull(wanted.get(key)));
    }
    changed = new LinkedHashSet<>();
    if (!forgotten.isEmpty()) {
      request.forgottenTopicsData(isOpen() ? forgottenTopics() : List.of());
      forgotten = new LinkedHashSet<>();
    }
    return request.sessionId(id).sessionEpoch(epoch).topics(topics);
  }

  private List<ForgottenTopic> forgottenTopics() {
    List<ForgottenTopic> topics = new ArrayList<>();
    for (Key key : forgotten) {
      if (topics.isEmpty() || !key.isOf(topics.getLast().topicId(), topics.getLast().topic())) {
        ForgottenTopic topic = new ForgottenTopic().topicId(key.topicId).topic(key.topic);
        topics.add(topic.partitions(new ArrayList<>()));
      }
      topics.getLast().partitions().add(key.partition);
    }
    return topics;
  }

  /** Goes on in the session that a response named, 0 where there is none. */
  public void answered(int sessionId) {
    id = sessionId;
    epoch = sessionId == 0 ? 0 : Math.max(1, epoch + 1);
  }

  /** The next request names everything, and closes the session that the broker may still have. */
  public void replace() {
    epoch = 0;
  }
}
