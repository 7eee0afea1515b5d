package io.barnabas.metadata.session;

import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.primitive.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A tagged field of BrokerHeartbeat with the brokers that the sender can't reach. Kafka neither
 * sends nor reads it.
 */
public record PeerReport(Set<Integer> unreachable) {
  private static final int TAG = 10_000;

  public RawTaggedField field() {
    ByteBuffer ids = ByteBuffer.allocate(Integer.BYTES * unreachable.size());
    unreachable.forEach(ids::putInt);
    return new RawTaggedField(TAG, ids.flip());
  }

  static Optional<PeerReport> in(BrokerHeartbeatRequest heartbeat) {
    for (RawTaggedField field : heartbeat.unknownTaggedFields()) {
      if (field.tag() == TAG) {
        Set<Integer> ids = new TreeSet<>();
        for (ByteBuffer bytes = field.bytes().duplicate(); bytes.remaining() >= Integer.BYTES; ) {
          ids.add(bytes.getInt());
        }
        return Optional.of(new PeerReport(ids));
      }
    }
    return Optional.empty();
  }
}
