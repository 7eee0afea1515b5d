package io.barnabas.metadata.store;

/**
 * The end of a metadata log. Ordered as Raft compares logs: by epoch, then by offset.
 *
 * @param epoch the epoch of the last record
 * @param offset the offset after the last record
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
