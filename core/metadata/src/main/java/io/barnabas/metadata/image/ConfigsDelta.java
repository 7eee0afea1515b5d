package io.barnabas.metadata.image;

import io.barnabas.protocol.metadata.ConfigRecord;
import io.barnabas.protocol.mirror.LinkSettings;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The configs that are being changed. */
public final class ConfigsDelta {
  private PMap<ConfigResource, PSortedMap<String, String>> after;
  private PMap<ConfigResource, PSortedMap<String, String>> mirroring;
  private final Set<ConfigResource> changed = new TreeSet<>();
  private final TextSizes sizes;

  ConfigsDelta(ClusterImage before, TextSizes sizes) {
    this.sizes = sizes;
    this.after = before.configs();
    this.mirroring = before.mirroring();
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
    if (record.name().startsWith(LinkSettings.STORED)) {
      mirroring = set(mirroring, resource, record);
    } else {
      after = set(after, resource, record);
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
    changed.add(resource);
    return current.isEmpty() ? all.minus(resource) : all.plus(resource, current);
  }

  /** Forgets all configs of a topic that was deleted. */
  void removeTopic(String topic) {
    ConfigResource resource = ConfigResource.ofTopic(topic);
    after = remove(after, resource);
    mirroring = remove(mirroring, resource);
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

  PMap<ConfigResource, PSortedMap<String, String>> mirroring() {
    return mirroring;
  }

  PMap<ConfigResource, PSortedMap<String, String>> apply() {
    return after;
  }
}
