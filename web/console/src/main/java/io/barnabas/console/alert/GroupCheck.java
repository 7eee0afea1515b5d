package io.barnabas.console.alert;

import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.console.group.LagTrend;
import io.barnabas.console.group.TransactionWaits.Wait;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the groups that lag: by their threshold, and by their trend where they have none. */
final class GroupCheck {
  static final int MAX_ID_CHARS = 255;
  static final int MAX_FINDINGS = 500;
  private static final int MAX_THRESHOLDS = 500;

  /** At a sample every ten seconds, a minute decides. */
  private static final int SAMPLES = 6;

  private final LagWindow window = new LagWindow(SAMPLES);
  private final SortedMap<String, LagThreshold> thresholds = new ConcurrentSkipListMap<>();

  /** The findings of the last sample, or of the last run, by group. */
  private Map<String, Finding> firing;

  /** The last sample, by group id. */
  private volatile Map<String, Sampled> sampled = Map.of();

  /** The thresholds of the groups that had a finding in the sample before the last. */
  private volatile Map<String, Optional<LagThreshold>> earlier = Map.of();

  /**
   * @param trends of the topics in which the group lags
   */
  private record Sampled(
      GroupLag group, Map<String, LagTrend> trends, Optional<LagThreshold> threshold) {
    LagTrend trendIn(Predicate<String> topics) {
      return trends.entrySet().stream()
          .filter(it -> topics.test(it.getKey()))
          .map(Map.Entry::getValue)
          .max(Comparator.naturalOrder())
          .orElse(LagTrend.STEADY);
    }
  }

  GroupCheck(List<LagThreshold> thresholds, List<Finding> firing) {
    thresholds.forEach(it -> this.thresholds.put(it.group(), it));
    this.firing = byGroup(firing);
  }

  private static Map<String, Finding> byGroup(List<Finding> findings) {
    return findings.stream()
        .filter(it -> it.kind() == Kind.GROUP_BEHIND)
        .collect(Collectors.toMap(Finding::about, it -> it, (first, _) -> first));
  }

  static String about(GroupLag group) {
    return cut(group.id());
  }

  private static String cut(String id) {
    return id.substring(0, Math.min(id.length(), MAX_ID_CHARS));
  }

  /** Whether the end offset of each of its partitions could be read. */
  static boolean isKnown(GroupLag group) {
    return group.partitions().stream().allMatch(partition -> partition.end() >= 0);
  }

  /**
   * Takes a sample of all groups. One thread at a time.
   *
   * @param explain finds the stalled partitions that transactions hold back
   */
  List<Finding> add(
      List<GroupLag> groups, Function<List<PartitionLag>, Map<PartitionLag, Wait>> explain) {
    window.add(groups);
    List<PartitionLag> stalled =
        groups.stream().flatMap(this::mayWait).map(LagWindow.Track::latest).toList();
    Map<PartitionLag, Wait> waits = stalled.isEmpty() ? Map.of() : explain.apply(stalled);
    Map<String, Sampled> now = new HashMap<>();
    List<Finding> found = new ArrayList<>();
    for (GroupLag group : groups) {
      Map<String, LagTrend> trends = new HashMap<>();
      for (LagWindow.Track track : window.of(group.id())) {
        trends.merge(
            track.latest().topic(),
            trendOf(track, waits),
            BinaryOperator.maxBy(Comparator.naturalOrder()));
      }
      Optional<LagThreshold> threshold = thresholdOf(group.id());
      Sampled sample = new Sampled(group, trends, threshold);
      now.put(group.id(), sample);
      LagTrend trend = sample.trendIn(_ -> true);
      threshold
          .map(it -> it.exceededBy(group))
          .orElseGet(() -> causeOf(group, trend, waits))
          .ifPresent(detail -> found.add(finding(group, detail)));
    }
    earlier =
        sampled.values().stream()
            .filter(it -> firing.containsKey(about(it.group())))
            .collect(Collectors.toMap(it -> it.group().id(), Sampled::threshold));
    sampled = now;
    firing = byGroup(found);
    return bounded(found);
  }

  /**
   * A consumer that assigns its own partitions is no member, so it looks stopped while it waits.
   */
  private Stream<LagWindow.Track> mayWait(GroupLag group) {
    boolean isWritten = window.isStillWritten(group.id());
    return window.of(group.id()).stream()
        .filter(
            it -> it.trend() == LagTrend.STALLED || (isWritten && it.trend() == LagTrend.STOPPED));
  }

  /** Marks a resolved finding whose group has not caught up, but is gone or has another rule. */
  Finding explainEnd(Finding ended) {
    if (ended.kind() != Kind.GROUP_BEHIND || ended.about().length() == MAX_ID_CHARS) {
      return ended;
    }
    Sampled now = sampled.get(ended.about());
    if (now == null) {
      return new Finding(ended.kind(), ended.about(), 0, 0, Finding.GROUP_GONE);
    }
    boolean hadThreshold = ended.trend() == LagTrend.STEADY;
    boolean hasOtherRule =
        hadThreshold != now.threshold().isPresent()
            || !earlier.getOrDefault(ended.about(), now.threshold()).equals(now.threshold());
    return hasOtherRule
        ? new Finding(ended.kind(), ended.about(), now.group().lag(), 0, Finding.RULE_CHANGED)
        : ended;
  }

