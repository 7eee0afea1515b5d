package io.barnabas.zookeeper.layout;

import static io.barnabas.metadata.image.ConfigResource.ALL_BROKERS;

import io.barnabas.config.ConfigTable;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.DefaultReplication;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.TopicDelta;
import io.barnabas.metadata.image.TopicsImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.mirror.LinkSettings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads and writes {@code /config}: what is set for topics, brokers, groups and clients. */
public final class ConfigZnodes {
  public static final String TOPICS = "/config/topics";

  private static final String BROKERS = "/config/brokers";
  private static final String FIELD = "config";

  private final Mirror mirror;

  ConfigZnodes(Mirror mirror) {
    this.mirror = mirror;
  }

  /** Kafka has the first two, and does not look into others. */
  private static String folder(ConfigResource.Type type) {
    return switch (type) {
      case TOPIC -> TOPICS;
      case BROKER -> BROKERS;
      case GROUP -> "/config/groups";
      case CLIENT_METRICS -> "/config/client-metrics";
      case BROKER_LOGGER -> "/config/broker-loggers";
    };
  }

  private Json jsonAt(String path) {
    return mirror.json(path).at(FIELD);
  }

  Map<String, String> valuesAt(String path) {
    Json json = jsonAt(path);
    Map<String, String> values = new TreeMap<>();
    json.names().forEach(name -> values.put(name, json.text(name)));
    return values;
  }

  Map<String, String> stateOf(ConfigResource resource) {
    Map<String, String> state = valuesAt(pathOf(resource));
    state.keySet().removeIf(name -> !ClusterState.holds(resource, name));
    return state;
  }

  /** Tools write a topic's configs before the topic; they count from then on. */
  void read(TopicsImage topics, Consumer<Message> sink) {
    for (ConfigResource.Type type : ConfigResource.Type.values()) {
      for (String child : mirror.children(folder(type))) {
        if (type != ConfigResource.Type.TOPIC || topics.find(child) != null) {
          var resource = new ConfigResource(type, EntityName.decode(child));
          Map<String, String> values = valuesAt(folder(type) + "/" + child);
          values
              .entrySet()
              .removeIf(
                  it -> isEncrypted(it.getValue()) || ClusterState.holds(resource, it.getKey()));
          resource.changes(Map.of(), values).forEach(sink);
        }
      }
    }
    for (String path : mirror.descendants("/config")) {
      ClientConfigs.entityAt(path)
          .ifPresent(entity -> ClientConfigs.read(entity, jsonAt("/config/" + path), sink));
    }
  }

  /** Kafka encrypts passwords with a secret that only their broker has (KIP-226). */
  private static boolean isEncrypted(String value) {
    return value.contains("encryptedPassword:");
  }

  List<String> encrypted() {
    return mirror.children(BROKERS).stream()
        .map(broker -> jsonAt(BROKERS + "/" + broker))
        .flatMap(
            values ->
                values.names().stream()
                    .filter(name -> isEncrypted(values.text(name)))
                    .map(name -> name + " in " + values.path()))
        .toList();
  }

  /** Those that are new, or have other configs or state. */
  static Set<ConfigResource> changedTopics(ImageDelta delta) {
    Set<ConfigResource> topics = new TreeSet<>(delta.configs().changed());
    topics.removeIf(it -> it.type() != ConfigResource.Type.TOPIC);
    delta.topics().changed().stream()
        .filter(TopicDelta::isNew)
        .forEach(it -> topics.add(ConfigResource.ofTopic(it.name())));
    return topics;
  }

  /** From an empty image, all is written anew. */
  static boolean isClusterStateChanged(ClusterImage before, ClusterImage after) {
    return before.offset() < 0 || !before.state(ALL_BROKERS).equals(after.state(ALL_BROKERS));
  }

  void writeTopics(ClusterImage before, ClusterImage after, ImageDelta delta, Edits edits) {
    for (ConfigResource resource : changedTopics(delta)) {
      if (after.topics().find(resource.name()) != null) {
        String text = text(shownToTools(after.storedConfigs(resource)));
        // The znode of a topic that is replaced has just been deleted.
        if (before.topics().find(resource.name()) != null
            || !text.equals(mirror.text(pathOf(resource)))) {
          edits.put(pathOf(resource), text);
        }
      }
    }
  }

  static Map<String, String> shownToTools(Map<String, String> stored) {
    Map<String, String> shown = new TreeMap<>(stored);
    shown.remove(DefaultReplication.KEY);
    return shown;
  }

  static String pathOf(ConfigResource resource) {
    return folder(resource.type()) + "/" + EntityName.encode(resource.name());
  }

  void writeOthers(ClusterImage before, ClusterImage after, ImageDelta delta, Edits edits) {
    Set<ConfigResource> resources = new TreeSet<>(delta.configs().changed());
    if (isClusterStateChanged(before, after)) {
      MirrorLink.all(after).forEach(ConfigZnodes::requireNoCredentials);
      resources.add(ALL_BROKERS);
    }
    for (ConfigResource resource : resources) {
      if (resource.type() != ConfigResource.Type.TOPIC) {
        requireNoPassword(after.configs(resource));
        change(
            pathOf(resource),
            name ->
                before.configs(resource).containsKey(name) || ClusterState.holds(resource, name),
            after.storedConfigs(resource),
            edits);
      }
    }
    if (!before.quotas().equals(after.quotas()) || !before.users().equals(after.users())) {
      writeClients(ClientConfigs.byPath(before), ClientConfigs.byPath(after), edits);
    }
  }

  private static void requireNoCredentials(MirrorLink link) {
    if (!link.credentials().isEmpty()) {
      throw new MetadataStoreException(
          "ZooKeeper would show the secrets %s of the mirror %s: use %s"
              .formatted(link.credentials(), link.name(), LinkSettings.SECURITY_FILE));
    }
  }

  private static void requireNoPassword(Map<String, String> values) {
    for (String name : values.keySet()) {
      if (ConfigTable.BROKER.isSensitive(name)) {
        throw new MetadataStoreException(
            name + " is a secret, and ZooKeeper would show it: set it in server.properties");
      }
    }
  }

  private void writeClients(
      Map<String, Map<String, String>> before,
      Map<String, Map<String, String>> after,
      Edits edits) {
    Set<String> paths = new TreeSet<>(before.keySet());
    paths.addAll(after.keySet());
    for (String path : paths) {
      Map<String, String> old = before.getOrDefault(path, Map.of());
      Map<String, String> values = after.getOrDefault(path, Map.of());
      if (!old.equals(values)) {
        change("/config/" + path, old::containsKey, values, edits);
      }
    }
  }

  /** What the image does not know stays in the znode, for the way back to Kafka. */
  private void change(
      String path, Predicate<String> isKnown, Map<String, String> after, Edits edits) {
    Map<String, String> values = valuesAt(path);
    values.keySet().removeIf(isKnown);
    values.putAll(after);
    putIfOther(path, values, edits);
  }

  void putIfOther(String path, Map<String, String> values, Edits edits) {
    if (!values.equals(valuesAt(path))) {
      edits.put(path, text(values));
    }
  }

  private static String text(Map<String, String> values) {
    return Json.ofVersion(1).putPOJO(FIELD, values).toString();
  }
}
