package io.barnabas.mirror.early;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.mirror.NameFilter;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.primitive.Uuid;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the link metadata that request handling needs, and recomputes it when the links change.
 * May be used from any shard.
 */
public final class LinkedTopics {
  private final Supplier<ClusterImage> image;
  private volatile Known known = new Known(Map.of(), Map.of(), Set.of(), Map.of());

  private record Known(
      Object state,
      Map<Uuid, String> byId,
      Set<String> names,
      Map<MirrorLink, NameFilter> unfinished) {}

  public LinkedTopics(Supplier<ClusterImage> image) {
    this.image = image;
  }

  boolean hasMirrors() {
    return !known().names.isEmpty();
  }

  /**
   * Resolves a topic id or name to the topic's name. Returns null unless the topic is a read-only
   * mirror.
   */
  @Nullable String mirrorOf(Uuid id, String name) {
    Known now = known();
    return !id.equals(Uuid.ZERO) ? now.byId.get(id) : now.names.contains(name) ? name : null;
  }

  /** Returns the link that would mirror the topic. Ignores links whose topics are all promoted. */
  Optional<MirrorLink> linkSelecting(String topic) {
    // These topics cannot block a mirror: a link adopts an empty schemas topic, and copies no
    // internal topic.
    return topic.equals(SchemasTopic.NAME) || topic.startsWith("__")
        ? Optional.empty()
        : known().unfinished.entrySet().stream()
            .filter(it -> it.getValue().test(topic))
            .map(Map.Entry::getKey)
            .findFirst();
  }

  @SuppressWarnings("ReferenceEquality") // images share unchanged parts
  private Known known() {
    ClusterImage current = image.get();
    Known now = known;
    if (now.state == current.state()) {
      return now;
    }
    now = new Known(current.state(), new HashMap<>(), new HashSet<>(), new LinkedHashMap<>());
    for (MirrorLink link : MirrorLink.all(current)) {
      List<MirrorTopic> all = MirrorTopic.all(current, link.name());
      List<MirrorTopic> mirrors = all.stream().filter(it -> !it.isPromoted()).toList();
      if (!MirrorTopic.areAllPromoted(all)) {
        now.unfinished.put(link, link.topics());
      }
      for (MirrorTopic mirror : mirrors) {
        now.byId.put(mirror.topic().id(), mirror.name());
        now.names.add(mirror.name());
      }
    }
    known = now;
    return now;
  }
}
