package io.barnabas.console.alert;

import io.barnabas.client.TopicPartition;
import io.barnabas.console.group.LagTrend;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Follows each lagging partition over the last samples, and derives its {@link LagTrend}. */
final class LagWindow {
  /** At a sample every ten seconds, twice the minute between the commits of Kafka Connect. */
  private static final int MIN_IDLE_SAMPLES = 12;

  private static final int MAX_IDLE_SAMPLES = 180;

  /** A message of this age was written since the previous sample. */
  private static final long FRESH_MS = 15_000;

  private final int samples;
  private Map<String, Map<TopicPartition, Track>> groups = Map.of();
  private long taken;

  /**
   * @param samples how many decide
   */
  LagWindow(int samples) {
    this.samples = samples;
  }

  /** One group's position in one partition, since the lag was last zero. */
  final class Track {
    // Only samples that follow a commit count, because every lag grows between two commits.
    private final long[] lags = new long[samples];
    private final long[] ends = new long[samples];
    private int commits;

    private int idleLimit = MIN_IDLE_SAMPLES;
    private PartitionLag latest;
    private int seen;
    private boolean isGrowing;

    // Counted since the committed offset last moved.
    private int idleSamples;
    private int assignedSamples;
    private int writtenSamples;
    private long writtenAt;

    private Track(PartitionLag first) {
      latest = first;
    }

    private void add(PartitionLag now) {
      boolean hasMoved = now.committed() != latest.committed();
      if (hasMoved || seen == 0) {
        addCommit(now);
      }
      idleSamples = hasMoved ? 1 : idleSamples + 1;
      assignedSamples = (hasMoved ? 0 : assignedSamples) + (now.member() == null ? 0 : 1);
      boolean isWritten =
          seen == 0 ? now.lagMs() > 0 && now.lagMs() < FRESH_MS : now.end() > latest.end();
      writtenSamples = hasMoved ? 0 : writtenSamples + (isWritten ? 1 : 0);
      writtenAt = isWritten ? taken : writtenAt;
      latest = now;
      seen++;
    }

    private void addCommit(PartitionLag now) {
      // A consumer that commits rarely, as Flink does at checkpoints, gets twice its last interval.
      idleLimit = Math.clamp(2L * idleSamples, MIN_IDLE_SAMPLES, MAX_IDLE_SAMPLES);
      push(lags, now.lag());
      push(ends, now.end());
      commits++;
      // The lag of a consumer that keeps up drifts too, as its commits shift against the samples.
      boolean isBehind = now.committed() < ends[samples / 2];
      isGrowing =
          commits >= samples && now.lag() > lags[0] && (isGrowing || (isBehind && neverShrank()));
    }

    private void push(long[] series, long value) {
      System.arraycopy(series, 1, series, 0, samples - 1);
      series[samples - 1] = value;
    }

    private boolean neverShrank() {
      return IntStream.range(1, samples).allMatch(at -> lags[at] >= lags[at - 1]);
    }

    PartitionLag latest() {
      return latest;
    }

    LagTrend trend() {
      if (idleSamples < idleLimit) {
        return isGrowing ? LagTrend.GROWING : LagTrend.STEADY;
      }
      // A lag that has no age and does not grow consists of transaction markers.
      if (latest.lagMs() == 0 && writtenSamples < 2) {
        return LagTrend.STEADY;
      }
      return latest.member() != null && assignedSamples >= idleLimit
          ? LagTrend.STALLED
          : LagTrend.STOPPED;
    }

    boolean isNew() {
      return seen < MIN_IDLE_SAMPLES;
    }
  }

  /** Adds a sample of all groups. */
  void add(List<GroupLag> sample) {
    taken++;
    Map<String, Map<TopicPartition, Track>> next = new HashMap<>();
    for (GroupLag group : sample) {
      Map<TopicPartition, Track> before = groups.getOrDefault(group.id(), Map.of());
      for (PartitionLag it : group.partitions()) {
        if (it.lag() > 0) {
          TopicPartition partition = new TopicPartition(it.topic(), it.partition());
          Track track = Objects.requireNonNullElseGet(before.get(partition), () -> new Track(it));
          track.add(it);
          next.computeIfAbsent(group.id(), _ -> new HashMap<>()).put(partition, track);
        }
      }
    }
    groups = next;
  }

  Collection<Track> of(String group) {
    return groups.getOrDefault(group, Map.of()).values();
  }

  /** Whether producers have written to the group's stopped partitions in more than one sample. */
  boolean isStillWritten(String group) {
    List<Track> written =
        of(group).stream()
            .filter(it -> it.trend() == LagTrend.STOPPED && it.writtenSamples > 0)
            .toList();
    return written.stream()
        .anyMatch(it -> it.writtenSamples > 1 || it.writtenAt != written.getFirst().writtenAt);
  }
}
