package io.barnabas.metadata.controller;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.metadata.PartitionRecord;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The id and initial epoch of a topic restored from the bucket, sent as a tagged field in
 * CreateTopics.
 *
 * @param epoch higher than every leader epoch and partition epoch that the topic has had
 */
public record RestoredTopic(Uuid id, int epoch) {
  /** Far above any tag that Kafka will assign. */
  private static final int TAG = 10_000;

  private static final int SIZE_TAG = 10_010;
  private static final int BYTES = 20;
  private static final byte RECOVERING = 1;

  public static boolean isIn(CreatableTopic topic) {
    return TaggedFields.has(topic.unknownTaggedFields(), TAG);
  }

  static Optional<RestoredTopic> in(CreatableTopic topic, ClusterImage image) {
    return TaggedFields.find(topic.unknownTaggedFields(), TAG).map(it -> decode(it, image));
  }

  private static RestoredTopic decode(ByteBuffer in, ClusterImage image) {
    if (in.remaining() == BYTES) {
      var topic = new RestoredTopic(new Uuid(in.getLong(), in.getLong()), in.getInt());
      if (topic.epoch > 0
          && topic.epoch < Integer.MAX_VALUE / 2
          && topic.id.mostSignificantBits() != 0
          && image.topics().find(topic.id) == null) {
        return topic;
      }
    }
    throw RefusedException.invalidRequest("A restored topic needs an unused id and a valid epoch.");
  }

  /**
   * Adds the tagged field, and also requests a {@link io.barnabas.metadata.image.RetentionHold}.
   */
  public CreatableTopic addTo(CreatableTopic topic, long restoredBytes) {
    var size = TaggedFields.ofLong(SIZE_TAG, restoredBytes);
    return topic.unknownTaggedFields(List.of(addTo(topic).unknownTaggedFields().getFirst(), size));
  }

  static long restoredBytes(CreatableTopic topic) {
    return isIn(topic)
        ? TaggedFields.findLong(topic.unknownTaggedFields(), SIZE_TAG).orElse(0L)
        : 0;
  }

  public CreatableTopic addTo(CreatableTopic topic) {
    ByteBuffer bytes =
        ByteBuffer.allocate(BYTES)
            .putLong(id.mostSignificantBits())
            .putLong(id.leastSignificantBits());
    return topic.unknownTaggedFields(List.of(new RawTaggedField(TAG, bytes.putInt(epoch).flip())));
  }

  /**
   * Starts the partition as RECOVERING (KIP-704), which makes a replica without local files look
   * for its log in the bucket.
   */
  public PartitionRecord begin(PartitionRecord partition) {
    return partition
        .topicId(id)
        .isr(List.of(partition.leader()))
        .leaderEpoch(epoch)
        .partitionEpoch(epoch)
        .leaderRecoveryState(RECOVERING);
  }
}
