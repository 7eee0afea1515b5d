package io.barnabas.log;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Remembers when batches arrived whose timestamps were already old, so that retention counts from
 * their arrival. A log whose batches came in time has no marks, and no file. To be used on the
 * shard that owns the log.
 */
public final class LateArrivals {
  /** The name of the file in the partition's folder. */
  public static final String FILE_NAME = "late-arrival-checkpoint";

  private static final int MAX_MARKS = 64;

  /** Lateness and the age of a mark may each be off by this fraction of the retention. */
  private static final int STEPS = 16;

  private static final long MIN_STEP_MS = 100;
  private static final long MAX_DELAY_MS = 60_000;
  private static final long UNLIMITED_STEP_MS = 86_400_000;

  /** Late batches from this offset up to the next mark had all arrived by this time. */
  public record Mark(long startOffset, long timeMs) {}

  private final NavigableMap<Long, Long> marks = new TreeMap<>();

  /** The file dates its last mark ahead to this time, so that few appends have to write it. */
  private long savedUntilMs;

  private boolean isSaved = true;

  /** Notes a batch that is about to be appended. Does nothing unless the batch is late. */
  public void note(long offset, long timestampMs, long nowMs, long retentionMs) {
    long stepMs = retentionMs < 0 ? UNLIMITED_STEP_MS : Math.max(MIN_STEP_MS, retentionMs / STEPS);
    if (timestampMs < 0 || nowMs - timestampMs <= Math.min(stepMs, MAX_DELAY_MS)) {
      return;
    }
    if (!marks.isEmpty()
        && marks.lastKey() <= offset
        && nowMs <= savedUntilMs
        && savedUntilMs - nowMs <= stepMs) {
      marks.merge(marks.lastKey(), nowMs, Math::max);
      return;
    }
    marks.tailMap(offset).clear(); // those of a truncated end
    marks.put(offset, nowMs);
    savedUntilMs = nowMs + stepMs;
    isSaved = false;
    mergeOldest();
  }

  /** Adds the marks of the replica from which this log is copied. */
  public void adopt(List<Mark> others) {
    for (Mark mark : others) {
      Map.Entry<Long, Long> known = marks.floorEntry(mark.startOffset());
      if (known == null || known.getValue() < mark.timeMs()) {
        boolean isLast = !marks.isEmpty() && marks.lastKey() == mark.startOffset();
        marks.put(mark.startOffset(), mark.timeMs());
        if (!isLast || mark.timeMs() > savedUntilMs) {
          savedUntilMs = mark.timeMs() + MAX_DELAY_MS;
          isSaved = false;
        }
      }
    }
    mergeOldest();
  }

  private void mergeOldest() {
    while (marks.size() > MAX_MARKS) {
      long second = Objects.requireNonNull(marks.higherKey(marks.firstKey()));
      marks.merge(marks.firstKey(), Objects.requireNonNull(marks.remove(second)), Math::max);
    }
  }

  /** When the last late batch below an offset arrived; -1 if there is none. */
  public long latestBelow(long endOffset, long nowMs) {
    // A mark that was dated ahead, or by a wrong clock, must not hold the log back for longer.
    marks.replaceAll((_, timeMs) -> Math.min(timeMs, nowMs));
    return marks.headMap(endOffset).values().stream().reduce(-1L, Math::max);
  }

  public List<Mark> marks() {
    return marks.isEmpty()
        ? List.of()
        : marks.entrySet().stream().map(it -> new Mark(it.getKey(), it.getValue())).toList();
  }

  public boolean isSaved() {
    return isSaved;
  }

  /** Returns the content that the caller has to write into the file. */
  public ByteBuffer save() {
    isSaved = true;
    NavigableMap<Long, Long> stored = new TreeMap<>(marks);
    stored.merge(stored.lastKey(), savedUntilMs, Math::max);
    return CheckpointFormat.encode(
        stored.entrySet().stream().map(it -> it.getKey() + " " + it.getValue()).toList());
  }

  public static LateArrivals decode(Path file, ByteBuffer content) throws MalformedFileException {
    LateArrivals arrivals = new LateArrivals();
    for (String[] fields : CheckpointFormat.decode(file, content, 2)) {
      arrivals.marks.put(
          CheckpointFormat.number(file, fields[0], 0), CheckpointFormat.number(file, fields[1], 0));
    }
    return arrivals;
  }

  /** Stands in for a corrupt file: every record gets its full retention from now on. */
  public static LateArrivals unknown() {
    LateArrivals arrivals = new LateArrivals();
    arrivals.marks.put(0L, Long.MAX_VALUE);
    arrivals.isSaved = false;
    return arrivals;
  }
}
