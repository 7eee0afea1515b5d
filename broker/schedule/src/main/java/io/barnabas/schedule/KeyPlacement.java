package io.barnabas.schedule;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Which partitioners could have chosen this partition for its records. A <em>placement</em> is a
 * set of bits that hold for all of some records. If the placements of two partitions share a
 * partitioner, no key is in both. Confined to one shard.
 */
final class KeyPlacement {
  static final int OF_NO_RECORDS = 0xff;

  // Three bits for each KeyHash of a plain key, and three for a key in JSON quotes.
  private static final int QUOTED_SHIFT = 3;
  private static final int HASHES = 0x3f;
  private static final int KEYED = 0x40;
  private static final int KEYLESS = 0x80;

  private final int partition;
  private final int partitions;
  private int ofIds = OF_NO_RECORDS;
  private int ofKeys = OF_NO_RECORDS;
  private boolean hasUnknownPartitioner;

  KeyPlacement(int partition, int partitions) {
    this.partition = partition;
    this.partitions = partitions;
  }

  static boolean mayShareKeys(int one, int other) {
    return (one & other & HASHES) == 0;
  }

  static boolean hasOnlyKeyedRecords(int placement) {
    return (placement & (KEYED | KEYLESS)) == KEYED;
  }

  static boolean hasKeylessRecords(int placement) {
    return (placement & KEYED) == 0;
  }

  /** Narrows a placement by one more record in this partition. */
  int with(int placement, @Nullable ByteBuffer key) {
    if (key == null) {
      return placement & KEYLESS;
    }
    int shift = IdTable.Id.isQuoted(key) ? QUOTED_SHIFT : 0;
    return placement & (KEYED | (matching(placement >> shift, key) << shift));
  }

  private int matching(int candidates, ByteBuffer key) {
    int found = 0;
    for (KeyHash hash : KeyHash.ALL) {
      if ((candidates & hash.bit) != 0
          && (partitions == 1 || hash.partitionOf(key, partitions) == partition)) {
        found |= hash.bit;
      }
    }
    return found;
  }

  /** The placement of the records with an id that this leader has seen, or is about to append. */
  int ofIds() {
    return ofIds;
  }

  void noteIds(int placement) {
    ofIds &= placement;
  }

  void noteKey(ByteBuffer key) {
    ofKeys = matching(ofKeys, key);
    hasUnknownPartitioner = hasUnknownPartitioner || (ofKeys == 0 && matching(HASHES, key) == 0);
  }

  /** The partitioner that the key's producer most likely has. */
  KeyHash hashOf(ByteBuffer key) {
    int candidates = ofKeys != 0 || hasUnknownPartitioner ? ofKeys : matching(HASHES, key);
    return KeyHash.ALL.stream()
        .filter(it -> (candidates & it.bit) != 0)
        .findFirst()
        .orElse(KeyHash.MURMUR2);
  }
}
