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
 * Counts one kind of metadata, such as ACLs, and its text during one request. Every node holds all
 * of it, also at its start, so more than fits would keep nodes down for good.
 */
final class MetadataLimit {
  /** Many times what an entry takes: clusters have much of one kind, and little of the others. */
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
   * Counts a new entry in.
   *
   * @throws RefusedException if there is no room for it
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
   * Counts text in that comes without a new entry. What does not grow is always allowed.
   *
   * @throws RefusedException if there is no room for it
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

  /** The used fraction of the entries, or of the text of one of these kinds if that is more. */
  double usage(Kind... kinds) {
    long textBytes = Stream.of(kinds).mapToLong(sizes::bytesOf).max().orElse(0);
    return Math.max(
        (double) count / Math.max(1, max), (double) textBytes / Math.max(1, maxTextBytes));
  }

  private static RefusedException refused(String message) {
    return new RefusedException(ErrorCode.POLICY_VIOLATION, message);
  }
}
