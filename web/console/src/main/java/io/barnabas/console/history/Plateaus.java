package io.barnabas.console.history;

import io.barnabas.console.group.GroupLag;
import io.barnabas.console.group.PartitionLag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Picks the samples that are worth a row. While a group's lag stays the same, only the first and
 * the last sample are: a line between them shows all the others.
 */
record Plateaus(Map<String, Plateau> byGroup, List<Sample> due) {
  /** A long plateau gets a row now and then, since old rows are deleted. */
  static final long MAX_GAP_MS = TimeUnit.HOURS.toMillis(6);

  static final Plateaus NONE = new Plateaus(Map.of(), List.of());

  record Sample(long atMs, GroupLag group) {}

  record Plateau(long writtenMs, Sample latest) {
    boolean isWritten() {
      return writtenMs == latest.atMs();
    }
  }

  /** The state after a sample of all groups, once its {@link #due} are written. */
  Plateaus after(long atMs, List<GroupLag> groups) {
    Map<String, Plateau> ended = new HashMap<>(byGroup);
    Plateaus next = new Plateaus(new HashMap<>(), new ArrayList<>());
    for (GroupLag group : groups) {
      Sample sample = new Sample(atMs, group);
      Plateau before = byGroup.get(group.id());
      long writtenMs = atMs;
      if (before != null && isLevel(before.latest().group(), group)) {
        ended.remove(group.id());
        writtenMs = atMs - before.writtenMs() < MAX_GAP_MS ? before.writtenMs() : atMs;
      }
      if (writtenMs == atMs) {
        next.due.add(sample);
      }
      next.byGroup.put(group.id(), new Plateau(writtenMs, sample));
    }
    ended.values().stream().filter(it -> !it.isWritten()).forEach(it -> next.due.add(it.latest()));
    return next;
  }

  /** The end of a group's plateau, which has no row yet. */
  Optional<Sample> unwritten(String group) {
    return Optional.ofNullable(byGroup.get(group))
        .filter(it -> !it.isWritten())
        .map(Plateau::latest);
  }

  /** The age of the same unread record grows with the clock, and so on a straight line. */
  private static boolean isLevel(GroupLag before, GroupLag now) {
    if (before.partitions().size() != now.partitions().size()) {
      return false;
    }
    for (int i = 0; i < now.partitions().size(); i++) {
      PartitionLag was = before.partitions().get(i);
      PartitionLag is = now.partitions().get(i);
      if (!was.topic().equals(is.topic())
          || was.partition() != is.partition()
          || was.lag() != is.lag()
          || (is.lag() > 0 && was.committed() != is.committed())) {
        return false;
      }
    }
    return true;
  }
}
