package io.barnabas.protocol.channel;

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
 * The client side of a fetch session (KIP-227), for followers, mirrors and consumers. A request's
 * size and cost depend only on what changed since the previous request. Confined to one shard.
 */
public final class ClientFetchSession {
  /**
   * A changed partition moves to the end. Otherwise, without a session, the first partition could
   * fill every response.
   */
  private final Map<Key, FetchPartition> wanted = new LinkedHashMap<>();

  // Replaced rather than cleared after each request, because clearing a hash table costs time
  // proportional to its peak size.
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
   * Adds or updates a partition, and returns false if it is unchanged. A partition with a high
   * watermark is sent even if unchanged, because sessions don't cache that field.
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

  /** Whether the broker has an open session, so that requests can be incremental. */
  public boolean isOpen() {
    return epoch > 0;
  }

  /**
   * Fills in a request's session fields and partitions. Call {@link #answered} or {@link #replace}
   * before the next request.
   */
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

  /** Continues with the session id from a response; 0 means no session. */
  public void answered(int sessionId) {
    id = sessionId;
    epoch = sessionId == 0 ? 0 : Math.max(1, epoch + 1);
  }

  /** Makes the next request a full fetch, which also closes any existing session on the broker. */
  public void replace() {
    epoch = 0;
  }
}
