package io.barnabas.protocol.mirror;

import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.TaggedFields;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A tagged field in CreateTopics that makes the new topic a mirror.
 *
 * @param sourceTopicId zero if the source has no topic ids
 */
public record MirrorOrigin(String link, Uuid sourceTopicId) {
  /** Far above any tag that Kafka will assign. */
  private static final int TAG = 10_001;

  public static boolean isIn(CreatableTopic topic) {
    return TaggedFields.has(topic.unknownTaggedFields(), TAG);
  }

  public static Optional<MirrorOrigin> in(CreatableTopic topic) {
    return TaggedFields.find(topic.unknownTaggedFields(), TAG)
        .map(it -> SizedFields.decode(it, 0, MirrorCodec::readMirrorOrigin));
  }

  public CreatableTopic addTo(CreatableTopic topic) {
    byte[] bytes = SizedFields.encode(out -> MirrorCodec.writeMirrorOrigin(out, this));
    return topic.unknownTaggedFields(List.of(new RawTaggedField(TAG, ByteBuffer.wrap(bytes))));
  }
}
