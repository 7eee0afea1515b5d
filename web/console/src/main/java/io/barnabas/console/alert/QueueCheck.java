package io.barnabas.console.alert;

import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.observability.status.SharePartitionFigures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the share groups that are writing dead letters on this broker, or are unable to write them.
 */
final class QueueCheck {
  /**
   * The alert resolves after five minutes without dead letters, at one sample every ten seconds.
   */
  static final int QUIET_SAMPLES = 30;

  /**
   * Alerts about blocked dead letters do not resolve in the first minute after startup, when the
   * broker may still be looking for them.
   */
  static final int START_SAMPLES = 6;

  private record Key(String group, String topic, int partition) {}

  private record Burst(long letters, long lastSample) {}

  private final Map<String, Burst> bursts = new TreeMap<>();
  private Map<Key, Long> written = Map.of();
  private long samples;

  /** The topics with new or blocked dead letters in the last sample, by group. */
  private final Map<String, Set<String>> topics = new HashMap<>();

  boolean checks(Finding finding) {
    return finding.kind() == Kind.DEAD_LETTERS
        || (finding.kind() == Kind.DEAD_LETTERS_BLOCKED && samples >= START_SAMPLES);
  }

  /** Records a sample and returns the current findings. */
  List<Finding> add(List<SharePartitionFigures> partitions) {
    samples++;
    topics.clear();
    Map<Key, Long> before = written;
    written = new HashMap<>();
    Map<String, Long> held = new TreeMap<>();
    for (SharePartitionFigures it : partitions) {
      String group =
          it.group().substring(0, Math.min(it.group().length(), GroupCheck.MAX_ID_CHARS));
      Key key = new Key(it.group(), it.topic(), it.partition());
      long now = it.activity().deadLetters();
      long known = before.getOrDefault(key, 0L);
      written.put(key, now);
      // The counter restarts at zero when a share partition is reloaded.
      long letters = now < known ? now : now - known;
      note(group, letters);
      if (letters > 0 || it.isBlocked()) {
        topics.computeIfAbsent(group, _ -> new HashSet<>()).add(it.topic());
      }
      if (it.isBlocked()) {
        held.merge(group, it.archiving(), Long::sum);
      }
    }
    bursts.values().removeIf(it -> samples - it.lastSample() >= QUIET_SAMPLES);
    List<Finding> found = new ArrayList<>();
    held.forEach((group, count) -> found.add(Finding.of(Kind.DEAD_LETTERS_BLOCKED, group, count)));
    bursts.forEach((group, it) -> found.add(Finding.of(Kind.DEAD_LETTERS, group, it.letters())));
    return found.stream().limit(GroupCheck.MAX_FINDINGS).toList();
  }

  Set<String> topicsOf(Finding finding) {
    return topics.getOrDefault(finding.about(), Set.of());
  }

  private void note(String group, long letters) {
    if (letters > 0) {
      bursts.merge(
          group,
          new Burst(letters, samples),
          (old, _) -> new Burst(old.letters() + letters, samples));
    }
  }
}
