package io.barnabas.simulator;

import io.barnabas.protocol.coordinator.OffsetCommitValue;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state that applications would see after restoring one restore point.
 *
 * @param isComplete false if partitions may be missing or saved at different times
 * @param logs the logs by partition name
 * @param offsets the committed offsets as saved; a restore lowers any offset beyond its log's end
 */
public record SavedState(
    String name,
    boolean isComplete,
    Map<String, Log> logs,
    Map<Bookmark, OffsetCommitValue> offsets) {
  /** Throws {@link Violation} if a saved state breaks a guarantee given to an application. */
  public interface Rule {
    void check(SavedState state);
  }

  /**
   * One partition.
   *
   * @param records what a consumer with {@code read_committed} gets, by offset
   */
  public record Log(long startOffset, long endOffset, NavigableMap<Long, Item> records) {}

  public record Item(@Nullable ByteBuffer key, @Nullable ByteBuffer value) {}

  public record Bookmark(String group, String topic, int partition) {}

  /** Returns an empty log if the partition is missing. */
  public Log log(String topic, int partition) {
    return logs.getOrDefault(topic + "-" + partition, new Log(0, 0, new TreeMap<>()));
  }

  /** Returns the committed offset, or -1 if the group has none. */
  public long offset(Bookmark bookmark) {
    OffsetCommitValue found = offsets.get(bookmark);
    return found == null ? -1 : found.offset();
  }

  public void requireAcknowledged(String topic, int partition, long endOffset) {
    long savedEnd = log(topic, partition).endOffset();
    require(
        !isComplete || savedEnd >= endOffset,
        () ->
            "ends %s-%d at %d, but %d was acknowledged"
                .formatted(topic, partition, savedEnd, endOffset));
  }

  public void require(boolean holds, Supplier<String> otherwise) {
    if (!holds) {
      throw new Violation(name + " " + otherwise.get());
    }
  }
}
