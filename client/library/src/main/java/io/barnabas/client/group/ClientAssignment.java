package io.barnabas.client.group;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.MessageReader;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.message.ConsumerProtocolAssignment;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;

/**
 * Reads and writes what the leader of a classic group gives a member, in the bytes that the broker
 * passes on.
 *
 * <p>Internal: applications have no use for it.
 */
public final class ClientAssignment {
  /** The first version has all that is used here, and every consumer reads it. */
  private static final short WRITTEN_VERSION = 1;

  private ClientAssignment() {}

  /**
   * The partitions in an assignment. No bytes mean none; a newer version begins like the newest
   * that is known.
   *
   * @throws ClientException if the bytes are not an assignment
   */
  public static List<TopicPartition> read(ByteBuffer bytes) {
    if (!bytes.hasRemaining()) {
      return List.of();
    }
    try {
      MessageReader in = new MessageReader(bytes.duplicate());
      var assignment = ConsumerProtocolAssignment.read(in, readableVersion(in.readShort()));
      return ByTopic.partitions(
          assignment.assignedPartitions(), it -> it.topic(), it -> it.partitions());
    } catch (MalformedMessageException e) {
      throw new ClientException("a group's assignment can't be read: " + e.getMessage(), e);
    }
  }

  private static short readableVersion(short version) {
    return (short) Math.min(version, ConsumerProtocolAssignment.HIGHEST_VERSION);
  }

  /** The bytes of an assignment. */
  public static ByteBuffer write(Collection<TopicPartition> partitions) {
    MessageWriter out = new MessageWriter();
    out.writeShort(WRITTEN_VERSION);
    new ConsumerProtocolAssignment()
        .assignedPartitions(
            ByTopic.indexes(
                partitions,
                (name, all) ->
                    new ConsumerProtocolAssignment.TopicPartition().topic(name).partitions(all)))
        .write(out, WRITTEN_VERSION);
    return out.toOutbound().bytes();
  }
}
