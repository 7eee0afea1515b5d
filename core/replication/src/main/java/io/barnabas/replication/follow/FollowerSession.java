package io.barnabas.replication.follow;

import io.barnabas.environment.Internal;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchRequest.ForgottenTopic;
import io.barnabas.replication.fetch.FetchKey;
import io.barnabas.replication.fetch.FetchPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Tells a leader only what has changed since the fetch before (KIP-227). One shard. */
@Internal
public final class FollowerSession {
  private final Map<FetchKey, FetchPartition> told = new LinkedHashMap<>();
  private int id;
  private int epoch;

  /**
   * Puts the session, and what the leader does not know of the wishes, into a request.
   *
   * @param highWatermarks -1 for none; a session keeps none, so each request repeats them
   */
  public void ask(
      FetchRequest request,
      Collection<FetchPartition> wanted,
      ToLongFunction<FetchKey> highWatermarks) {
    Set<FetchKey> forgotten = new LinkedHashSet<>(told.keySet());
    wanted.forEach(it -> forgotten.remove(it.key()));
    change(request, wanted, forgotten, highWatermarks);
  }

  /** Whether the leader remembers what it was told. */
  public boolean isOpen() {
    return epoch > 0;
  }

  /** As {@link #ask}, but partitions that are neither wanted nor forgotten stay as they are. */
  public void change(
      FetchRequest request,
      Collection<FetchPartition> wanted,
      Collection<FetchKey> forgotten,
      ToLongFunction<FetchKey> highWatermarks) {
    Map<FetchKey, FetchTopic> changed = new LinkedHashMap<>();
    for (FetchPartition partition : wanted) {
      long highWatermark = highWatermarks.applyAsLong(partition.key());
      if (!partition.equals(told.put(partition.key(), partition)) || highWatermark >= 0) {
        changed
            .computeIfAbsent(
                topicOf(partition.key()),
                topic ->
                    new FetchTopic()
                        .topicId(topic.topicId())
                        .topic(topic.topic())
                        .partitions(new ArrayList<>()))
            .partitions()
            .add(wire(partition).highWatermark(highWatermark < 0 ? Long.MAX_VALUE : highWatermark));
      }
    }
    request
        .sessionId(id)
        .sessionEpoch(epoch)
        .topics(List.copyOf(changed.values()))
        .forgottenTopicsData(forget(forgotten));
  }

  static FetchRequest.FetchPartition wire(FetchPartition partition) {
    return new FetchRequest.FetchPartition()
        .partition(partition.key().partition())
        .currentLeaderEpoch(partition.currentLeaderEpoch())
        .fetchOffset(partition.fetchOffset())
        .lastFetchedEpoch(partition.lastFetchedEpoch())
        .logStartOffset(partition.logStartOffset())
        .partitionMaxBytes(partition.maxBytes());
  }

  private List<ForgottenTopic> forget(Collection<FetchKey> forgotten) {
    Map<FetchKey, ForgottenTopic> topics = new LinkedHashMap<>();
    for (FetchKey key : forgotten) {
      if (told.remove(key) != null) {
        topics
            .computeIfAbsent(
                topicOf(key),
                topic ->
                    new ForgottenTopic()
                        .topicId(topic.topicId())
                        .topic(topic.topic())
                        .partitions(new ArrayList<>()))
            .partitions()
            .add(key.partition());
      }
    }
    return List.copyOf(topics.values());
  }

  /** Goes on in the session that an answer named, 0 where there is none. */
  public void answered(int sessionId) {
    if (sessionId == 0) {
      reset();
    } else {
      id = sessionId;
      epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }
  }

  /** Begins anew: the next request names everything. */
  void reset() {
    id = 0;
    replace();
  }

  /** Begins anew, and has the leader close the session that it may still have. */
  public void replace() {
    epoch = 0;
    told.clear();
  }

  private static FetchKey topicOf(FetchKey key) {
    return new FetchKey(key.topicId(), key.topic(), -1);
  }
}
