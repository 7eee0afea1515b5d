package io.barnabas.observability.status;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A share partition's delivery counts, which only its leader knows. The leader adds them to a
 * DescribeShareGroupOffsets response if the request has the tagged field {@link #TAG}, which Kafka
 * ignores.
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

  /** Ignores trailing bytes, because a later release may append fields. */
  public static Optional<ShareDeliveries> of(ByteBuffer field) {
    ByteBuffer bytes = field.duplicate();
    return bytes.remaining() < BYTES
        ? Optional.empty()
        : Optional.of(
            new ShareDeliveries(
                bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.get() != 0));
  }
}
