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
 * A topic that is or was a mirror.
 *
 * <p>Internal: applications have no use for it.
 *
 * @param progress of the partitions whose leaders reported, in order; none once it is promoted
 */
public record TopicStatus(MirrorTopicDescription stored, List<MirrorProgress> progress) {

  /** A deposed leader may still report, even of the log before a cut. */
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

  /** In offsets; -1 if that of any partition is unknown. */
  public long lag() {
    return unreported() > 0 || !progress.stream().allMatch(TopicStatus::knowsLag)
        ? -1
        : progress.stream().mapToLong(MirrorProgress::lag).sum();
  }

  /** A leader that does not fetch knows only where the source once ended. */
  public static boolean knowsLag(MirrorProgress partition) {
    return partition.lag() >= 0
        && partition.phase() != Phase.PAUSED
        && partition.problem().isEmpty();
  }

  /** Since the copy last had everything; -1 if unknown. */
  public long lagMs() {
    return unreported() > 0
        ? -1
        : progress.stream().mapToLong(MirrorProgress::lagMs).max().orElse(-1);
  }

  /** Of the source's offsets, rounded down; -1 if unknown. */
  public int copiedPercent() {
    long lag = lag();
    if (lag <= 0) {
      return lag == 0 ? 100 : -1;
    }
    double copied =
        progress.stream().mapToLong(it -> it.highWatermark() - it.logStartOffset()).sum();
    return (int) (100 * copied / (copied + lag));
  }

  /** A line for each partition in which the source has deleted what was not copied yet. */
  public Stream<String> gaps() {
    return progress.stream()
        .filter(it -> it.gaps().offsets() > 0)
        .map(it -> "partition %s-%d: %s".formatted(name(), it.partition(), it.gaps().text()));
  }

  /** One line for all partitions that have the same. */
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
