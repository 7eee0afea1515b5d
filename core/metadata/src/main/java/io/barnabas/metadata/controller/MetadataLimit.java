package io.barnabas.metadata.controller;

import io.barnabas.environment.ResourceBudget;
import io.barnabas.metadata.image.TextSizes;
import io.barnabas.metadata.image.TextSizes.Kind;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Limits the entry count and text size of one kind of metadata, such as ACLs, during one request.
 * Every node loads all metadata at startup, so exceeding the heap would keep nodes down
 * permanently.
 */
final class MetadataLimit {
  /**
   * Many times an entry's real size. Clusters tend to have a lot of one kind of metadata and little
   * of the others.
   */
  private static final int HEAP_BYTES_PER_ENTRY = 8 << 10;

  private static final int HEAP_BYTES_PER_TEXT_BYTE = 32;

  /** An entry has to fit into a batch of the quorum's log, and into a znode. */
  private static final int MAX_GROWTH_BYTES = 256 << 10;

  private final String entries;
  private final long max;
  private final long maxTextBytes;
  private final TextSizes sizes;
  private final Map<Kind, Long> addedBytes = new EnumMap<>(Kind.class);
  private long count;

  MetadataLimit(String entries, long count, TextSizes sizes, ResourceBudget budget) {
    this.entries = entries;
    this.count = count;
    this.sizes = sizes;
    this.max = budget.heapBytes() / HEAP_BYTES_PER_ENTRY;
    this.maxTextBytes = budget.heapBytes() / HEAP_BYTES_PER_TEXT_BYTE;
  }

  /**
   * Counts a new entry.
   *
   * @throws RefusedException if it exceeds a limit
   */
  void add(Kind kind, long textBytes) {
    if (count >= max) {
      throw refused(
          "The controller's heap allows %d %s. Delete some, or add memory."
              .formatted(max, entries));
    }
    grow(kind, textBytes);
    count++;
  }

  /**
   * Counts text added to an existing entry. A change that adds no bytes is always allowed.
   *
   * @throws RefusedException if it exceeds a limit
   */
  void grow(Kind kind, long growthBytes) {
    if (growthBytes > MAX_GROWTH_BYTES) {
      throw refused(
          "This adds %d bytes to one entry, and the limit is %d."
              .formatted(growthBytes, MAX_GROWTH_BYTES));
    }
    long added = addedBytes.getOrDefault(kind, 0L) + growthBytes;
    if (growthBytes > 0 && sizes.bytesOf(kind) + added > maxTextBytes) {
      throw refused(
          "The controller's heap allows %d bytes of names and values in %s. Delete or shorten some, or add memory."
              .formatted(maxTextBytes, kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')));
    }
    addedBytes.put(kind, added);
  }

  /** Returns the highest used fraction among the entry limit and these kinds' text limits. */
  double usage(Kind... kinds) {
    long textBytes = Stream.of(kinds).mapToLong(sizes::bytesOf).max().orElse(0);
    return Math.max(
        (double) count / Math.max(1, max), (double) textBytes / Math.max(1, maxTextBytes));
  }

  private static RefusedException refused(String message) {
    return new RefusedException(ErrorCode.POLICY_VIOLATION, message);
  }
}
