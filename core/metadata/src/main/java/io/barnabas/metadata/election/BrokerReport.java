package io.barnabas.metadata.election;

import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerHeartbeatResponse;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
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
  private static final int HAND_OVERS_TAG = 10_000;
  private static final int PARTITION_BYTES = 2 * Long.BYTES + Integer.BYTES;

  public RawTaggedField field() {
    ByteBuffer bytes = ByteBuffer.allocate(1 + Integer.BYTES * unreachable.size());
    bytes.put((byte) ((hasSlowDisk ? 1 : 0) | (isPatient ? 2 : 0)));
    unreachable.stream().sorted().forEach(bytes::putInt);
    return new RawTaggedField(TAG, bytes.flip());
  }

  public static Optional<BrokerReport> in(BrokerHeartbeatRequest heartbeat) {
    return TaggedFields.find(heartbeat.unknownTaggedFields(), TAG)
        .filter(ByteBuffer::hasRemaining)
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
   * @param handOvers the partitions that the broker is to hand over to their preferred replicas
   */
  public static RawTaggedField reply(Set<PartitionId> handOvers) {
    ByteBuffer bytes = ByteBuffer.allocate(PARTITION_BYTES * handOvers.size());
    for (PartitionId it : handOvers) {
      bytes.putLong(it.topicId().mostSignificantBits());
      bytes.putLong(it.topicId().leastSignificantBits()).putInt(it.number());
    }
    return new RawTaggedField(HAND_OVERS_TAG, bytes.flip());
  }

  /** Empty if the controller has ignored the report. */
  public static Optional<List<PartitionId>> handOversIn(BrokerHeartbeatResponse response) {
    return TaggedFields.find(response.unknownTaggedFields(), HAND_OVERS_TAG)
        .map(
            bytes -> {
              List<PartitionId> partitions = new ArrayList<>();
              while (bytes.remaining() >= PARTITION_BYTES) {
                Uuid topicId = new Uuid(bytes.getLong(), bytes.getLong());
                partitions.add(new PartitionId(topicId, bytes.getInt()));
              }
              return partitions;
            });
  }

  private static Set<Integer> ids(ByteBuffer bytes) {
    Set<Integer> ids = new TreeSet<>();
    while (bytes.remaining() >= Integer.BYTES) {
      ids.add(bytes.getInt());
    }
    return ids;
  }
}
