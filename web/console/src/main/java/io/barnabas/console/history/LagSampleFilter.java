package io.barnabas.console.history;

import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.group.PartitionLag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Chooses which lag samples to store. For a plateau, a period of constant lag, only the first and
 * last samples are stored, because the rest lie on the line between them.
 *
 * <p>A time without samples would look the same. So a sample that follows such a gap is preceded by
 * an {@linkplain LagPoint#isUnknown unknown point}.
 */
record LagSampleFilter(Map<String, Plateau> byGroup, List<Sample> due) {
  /** A long plateau gets a row at least this often, because old rows are deleted. */
  static final long MAX_GAP_MS = TimeUnit.HOURS.toMillis(6);

  /** A longer time between two samples is a gap. */
  static final long MAX_PAUSE_MS = TimeUnit.MINUTES.toMillis(1);

  static final LagSampleFilter NONE = new LagSampleFilter(Map.of(), List.of());

  record Sample(long atMs, GroupLag group) {
    LagPoint point() {
      return LagPoint.of(atMs, group.partitions());
    }
  }

  record Plateau(long writtenMs, Sample latest) {
    boolean isWritten() {
      return writtenMs == latest.atMs();
    }
  }

  /**
   * Returns the state after a sample of all groups. The caller must write that state's {@link #due}
   * samples.
   */
  LagSampleFilter after(long atMs, List<GroupLag> groups) {
    Map<String, Plateau> ended = new HashMap<>(byGroup);
    LagSampleFilter next = new LagSampleFilter(new HashMap<>(), new ArrayList<>());
    for (GroupLag group : groups) {
      Sample sample = new Sample(atMs, group);
      Plateau before = byGroup.get(group.id());
      long writtenMs = atMs;
      if (before == null || atMs - before.latest().atMs() > MAX_PAUSE_MS) {
        next.due.add(new Sample(atMs - 1, new GroupLag(group.id(), "", "", List.of(), List.of())));
      } else if (isLevel(before.latest().group(), group)) {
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

  /** The latest sample of a group's plateau, if it has not been stored yet. */
  Optional<Sample> unwritten(String group) {
    return Optional.ofNullable(byGroup.get(group))
        .filter(it -> !it.isWritten())
        .map(Plateau::latest);
  }

  /**
   * Whether the lag is unchanged. The age of the oldest unread record is ignored, because it grows
   * linearly while that record stays the same.
   */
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
