package io.barnabas.metadata.mirror;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.primitive.TaggedFields;
import java.util.List;
import java.util.Map;

/**
 * Marks an auto-created topic whose name a link selects. If the source later gets a topic of that
 * name, the link may take over this topic while it is empty. In CreateTopics the mark is a tagged
 * field.
 */
public final class MirrorPlaceholder {
  /** Far above any tag that Kafka will assign. */
  private static final int TAG = 10_020;

  private MirrorPlaceholder() {}

  public static void mark(CreatableTopic topic, String link) {
    topic.unknownTaggedFields(List.of(TaggedFields.ofText(TAG, link)));
  }

  /** Copies the mark, if any, from a CreateTopics request to the new topic's state entries. */
  public static void addTo(Map<String, String> stored, CreatableTopic topic, ClusterImage image) {
    TaggedFields.findText(topic.unknownTaggedFields(), TAG)
        .flatMap(link -> MirrorLink.of(image, link))
        .ifPresent(it -> MirrorSchema.PLACEHOLDER.write(stored, it.name()));
  }

  /** Whether a topic has the mark of a link, and has never been a mirror. */
  public static boolean isFor(String link, ClusterImage image, String topic) {
    return MirrorSchema.PLACEHOLDER.read(image.state(ConfigResource.ofTopic(topic))).equals(link)
        && MirrorTopic.of(image, topic).isEmpty();
  }
}
