package io.barnabas.replication.follow;

import io.barnabas.protocol.channel.ClientFetchSession;
import io.barnabas.replication.CopyLimit;
import io.barnabas.replication.PartitionFollower;
import io.barnabas.replication.fetch.FetchKey;
import io.barnabas.replication.fetch.FetchPartition;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** Keeps the followers of one leader in a session. It looks only at changed ones. One shard. */
final class FollowerSession {
  private final Map<FetchKey, PartitionFollower> followers = new LinkedHashMap<>();
  private final SequencedSet<FetchKey> changed = new LinkedHashSet<>();
  private final Map<CopyLimit, Throttled> throttled = new LinkedHashMap<>();
  private final ClientFetchSession session;
  private final int maxBytes;

  /** The followers under one limit, which leave and join the session together. */
  private record Throttled(SequencedSet<FetchKey> fetching, SequencedSet<FetchKey> waiting) {}

  FollowerSession(ClientFetchSession session, int maxBytes) {
    this.session = session;
    this.maxBytes = maxBytes;
  }

  void add(PartitionFollower follower) {
    followers.put(follower.key(), follower);
  }

  void remove(PartitionFollower follower) {
    followers.remove(follower.key(), follower);
    onChange(follower);
  }

  @Nullable PartitionFollower find(FetchKey key) {
    return followers.get(key);
  }

  int size() {
    return followers.size();
  }

  void onChange(PartitionFollower follower) {
    changed.add(follower.key());
  }

  void onChangeOfAll() {
    changed.addAll(followers.keySet());
  }

  /** Brings the session up to date. What changes meanwhile is left to the next call. */
  void update(FollowerWrites writes, long nowNs) {
    throttled.forEach(
        (limit, it) -> changed.addAll(limit.admits(nowNs) ? it.waiting : it.fetching));
    for (int left = changed.size(); left > 0; left--) {
      update(changed.removeFirst(), writes, nowNs);
    }
  }

  private void update(FetchKey key, FollowerWrites writes, long nowNs) {
    for (Throttled group : throttled.values()) {
      group.fetching.remove(key);
      group.waiting.remove(key);
    }
    PartitionFollower follower = followers.get(key);
    FetchPartition next =
        follower == null || !writes.mayFetch(follower) ? null : next(follower, nowNs);
    if (follower == null || next == null) {
      session.forget(key.topicId(), "", key.partition());
      return;
    }
    long highWatermark = follower.unconfirmedHighWatermark();
    var wanted = next.toWire().highWatermark(highWatermark < 0 ? Long.MAX_VALUE : highWatermark);
    if (session.want(key.topicId(), "", wanted) && highWatermark >= 0) {
      // Repeated unchanged, it has the leader repeat a dropped response. Kafka's never does.
      changed.add(key);
    }
  }

  private @Nullable FetchPartition next(PartitionFollower follower, long nowNs) {
    CopyLimit limit = follower.limit();
    boolean isAdmitted = limit.admits(nowNs);
    if (!limit.equals(CopyLimit.NONE)) {
      Throttled group =
          throttled.computeIfAbsent(
              limit, _ -> new Throttled(new LinkedHashSet<>(), new LinkedHashSet<>()));
      (isAdmitted ? group.fetching : group.waiting).add(follower.key());
    }
    return isAdmitted ? follower.next(maxBytes) : null;
  }
}
