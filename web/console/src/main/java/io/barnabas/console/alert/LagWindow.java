package io.barnabas.console.alert;

import io.barnabas.client.TopicPartition;
import io.barnabas.console.group.GroupLag;
import io.barnabas.console.group.LagTrend;
import io.barnabas.console.group.PartitionLag;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Follows each lagging partition over the last samples, and derives its {@link LagTrend}. */
final class LagWindow {
  private final int samples;
  private Map<String, Map<TopicPartition, Track>> groups = Map.of();

  /**
   * @param samples how many decide
   */
  LagWindow(int samples) {
    this.samples = samples;
  }

  /** One group's position in one partition, since the lag was last zero. */
  final class Track {
    private final long[] lags = new long[samples];
    private PartitionLag latest;
    private int seen;
    private boolean isGrowing;

    // Counted since the committed offset last moved.
    private int idleSamples;
    private int assignedSamples;
    private int writtenSamples;

    private Track(PartitionLag first) {
      latest = first;
    }

    private void add(PartitionLag now) {
      boolean hasMoved = now.committed() != latest.committed();
      idleSamples = hasMoved ? 1 : idleSamples + 1;
      assignedSamples = (hasMoved ? 0 : assignedSamples) + (now.member() == null ? 0 : 1);
      writtenSamples = hasMoved ? 0 : writtenSamples + (now.end() > latest.end() ? 1 : 0);
      latest = now;
      seen++;
      System.arraycopy(lags, 1, lags, 0, samples - 1);
      lags[samples - 1] = now.lag();
      isGrowing = seen >= samples && now.lag() > lags[0] && (isGrowing || neverShrank());
    }

    private boolean neverShrank() {
      return IntStream.range(1, samples).allMatch(at -> lags[at] >= lags[at - 1]);
    }

    PartitionLag latest() {
      return latest;
    }

    LagTrend trend() {
      if (idleSamples < samples) {
        return isGrowing ? LagTrend.GROWING : LagTrend.STEADY;
      }
      // A lag that has no age and does not grow consists of transaction markers.
      if (latest.lagMs() == 0 && !isStillWritten()) {
        return LagTrend.STEADY;
      }
      return latest.member() != null && assignedSamples >= samples
          ? LagTrend.STALLED
          : LagTrend.STOPPED;
    }

    /** Whether producers have written repeatedly since the last commit. */
    boolean isStillWritten() {
      return writtenSamples > 1;
    }

    boolean isNew() {
      return seen < samples;
    }
  }

  /** Adds a sample of all groups. */
  void add(List<GroupLag> sample) {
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
}
