package io.barnabas.client.mirror;

import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorProgress.Phase;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.mirror.MirrorTopicDescription;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The status of a current or former mirror topic.
 *
 * <p>Internal: applications have no use for it.
 *
 * @param progress the leaders' reports in partition order; empty once the topic is promoted
 */
public record TopicStatus(MirrorTopicDescription stored, List<MirrorProgress> progress) {

  /**
   * Keeps each partition's report with the highest leader epoch. A deposed leader may still report,
   * possibly on a log that has since been truncated.
   */
  static TopicStatus of(MirrorTopicDescription stored, List<MirrorProgress> reported) {
    Map<Integer, MirrorProgress> newest = new TreeMap<>();
    for (MirrorProgress it : reported) {
      if (stored.state() != MirrorState.PROMOTED
          && it.partition() < stored.partitions().size()
          && it.leaderEpoch() >= stored.partitions().get(it.partition()).cut().leaderEpoch()) {
        newest.merge(it.partition(), it, (a, b) -> a.leaderEpoch() > b.leaderEpoch() ? a : b);
      }
    }
    return new TopicStatus(stored, List.copyOf(newest.values()));
  }

  public String name() {
    return stored.name();
  }

  public MirrorState state() {
    return stored.state();
  }

  public boolean isPromoted() {
    return state() == MirrorState.PROMOTED;
  }

  public boolean hasFailed() {
    return progress.stream().anyMatch(it -> it.phase() == Phase.FAILED);
  }

  /** The number of partitions that no leader reported. */
  public int unreported() {
    return isPromoted() ? 0 : stored.partitions().size() - progress.size();
  }

  /** Returns the total lag in offsets, or -1 if any partition's lag is unknown. */
  public long lag() {
    return unreported() > 0 || !progress.stream().allMatch(TopicStatus::knowsLag)
        ? -1
        : progress.stream().mapToLong(MirrorProgress::lag).sum();
  }

  /** The lag is unknown while a leader is not fetching, because its source end offset is stale. */
  public static boolean knowsLag(MirrorProgress partition) {
    return partition.lag() >= 0
        && partition.phase() != Phase.PAUSED
        && partition.problem().isEmpty();
  }

  /** Returns the time since the mirror was last caught up, or -1 if unknown. */
  public long lagMs() {
    return unreported() > 0
        ? -1
        : progress.stream().mapToLong(MirrorProgress::lagMs).max().orElse(-1);
  }

  /**
   * Returns the percentage of the source's offsets that has been copied, rounded down, or -1 if
   * unknown.
   */
  public int copiedPercent() {
    long lag = lag();
    if (lag <= 0) {
      return lag == 0 ? 100 : -1;
    }
    double copied =
        progress.stream().mapToLong(it -> it.highWatermark() - it.logStartOffset()).sum();
    return (int) (100 * copied / (copied + lag));
  }

  /**
   * Returns one line for each partition in which the source deleted records before they were
   * copied.
   */
  public Stream<String> gaps() {
    return progress.stream()
        .filter(it -> it.gaps().offsets() > 0)
        .map(it -> "partition %s-%d: %s".formatted(name(), it.partition(), it.gaps().text()));
  }

  /** Returns one line per distinct problem, grouping the affected partitions. */
  public List<String> problems() {
    Map<String, List<Integer>> byCause = new LinkedHashMap<>();
    for (MirrorProgress it : progress) {
      if (!it.problem().isEmpty()) {
        byCause
            .computeIfAbsent(
                (it.phase() == Phase.FAILED ? " failed: " : ": ") + it.problem(),
                cause -> new ArrayList<>())
            .add(it.partition());
      }
    }
    List<String> lines = new ArrayList<>();
    byCause.forEach(
        (cause, partitions) ->
            lines.add(
                name()
                    + "-"
                    + partitions.getFirst()
                    + (partitions.size() > 1 ? " and " + (partitions.size() - 1) + " more" : "")
                    + cause));
    if (unreported() > 0) {
      lines.add("%s: no leader reports for %s of its partitions".formatted(name(), unreported()));
    }
    return lines;
  }
}
