package io.barnabas.metadata.election;

import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerHeartbeatResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a broker tells the controller in a tagged field of each heartbeat. Kafka neither sends nor
 * reads it.
 *
 * @param unreachable the leaders from which the broker can't fetch
 * @param isPatient whether its shutdown is to wait for a replica that has left an ISR unseen
 */
public record BrokerReport(boolean hasSlowDisk, boolean isPatient, Set<Integer> unreachable) {
  private static final int TAG = 10_002;
  private static final int RETURNS_TAG = 10_000;

  public RawTaggedField field() {
    return new RawTaggedField(
        TAG, encode((hasSlowDisk ? 1 : 0) | (isPatient ? 2 : 0), unreachable));
  }

  public static Optional<BrokerReport> in(BrokerHeartbeatRequest heartbeat) {
    return content(heartbeat.unknownTaggedFields(), TAG)
        .map(
            it -> {
              byte flags = it.get();
              return new BrokerReport((flags & 1) != 0, (flags & 2) != 0, ids(it));
            });
  }

  /**
   * The controller's response to a report. It shows that the controller knows {@link
   * io.barnabas.protocol.IsrChangeReason}.
   *
   * @param returns the brokers to which this one is to give their preferred leaderships back
   */
  public static RawTaggedField reply(Set<Integer> returns) {
    return new RawTaggedField(RETURNS_TAG, encode(0, returns));
  }

  /** Empty if the controller has ignored the report. */
  public static Optional<Set<Integer>> returnsIn(BrokerHeartbeatResponse response) {
    return content(response.unknownTaggedFields(), RETURNS_TAG).map(it -> ids(it.position(1)));
  }

  private static ByteBuffer encode(int flags, Set<Integer> brokers) {
    ByteBuffer bytes = ByteBuffer.allocate(1 + Integer.BYTES * brokers.size()).put((byte) flags);
    brokers.stream().sorted().forEach(bytes::putInt);
    return bytes.flip();
  }

  private static Optional<ByteBuffer> content(List<RawTaggedField> fields, int tag) {
    return TaggedFields.find(fields, tag).filter(ByteBuffer::hasRemaining);
  }

  private static Set<Integer> ids(ByteBuffer bytes) {
    Set<Integer> ids = new TreeSet<>();
    while (bytes.remaining() >= Integer.BYTES) {
      ids.add(bytes.getInt());
    }
    return ids;
  }
}
