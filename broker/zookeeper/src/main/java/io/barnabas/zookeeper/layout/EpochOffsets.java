package io.barnabas.zookeeper.layout;

/**
 * Numbers the records of a cluster that has no log. Each controller counts from the beginning of
 * its epoch, so offsets only grow, and so do the brokers' epochs that are made of them.
 */
public final class EpochOffsets {
  private EpochOffsets() {}

  /** The offset of the image that a controller finds. */
  public static long first(int epoch) {
    return (long) epoch << Integer.SIZE;
  }

  public static int epochOf(long offset) {
    return (int) (offset >> Integer.SIZE);
  }
}
