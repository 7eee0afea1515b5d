package io.barnabas.protocol.mirror;

import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Makes a new topic a mirror. In CreateTopics it is a tagged field.
 *
 * @param sourceTopicId zero if the source has none
 */
public record MirrorOrigin(String link, Uuid sourceTopicId) {
  /** Far above what Kafka will number. */
  private static final int TAG = 10_001;

  public static boolean isIn(CreatableTopic topic) {
    return topic.unknownTaggedFields().stream().anyMatch(it -> it.tag() == TAG);
  }

  public static Optional<MirrorOrigin> in(CreatableTopic topic) {
    return topic.unknownTaggedFields().stream()
        .filter(it -> it.tag() == TAG)
        .findFirst()
        .map(it -> SizedFields.decode(it.bytes(), 0, MirrorCodec::readMirrorOrigin));
  }

  public CreatableTopic addTo(CreatableTopic topic) {
    byte[] bytes = SizedFields.encode(out -> MirrorCodec.writeMirrorOrigin(out, this));
    return topic.unknownTaggedFields(List.of(new RawTaggedField(TAG, ByteBuffer.wrap(bytes))));
  }
}