  LagTrend trendOf(String group, Predicate<String> topics) {
    Sampled sample = sampled.get(group);
    return sample == null ? LagTrend.STEADY : sample.trendIn(topics);
  }

  /**
   * The topics in which a finding's group lags, or may lag. Groups with long ids may share a
   * finding.
   */
  Set<String> topicsOf(Finding finding) {
    Stream<Sampled> groups =
        finding.about().length() < MAX_ID_CHARS
            ? Stream.ofNullable(sampled.get(finding.about()))
            : sampled.values().stream().filter(it -> about(it.group()).equals(finding.about()));
    return groups
        .flatMap(it -> it.group().partitions().stream())
        .filter(it -> it.lag() > 0 || it.end() < 0)
        .map(PartitionLag::topic)
        .collect(Collectors.toSet());
  }

  /** The finding as it would be if the group read only some topics; empty if there were none. */
  Optional<Finding> inTopics(Finding whole, Predicate<String> topics) {
    Sampled sample = sampled.get(whole.about());
    if (sample == null) {
      return Optional.empty();
    }
    GroupLag part = sample.group().inTopics(topics);
    LagTrend trend = sample.trendIn(topics);
    // The id of an awaited transaction is left out, because it may be that of another topic.
    Optional<String> cause =
        trend == LagTrend.STEADY || (trend == LagTrend.STOPPED && whole.trend() != trend)
            ? Optional.empty()
            : Optional.of(trend.name());
    return thresholdOf(part.id())
        .map(it -> it.exceededBy(part))
        .orElse(cause)
        .map(detail -> finding(part, detail));
  }

  private static LagTrend trendOf(LagWindow.Track track, Map<PartitionLag, Wait> waits) {
    Wait wait = waits.isEmpty() ? null : waits.get(track.latest());
    return wait == null ? track.trend() : wait.isOpen() ? LagTrend.WAITING : LagTrend.STEADY;
  }

  /** The {@link Finding#detail} of a group without a threshold; empty if it needs no alert. */
  private Optional<String> causeOf(GroupLag group, LagTrend trend, Map<PartitionLag, Wait> waits) {
    Collection<LagWindow.Track> tracks = window.of(group.id());
    Optional<Finding> before =
        Optional.ofNullable(firing.get(about(group))).filter(it -> it.trend() != LagTrend.STEADY);
    return switch (trend) {
      case GROWING -> Optional.of("");
      case STALLED -> Optional.of(trend.name());
      case WAITING ->
          tracks.stream()
              .map(it -> waits.get(it.latest()))
              .filter(it -> it != null && it.isOpen())
              .map(it -> trend.name() + cut(it.transactionalId()))
              .findFirst();
      case STOPPED ->
          Optional.of(trend.name())
              .filter(_ -> before.isPresent() || window.isStillWritten(group.id()));
      // After a restart or an outage, an alert stays until the window can judge it again.
      case STEADY ->
          before
              .filter(
                  it ->
                      !isKnown(group)
                          || (group.lag() >= it.count()
                              && tracks.stream().allMatch(LagWindow.Track::isNew)))
              .map(Finding::detail);
    };
  }

  /** Stopped groups have a bound of their own, so that abandoned ones crowd out no other alert. */
  private static List<Finding> bounded(List<Finding> found) {
    List<Finding> kept = new ArrayList<>();
    found.stream()
        .collect(Collectors.partitioningBy(it -> it.trend() == LagTrend.STOPPED))
        .values()
        .forEach(some -> some.stream().limit(MAX_FINDINGS).forEach(kept::add));
    if (kept.size() < found.size()) {
      kept.add(Finding.of(Kind.MORE_GROUPS_BEHIND, "", found.size() - kept.size()));
    }
    return kept;
  }

  private Optional<LagThreshold> thresholdOf(String id) {
    return thresholds.values().stream()
        .filter(it -> it.match(id) >= 0)
        .max(Comparator.comparingInt(it -> it.match(id)));
  }

  private static Finding finding(GroupLag group, String detail) {
    long seconds = TimeUnit.MILLISECONDS.toSeconds(group.lagMs());
    return new Finding(Kind.GROUP_BEHIND, about(group), group.lag(), seconds, detail);
  }

  synchronized List<LagThreshold> thresholds() {
    return List.copyOf(thresholds.values());
  }

  synchronized void set(LagThreshold threshold) {
    if (thresholds.size() >= MAX_THRESHOLDS && !thresholds.containsKey(threshold.group())) {
      throw new BadRequestException(
          "there are " + MAX_THRESHOLDS + " thresholds; one that ends in * covers many groups");
    }
    thresholds.put(threshold.group(), threshold);
  }

  synchronized void remove(String group) {
    if (thresholds.remove(group) == null) {
      throw new BadRequestException("there is no threshold for " + group);
    }
  }
}
