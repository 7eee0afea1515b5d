package io.barnabas.cli.trial;

import java.util.BitSet;

/**
 * Compares what a partition holds with what it has acknowledged. Unacknowledged records may be
 * there or not.
 */
final class PartitionCheck {
  private final BitSet acknowledged;
  final BitSet lost;
  final BitSet repeated = new BitSet();
  final BitSet reordered = new BitSet();
  private long highest = -1;

  PartitionCheck(BitSet acknowledged) {
    this.acknowledged = acknowledged;
    lost = (BitSet) acknowledged.clone();
  }

  /** Takes the records in the order of their offsets. */
  void onRecord(long sequence) {
    if (sequence >= acknowledged.length() || !acknowledged.get((int) sequence)) {
      return;
    }
    if (!lost.get((int) sequence)) {
      repeated.set((int) sequence);
    } else if (sequence < highest) {
      reordered.set((int) sequence);
    }
    lost.clear((int) sequence);
    highest = Math.max(highest, sequence);
  }
}
