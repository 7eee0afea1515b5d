package io.barnabas.metadata.image;

import io.barnabas.protocol.metadata.ConfigRecord;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The configs that are being changed. */
public final class ConfigsDelta {
  private PMap<ConfigResource, PSortedMap<String, String>> after;
  private PMap<ConfigResource, PSortedMap<String, String>> state;
  private final Set<ConfigResource> changed = new TreeSet<>();
  private final TextSizes sizes;

  ConfigsDelta(ClusterImage before, TextSizes sizes) {
    this.sizes = sizes;
    this.after = before.configs();
    this.state = before.state();
  }

  /** The resources of which a config was set or taken away. */
  public Set<ConfigResource> changed() {
    return Collections.unmodifiableSet(changed);
  }

  void replay(ConfigRecord record) {
    ConfigResource.Type type = ConfigResource.Type.forId(record.resourceType());
    if (type == null) {
      throw new MetadataReplayException(
          "A config record names the unknown resource type " + record.resourceType());
    }
    ConfigResource resource = new ConfigResource(type, record.resourceName());
    if (!ClusterState.holds(resource, record.name())) {
      after = set(after, resource, record);
      changed.add(resource);
      return;
    }
    state = set(state, resource, record);
    ClusterState.requireKnownVersion(state.getOrDefault(resource, TreePMap.empty()));
    // Of the whole cluster's state, only the bucket's owner bears on how topics are configured.
    if (type == ConfigResource.Type.TOPIC || record.name().equals(BucketClaim.OWNER_ID)) {
      changed.add(resource);
    }
  }

  private PMap<ConfigResource, PSortedMap<String, String>> set(
      PMap<ConfigResource, PSortedMap<String, String>> all,
      ConfigResource resource,
      ConfigRecord record) {
    PSortedMap<String, String> current = all.getOrDefault(resource, TreePMap.empty());
    String value = record.value();
    sizes.add(
        TextSizes.Kind.of(resource),
        TextSizes.ofConfig(resource, record.name(), value)
            - TextSizes.ofConfig(resource, record.name(), current.get(record.name())));
    current = value == null ? current.minus(record.name()) : current.plus(record.name(), value);
    return current.isEmpty() ? all.minus(resource) : all.plus(resource, current);
  }

  /** Forgets all configs of a topic that was deleted. */
  void removeTopic(String topic) {
    ConfigResource resource = ConfigResource.ofTopic(topic);
    after = remove(after, resource);
    state = remove(state, resource);
  }

  private PMap<ConfigResource, PSortedMap<String, String>> remove(
      PMap<ConfigResource, PSortedMap<String, String>> all, ConfigResource topic) {
    PSortedMap<String, String> current = all.get(topic);
    if (current == null) {
      return all;
    }
    sizes.add(TextSizes.Kind.TOPIC_CONFIGS, -TextSizes.ofConfigs(topic, current));
    changed.add(topic);
    return all.minus(topic);
  }

  PMap<ConfigResource, PSortedMap<String, String>> state() {
    return state;
  }

  PMap<ConfigResource, PSortedMap<String, String>> apply() {
    return after;
  }
}
