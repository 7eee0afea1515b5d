package io.barnabas.zookeeper.layout;

import io.barnabas.metadata.config.ConfigTable;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.TopicDelta;
import io.barnabas.metadata.image.TopicsImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.store.MetadataStoreException;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.ConfigRecord;
import io.barnabas.protocol.mirror.LinkSettings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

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

  private Json valuesAt(String path) {
    return mirror.json(path).at(FIELD);
  }

  /** Tools write a topic's configs before the topic; they count from then on. */
  void read(TopicsImage topics, Consumer<Message> sink) {
    for (ConfigResource.Type type : ConfigResource.Type.values()) {
      for (String child : mirror.children(folder(type))) {
        if (type != ConfigResource.Type.TOPIC || topics.find(child) != null) {
          Json values = valuesAt(folder(type) + "/" + child);
          values.names().stream()
              .filter(name -> !isEncrypted(values.text(name)))
              .forEach(
                  name ->
                      sink.accept(
                          new ConfigRecord()
                              .resourceType(type.id())
                              .resourceName(EntityName.decode(child))
                              .name(name)
                              .value(values.text(name))));
        }
      }
    }
    for (String path : mirror.descendants("/config")) {
      ClientConfigs.entityAt(path)
          .ifPresent(entity -> ClientConfigs.read(entity, valuesAt("/config/" + path), sink));
    }
  }

  /** Kafka encrypts passwords with a secret that only their broker has (KIP-226). */
  private static boolean isEncrypted(String value) {
    return value.contains("encryptedPassword:");
  }

  List<String> encrypted() {
    return mirror.children(BROKERS).stream()
        .map(broker -> valuesAt(BROKERS + "/" + broker))
        .flatMap(
            values ->
                values.names().stream()
                    .filter(name -> isEncrypted(values.text(name)))
                    .map(name -> name + " in " + values.path()))
        .toList();
  }

  void writeTopics(ClusterImage before, ClusterImage after, ImageDelta delta, Edits edits) {
    Set<ConfigResource> resources = new TreeSet<>(delta.configs().changed());
    delta.topics().changed().stream()
        .filter(TopicDelta::isNew)
        .forEach(it -> resources.add(ConfigResource.ofTopic(it.name())));
    for (ConfigResource resource : resources) {
      if (resource.type() == ConfigResource.Type.TOPIC
          && after.topics().find(resource.name()) != null) {
        String text = text(after.storedConfigs(resource));
        // The znode of a topic that is replaced has just been deleted.
        if (before.topics().find(resource.name()) != null
            || !text.equals(mirror.text(pathOf(resource)))) {
          edits.put(pathOf(resource), text);
        }
      }
    }
  }

  private static String pathOf(ConfigResource resource) {
    return folder(resource.type()) + "/" + EntityName.encode(resource.name());
  }

  void writeOthers(ClusterImage before, ClusterImage after, ImageDelta delta, Edits edits) {
    if (delta.configs().changed().contains(ConfigResource.ALL_BROKERS)) {
      MirrorLink.all(after).forEach(ConfigZnodes::requireNoCredentials);
    }
    for (ConfigResource resource : delta.configs().changed()) {
      if (resource.type() != ConfigResource.Type.TOPIC) {
        requireNoPassword(after.configs(resource));
        change(
            pathOf(resource), before.storedConfigs(resource), after.storedConfigs(resource), edits);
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
    paths.forEach(
        path ->
            change(
                "/config/" + path,
                before.getOrDefault(path, Map.of()),
                after.getOrDefault(path, Map.of()),
                edits));
  }

  /** What the image does not know stays in the znode, for the way back to Kafka. */
  private void change(
      String path, Map<String, String> before, Map<String, String> after, Edits edits) {
    if (before.equals(after)) {
      return;
    }
    Json present = valuesAt(path);
    Map<String, String> values = new TreeMap<>(after);
    present.names().stream()
        .filter(name -> !before.containsKey(name))
        .forEach(name -> values.putIfAbsent(name, present.text(name)));
    if (!text(values).equals(mirror.text(path))) {
      edits.put(path, text(values));
    }
  }

  private static String text(Map<String, String> values) {
    return Json.ofVersion(1).putPOJO(FIELD, values).toString();
  }
}
