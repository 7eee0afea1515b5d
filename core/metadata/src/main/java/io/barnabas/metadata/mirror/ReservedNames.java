package io.barnabas.metadata.mirror;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.SchemasTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the names that are not created automatically, as a link may yet mirror them. A link whose
 * topics are all promoted reserves none: its clients have arrived. Any thread.
 */
public final class ReservedNames {
  private static final Logger log = LoggerFactory.getLogger(ReservedNames.class);
  private static final int MAX_LOGGED = 100;

  private volatile Known known = new Known(Map.of(), Map.of(), Set.of());

  private record Known(Object state, Map<String, NameFilter> byLink, Set<String> logged) {}

  /** The client is told only that the topic is unknown, so the log says why. */
  public boolean allowsCreation(ClusterImage image, String topic) {
    Optional<String> link = linkOf(image, topic);
    Set<String> logged = known.logged;
    if (link.isPresent() && logged.size() < MAX_LOGGED && logged.add(topic)) {
      log.warn(
          "Topic {} is not created automatically, as the mirror link {} may yet copy it. Create it yourself, or finish or delete the link",
          topic,
          link.get());
    }
    return link.isEmpty();
  }

  /** The link that reserves a topic's name. */
  @SuppressWarnings("ReferenceEquality") // images share what has not changed
  public Optional<String> linkOf(ClusterImage image, String topic) {
    Known now = known;
    if (now.state != image.state()) {
      now = new Known(image.state(), new TreeMap<>(), ConcurrentHashMap.newKeySet());
      for (MirrorLink link : MirrorLink.all(image)) {
        List<MirrorTopic> mirrors = MirrorTopic.all(image, link.name());
        if (mirrors.isEmpty() || !mirrors.stream().allMatch(MirrorTopic::isPromoted)) {
          now.byLink.put(link.name(), link.topics());
        }
      }
      known = now;
    }
    // A link takes the registry's empty topic over, and copies no internal one.
    return topic.equals(SchemasTopic.NAME) || topic.startsWith("__")
        ? Optional.empty()
        : now.byLink.entrySet().stream()
            .filter(it -> it.getValue().test(topic))
            .map(Map.Entry::getKey)
            .findFirst();
  }
}
