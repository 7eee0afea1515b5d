package io.barnabas.console.group;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.GroupDescriber;
import io.barnabas.client.admin.GroupMember;
import io.barnabas.client.group.GroupOffsets;
import io.barnabas.console.cluster.IdleBackoff;
import io.barnabas.console.cluster.Recent;
import io.barnabas.console.group.CommittedGroups.Group;
import io.barnabas.console.message.DeadLetterResend;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the lag of a cluster's groups, and rereads only what may have changed. Thread-safe: each
 * read starts from the last completed result, and never waits for another read.
 */
public final class LagTracker {

  private final InstantSource clock;
  private final IdleBackoff backoff;
  private volatile Reading last = new Reading(CommittedGroups.NONE, LogPositions.NONE);

  private volatile @Nullable Kept kept;

  private record Kept(List<GroupLag> groups, long startNs, long keptNs) {}

  private record Reading(CommittedGroups committed, LogPositions positions) {}

  public LagTracker(InstantSource clock) {
    this.clock = clock;
    this.backoff = new IdleBackoff(clock);
  }

  /**
   * Returns the current lag of all consumer groups. A group deleted during the read is omitted.
   *
   * @throws ClientException if any group can't be read, because a partial list would look complete
   */
  public List<GroupLag> read(Cluster cluster) {
    return read(cluster, true);
  }

  /**
   * Like {@link #read}, but reuses an idle cluster's end offsets for as long as {@link IdleBackoff}
   * allows.
   */
  public List<GroupLag> sample(Cluster cluster) {
    return read(cluster, backoff.isDue());
  }

  /**
   * Returns the current lag of one group, without querying the others; empty if the group does not
   * exist.
   */
  public Optional<GroupLag> read(Cluster cluster, String id) {
    return new GroupDescriber(cluster)
        .describeWithType(id)
        .map(
            typed -> {
              Map<TopicPartition, Long> offsets = new HashMap<>();
              new GroupOffsets(cluster)
                  .fetchAll(id)
                  .forEach((at, it) -> offsets.put(at, it.offset()));
              Group group =
                  new Group(
                      id,
                      typed.getValue().state(),
                      typed.getKey(),
                      typed.getValue().members(),
                      offsets);
              return lagOf(group, last.positions().update(cluster, List.of(group)), clock.millis());
            });
  }

  /**
   * Returns the cached result if its read started after {@code sinceNs} and it has not expired.
   * Larger results are cached for longer.
   */
  public Optional<List<GroupLag>> keptSince(long sinceNs) {
    return Optional.ofNullable(kept)
        .filter(it -> it.startNs() - sinceNs > 0 && System.nanoTime() - it.startNs() < it.keptNs())
        .map(Kept::groups);
  }

  private List<GroupLag> read(Cluster cluster, boolean readsEnds) {
    long startNs = System.nanoTime();
    Reading before = last;
    CommittedGroups committed = before.committed().update(cluster);
    List<Group> groups = committed.groups();
    boolean haveMoved = !groups.equals(before.committed().groups());
    LogPositions positions = before.positions();
    if (readsEnds || haveMoved) {
      positions = positions.update(cluster, groups);
      backoff.onPolled(positions.ends().size(), haveMoved || !positions.equals(before.positions()));
    }
    Reading now = new Reading(committed, positions);
    last = now;
    long nowMs = clock.millis();
    List<GroupLag> lags =
        groups.stream()
            .filter(group -> !group.id().endsWith(DeadLetterResend.PROGRESS_SUFFIX))
            .map(group -> lagOf(group, now.positions(), nowMs))
            .toList();
    kept =
        new Kept(
            lags,
            startNs,
            Recent.keptNs(lags.stream().mapToInt(it -> it.partitions().size()).sum()));
    return lags;
  }

  private static GroupLag lagOf(Group group, LogPositions positions, long nowMs) {
    Map<TopicPartition, String> readers = new HashMap<>();
    List<GroupLag.Member> members = new ArrayList<>();
    for (GroupMember it : group.members()) {
      it.assigned().forEach(partition -> readers.put(partition, it.id()));
      members.add(new GroupLag.Member(it.id(), it.clientId(), it.host(), it.assigned().size()));
    }
    SortedSet<TopicPartition> all = new TreeSet<>(group.offsets().keySet());
    all.addAll(readers.keySet());
    List<PartitionLag> partitions = new ArrayList<>();
    for (TopicPartition it : all) {
      long next = group.offsets().getOrDefault(it, LogPositions.UNKNOWN);
      long end = positions.end(it);
      long lag = next < 0 || end < 0 ? LogPositions.UNKNOWN : Math.max(0, end - next);
      long lagMs = lag > 0 ? positions.ageMs(it, next, nowMs) : 0;
      partitions.add(
          new PartitionLag(it.topic(), it.partition(), next, end, lag, lagMs, readers.get(it)));
    }
    return new GroupLag(group.id(), group.state(), group.protocol(), members, partitions);
  }
}
