package io.barnabas.replication.follow;

import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.replication.CopyLimit;
import io.barnabas.replication.FetchKey;
import io.barnabas.replication.FetchPartition;
import io.barnabas.replication.PartitionFollower;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Tells what the followers of one leader want fetched. It looks only at changed ones. One shard.
 */
final class FollowerSession {
  private final Map<FetchKey, PartitionFollower> followers = new LinkedHashMap<>();
  private final SequencedSet<FetchKey> changed = new LinkedHashSet<>();
  private final Map<CopyLimit, Throttled> throttled = new LinkedHashMap<>();
  private final int maxBytes;

  /** What followers last asked for whose logs the leader has yet to confirm. */
  private final Map<FetchKey, FetchPartition> unconfirmed = new HashMap<>();

  /** To be named once more, in the request after {@link #requests}. */
  private final List<FetchKey> repeats = new ArrayList<>();

  private List<Change> changes = new ArrayList<>();
  private long requests;

  /**
   * @param wanted null if the partition is to leave the session
   */
  record Change(FetchKey key, FetchRequest.@Nullable FetchPartition wanted) {}

  /** The followers under one limit, which leave and join the session together. */
  private record Throttled(SequencedSet<FetchKey> fetching, SequencedSet<FetchKey> waiting) {}

  FollowerSession(int maxBytes) {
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

  /** Whether the next call of {@link #takeChanges} may find any, though nothing changes. */
  boolean hasMore() {
    return !changed.isEmpty()
        || !repeats.isEmpty()
        || throttled.values().stream()
            .anyMatch(it -> !it.fetching.isEmpty() || !it.waiting.isEmpty());
  }

  /**
   * What changes meanwhile is left to the next call.
   *
   * @param sentRequests tells whether a request has gone out since the last call
   */
  List<Change> takeChanges(FollowerWrites writes, long sentRequests, long nowNs) {
    if (sentRequests != requests) {
      requests = sentRequests;
      changed.addAll(repeats);
      repeats.clear();
    }
    throttled.forEach(
        (limit, it) -> changed.addAll(limit.admits(nowNs) ? it.waiting : it.fetching));
    try {
      for (int left = changed.size(); left > 0; left--) {
        update(changed.removeFirst(), writes, nowNs);
      }
    } catch (RuntimeException | Error e) {
      onChangeOfAll();
      throw e;
    }
    List<Change> taken = changes;
    changes = new ArrayList<>();
    return taken;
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
      unconfirmed.remove(key);
      changes.add(new Change(key, null));
      return;
    }
    long highWatermark = follower.unconfirmedHighWatermark();
    var wanted = next.toWire().highWatermark(highWatermark < 0 ? Long.MAX_VALUE : highWatermark);
    changes.add(new Change(key, wanted));
    if (highWatermark < 0) {
      unconfirmed.remove(key);
    } else if (!next.equals(unconfirmed.put(key, next))) {
      // Repeated unchanged, it has the leader repeat a dropped response. Kafka's never does.
      repeats.add(key);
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
