package io.barnabas.metadata.image;

import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.metadata.ConfigRecord;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads and writes one {@link ClusterState} entry, or a family of entries with this name as their
 * prefix.
 */
public record StateKey<T>(String name, StateFormat<T> format) {

  /** Reads a cluster-wide entry. */
  public T get(ClusterImage image) {
    return read(image.state(ConfigResource.ALL_BROKERS));
  }

  /**
   * Returns the default for a setting with an invalid value, which a Kafka controller may have
   * committed.
   */
  public T read(Map<String, String> entries) {
    String text = entries.get(name);
    boolean isBad =
        text != null && ClusterState.isSetting(name) && !ClusterState.isValid(name, text);
    return format.parse(isBad ? null : text);
  }

  /** Returns all entries with this prefix, keyed by the rest of their names. */
  public SortedMap<String, T> readAll(Map<String, String> entries) {
    SortedMap<String, T> found = new TreeMap<>();
    entries.forEach(
        (key, text) -> {
          if (key.startsWith(name)) {
            found.put(key.substring(name.length()), format.parse(text));
          }
        });
    return found;
  }

  public void write(Map<String, String> entries, T value) {
    entries.compute(name, (_, _) -> format.print(value));
  }

  /** Returns the record that sets a cluster-wide entry. */
  public ConfigRecord record(T value) {
    return ConfigResource.ALL_BROKERS.record(name, format.print(value));
  }

  /**
   * Returns a request to set an entry that is also a setting. Kafka's controllers accept it too.
   */
  public IncrementalAlterConfigsRequest request(T value) {
    var cluster =
        new AlterConfigsResource()
            .resourceType(ConfigResource.Type.BROKER.id())
            .resourceName("")
            .configs(List.of(new AlterableConfig().name(name).value(format.writer().apply(value))));
    return new IncrementalAlterConfigsRequest().resources(List.of(cluster));
  }

  /** Returns the key of one entry with this prefix. */
  public StateKey<T> at(Object member) {
    return new StateKey<>(name + member, format);
  }

  public StateKey<T> below(String prefix) {
    return new StateKey<>(prefix + name, format);
  }
}
