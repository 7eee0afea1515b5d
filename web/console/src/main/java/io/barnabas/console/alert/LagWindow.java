package io.barnabas.console.alert;

import io.barnabas.console.group.GroupLag;
import io.barnabas.console.group.PartitionLag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Says which groups fall behind. No number is set for that: a group does if over the last samples
 * the lag of one of its partitions was never gone, never shrank, and has grown. It still does as
 * long as the lag is not smaller than it was at the beginning of the window.
 */
final class LagWindow {
  private final int samples;
  private final Map<String, Deque<Long>> lags = new HashMap<>();
  private final Set<String> growing = new HashSet<>();

  /**
   * @param samples how many decide
   */
  LagWindow(int samples) {
    this.samples = samples;
  }

  /** Adds a sample of all groups, and gives those that fall behind. */
  List<GroupLag> add(List<GroupLag> groups) {
    Map<String, Deque<Long>> seen = new HashMap<>();
    List<GroupLag> behind = new ArrayList<>();
    for (GroupLag group : groups) {
      boolean fallsBehind = false;
      for (PartitionLag partition : group.partitions()) {
        String name = group.id() + "\0" + partition.topic() + "\0" + partition.partition();
        Deque<Long> window = lags.getOrDefault(name, new ArrayDeque<>());
        window.add(partition.lag());
        if (window.size() > samples) {
          window.remove();
        }
        seen.put(name, window);
        fallsBehind |= window.size() == samples && isBehind(name, window);
      }
      if (fallsBehind) {
        behind.add(group);
      }
    }
    lags.clear();
    lags.putAll(seen);
    growing.retainAll(seen.keySet());
    return behind;
  }

  private boolean isBehind(String partition, Deque<Long> window) {
    boolean stays =
        growing.contains(partition)
            && window.getLast() > 0
            && window.getLast() >= window.getFirst();
    if (stays || grows(window)) {
      growing.add(partition);
      return true;
    }
    growing.remove(partition);
    return false;
  }

  private static boolean grows(Deque<Long> window) {
    long before = 1;
    for (long lag : window) {
      if (lag < before) {
        return false;
      }
      before = lag;
    }
    return window.getLast() > window.getFirst();
  }
}
