package io.barnabas.metadata.image;

import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.ConfigRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Names the thing that configs are set for.
 *
 * @param name a topic's name, a broker's number, a group's name; empty for all brokers
 */
public record ConfigResource(Type type, String name) implements Comparable<ConfigResource> {
  /** The defaults of all brokers. */
  public static final ConfigResource ALL_BROKERS = new ConfigResource(Type.BROKER, "");

  public static ConfigResource ofTopic(String topic) {
    return new ConfigResource(Type.TOPIC, topic);
  }

  public static ConfigResource ofBroker(int brokerId) {
    return new ConfigResource(Type.BROKER, Integer.toString(brokerId));
  }

  public static ConfigResource ofGroup(String groupId) {
    return new ConfigResource(Type.GROUP, groupId);
  }

  /** The records that lead from some configs of this resource to others, in a new list. */
  public List<Message> changes(Map<String, String> current, Map<String, String> wanted) {
    Set<String> names = new TreeSet<>(current.keySet());
    names.addAll(wanted.keySet());
    List<Message> records = new ArrayList<>();
    for (String key : names) {
      if (!Objects.equals(current.get(key), wanted.get(key))) {
        records.add(record(key, wanted.get(key)));
      }
    }
    return records;
  }

  /** The record that sets a config, or removes it for null. */
  public ConfigRecord record(String key, @Nullable String value) {
    return new ConfigRecord().resourceType(type.id()).resourceName(name).name(key).value(value);
  }

  /** An enum's hash code differs between JVM runs, and so would the order of an image's configs. */
  @Override
  public int hashCode() {
    return 31 * name.hashCode() + type.id();
  }

  @Override
  public int compareTo(ConfigResource other) {
    int byType = type.compareTo(other.type);
    return byType != 0 ? byType : name.compareTo(other.name);
  }

  /** Kinds of resources, with Kafka's ids. */
  public enum Type {
    TOPIC(2),
    BROKER(4),
    BROKER_LOGGER(8),
    CLIENT_METRICS(16),
    GROUP(32);

    private final byte id;

    Type(int id) {
      this.id = (byte) id;
    }

    /** The id on the wire and in records. */
    public byte id() {
      return id;
    }

    /** The type of an id, null where there is none. */
    public static @Nullable Type forId(byte id) {
      for (Type type : values()) {
        if (type.id == id) {
          return type;
        }
      }
      return null;
    }
  }
}
