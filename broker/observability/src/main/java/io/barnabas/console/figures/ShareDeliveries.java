package io.barnabas.console.figures;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * What only the leader knows of a share partition. It adds this to its partitions in a
 * DescribeShareGroupOffsets response if the request has the field {@link #TAG}, which Kafka skips.
 *
 * @see SharePartitionFigures
 */
public record ShareDeliveries(long inFlight, long retrying, long archiving, boolean isBlocked) {
  public static final int TAG = 10_000;
  public static final ShareDeliveries NONE = new ShareDeliveries(0, 0, 0, false);

  private static final int BYTES = 3 * Long.BYTES + 1;

  public ByteBuffer toBytes() {
    return ByteBuffer.allocate(BYTES)
        .putLong(inFlight)
        .putLong(retrying)
        .putLong(archiving)
        .put((byte) (isBlocked ? 1 : 0))
        .flip();
  }

  /** A later release may append to it. */
  public static Optional<ShareDeliveries> of(ByteBuffer field) {
    ByteBuffer bytes = field.duplicate();
    return bytes.remaining() < BYTES
        ? Optional.empty()
        : Optional.of(
            new ShareDeliveries(
                bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.get() != 0));
  }
}
