package io.barnabas.metadata.mirror;

import io.barnabas.metadata.image.ClusterImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the names that are not created automatically, as a link may yet mirror them. A link whose
 * topics are all promoted reserves none: its clients have arrived. Any thread.
 */
public final class ReservedNames {
  private volatile Known known = new Known(Map.of(), Map.of());

  private record Known(Object state, Map<String, NameFilter> byLink) {}

  /** The link that reserves a topic's name. */
  @SuppressWarnings("ReferenceEquality") // images share what has not changed
  public Optional<String> linkOf(ClusterImage image, String topic) {
    Known now = known;
    if (now.state != image.state()) {
      now = new Known(image.state(), new TreeMap<>());
      for (MirrorLink link : MirrorLink.all(image)) {
        List<MirrorTopic> mirrors = MirrorTopic.all(image, link.name());
        if (mirrors.isEmpty() || !mirrors.stream().allMatch(MirrorTopic::isPromoted)) {
          now.byLink.put(link.name(), link.topics());
        }
      }
      known = now;
    }
    // A link takes the registry's empty topic over, and copies no internal one.
    return topic.equals("_schemas") || topic.startsWith("__")
        ? Optional.empty()
        : now.byLink.entrySet().stream()
            .filter(it -> it.getValue().test(topic))
            .map(Map.Entry::getKey)
            .findFirst();
  }
}
