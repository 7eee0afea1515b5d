package io.barnabas.console.alert;

import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.console.group.GroupLag;
import io.barnabas.console.web.BadRequestException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Finds the groups that lag: by their threshold, and by their trend where they have none. */
final class GroupCheck {
  static final int MAX_ID_CHARS = 255;
  static final int MAX_FINDINGS = 500;
  private static final int MAX_THRESHOLDS = 500;

  /** At a sample every ten seconds, a minute decides. */
  private static final int SAMPLES = 6;

  private final LagWindow window = new LagWindow(SAMPLES);
  private final SortedMap<String, LagThreshold> thresholds = new TreeMap<>();

  /** The lag of groups that grew before a restart, which the window has not seen. */
  private final Map<String, Long> grownBefore = new HashMap<>();

  GroupCheck(List<LagThreshold> thresholds, List<Finding> firing) {
    thresholds.forEach(it -> this.thresholds.put(it.group(), it));
    firing.stream()
        .filter(it -> it.kind() == Kind.GROUP_BEHIND && it.detail().isEmpty())
        .forEach(it -> grownBefore.put(it.about(), it.count()));
  }

  static String about(GroupLag group) {
    return group.id().substring(0, Math.min(group.id().length(), MAX_ID_CHARS));
  }

  /** Whether the end offset of each of its partitions could be read. */
  static boolean isKnown(GroupLag group) {
    return group.partitions().stream().allMatch(partition -> partition.end() >= 0);
  }

  /** Takes a sample of all groups. */
  synchronized List<Finding> add(List<GroupLag> groups) {
    Set<String> growing = window.add(groups).stream().map(GroupLag::id).collect(Collectors.toSet());
    List<Finding> found = new ArrayList<>();
    for (GroupLag group : groups) {
      boolean grows = staysGrown(group) || growing.contains(group.id());
      Optional<LagThreshold> threshold = thresholdOf(group.id());
      if (threshold.isPresent()) {
        threshold.get().exceededBy(group).ifPresent(limit -> found.add(finding(group, limit)));
      } else if (grows) {
        found.add(finding(group, ""));
      }
    }
    int excess = found.size() - MAX_FINDINGS;
    if (excess > 0) {
      found.subList(MAX_FINDINGS, found.size()).clear();
      found.add(Finding.of(Kind.MORE_GROUPS_BEHIND, "", excess));
    }
    return found;
  }

  private boolean staysGrown(GroupLag group) {
    if (isKnown(group)) {
      grownBefore.computeIfPresent(about(group), (_, lag) -> group.lag() < lag ? null : lag);
    }
    return grownBefore.containsKey(about(group));
  }

  private Optional<LagThreshold> thresholdOf(String id) {
    return thresholds.values().stream()
        .filter(it -> it.match(id) >= 0)
        .max(Comparator.comparingInt(it -> it.match(id)));
  }

  private static Finding finding(GroupLag group, String limit) {
    long seconds = TimeUnit.MILLISECONDS.toSeconds(group.lagMs());
    return new Finding(Kind.GROUP_BEHIND, about(group), group.lag(), seconds, limit);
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
