package io.barnabas.metadata.mirror;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.mirror.LinkSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Records the mirror topics that one request deletes, so that their links don't recreate them. */
public final class DeletedMirrors {
  private final ClusterImage image;
  private final Map<String, Predicate<String>> chosen = new HashMap<>();
  private long bytes;

  public DeletedMirrors(ClusterImage image) {
    this.image = image;
    bytes = LinkChange.bytesOf(image.state(ConfigResource.ALL_BROKERS));
  }

  /** Returns the records to commit with a topic's deletion. */
  public List<Message> note(String topic) {
    String link = MirrorTopic.of(image, topic).map(MirrorTopic::link).orElse(null);
    if (link == null
        || !chosen
            .computeIfAbsent(
                link,
                it -> MirrorLink.of(image, it).map(MirrorLink::possibleTopics).orElse(_ -> false))
            .test(topic)) {
      return List.of();
    }
    Map<String, String> note = new HashMap<>();
    MirrorSchema.DELETED.at(topic).below(MirrorLink.prefix(link)).write(note, true);
    bytes += LinkChange.bytesOf(note);
    LinkChange.allow(
        bytes <= LinkChange.MAX_BYTES,
        "The mirror "
            + link
            + " can't remember more deleted topics. Exclude them in "
            + LinkSettings.TOPICS_EXCLUDE
            + ".");
    return ConfigResource.ALL_BROKERS.changes(Map.of(), note);
  }
}
