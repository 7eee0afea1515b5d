package io.barnabas.metadata.store;

/**
 * Where a metadata log ends. Ordered as Raft compares logs: by epoch, then by offset.
 *
 * @param epoch of the last record
 * @param offset behind the last record
 */
public record LogEnd(int epoch, long offset) {
  public static final LogEnd EMPTY = new LogEnd(0, 0);

  public boolean isBefore(LogEnd other) {
    return epoch != other.epoch ? epoch < other.epoch : offset < other.offset;
  }

  @Override
  public String toString() {
    return "offset " + offset + " of epoch " + epoch;
  }
}
