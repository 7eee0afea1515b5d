package io.barnabas.zookeeper.layout;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.image.TopicsImage;
import io.barnabas.protocol.Message;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the {@link ClusterState} in separate znodes, because tools overwrite whole config znodes.
 * The config znodes keep a copy for tools. That copy is used only if 0.3.0 or Kafka was the last
 * controller, which leaves a stale epoch in {@link #ROOT}.
 */
public record StateZnodes(Mirror mirror, ConfigZnodes configs) {
  public static final String ROOT = "/barnabas/state";

  private static final Logger log = LoggerFactory.getLogger(StateZnodes.class);
  private static final String CLUSTER = ROOT + "/cluster";

  /** Uses the topic id, so that a later topic with the same name inherits no state. */
  private static String path(TopicImage topic) {
    return ROOT + "/" + topic.id();
  }

  private static String epoch(ClusterImage image) {
    return Integer.toString(EpochOffsets.epochOf(image.offset()));
  }

  void read(ClusterImage known, TopicsImage topics, Consumer<Message> sink) {
    read(known, ConfigResource.ALL_BROKERS, CLUSTER, sink);
    topics.all().forEach(it -> read(known, ConfigResource.ofTopic(it.name()), path(it), sink));
  }

  private void read(
      ClusterImage known, ConfigResource resource, String path, Consumer<Message> sink) {
    Map<String, String> shown = configs.stateOf(resource);
    Map<String, String> state = new TreeMap<>(known.state(resource));
    if (state.isEmpty()) {
      state.putAll(mirror.text(ROOT).equals(epoch(known)) ? configs.valuesAt(path) : shown);
    }
    shown.forEach(
        (name, value) -> {
          if (ClusterState.isOperators(name, value)) {
            state.put(name, value);
          }
        });
    if (!ConfigZnodes.shownToTools(state).equals(shown)) {
      log.warn(
          "Restoring the cluster's state in {}: a tool or a broken write has changed it",
          ConfigZnodes.pathOf(resource));
    }
    resource.changes(Map.of(), state).forEach(sink);
  }

  void write(ClusterImage before, ClusterImage after, ImageDelta delta, Edits edits) {
    if (ConfigZnodes.isClusterStateChanged(before, after)) {
      write(CLUSTER, after.state(ConfigResource.ALL_BROKERS), edits);
    }
    ConfigZnodes.changedTopics(delta).stream()
        .map(ConfigResource::name)
        .flatMap(name -> Stream.ofNullable(after.topics().find(name)))
        .forEach(it -> write(path(it), after.state(ConfigResource.ofTopic(it.name())), edits));
  }

  private void write(String path, Map<String, String> state, Edits edits) {
    if (state.isEmpty()) {
      edits.delete(path);
    } else {
      configs.putIfOther(path, state, edits);
    }
  }

  static void delete(TopicImage topic, Edits edits) {
    edits.delete(path(topic));
  }

  /**
   * Called after a full image is written. Deletes the state of topics that no longer exist, and
   * records the epoch.
   */
  void complete(ClusterImage image, Edits edits) {
    var left = new TreeSet<>(mirror.children(ROOT).stream().map(it -> ROOT + "/" + it).toList());
    left.remove(CLUSTER);
    image.topics().all().forEach(it -> left.remove(path(it)));
    left.forEach(edits::delete);
    mirror.putIfOther(ROOT, epoch(image), edits);
  }
}
