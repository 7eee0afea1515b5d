package io.barnabas.client.metadata;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The cluster at one moment. Immutable.
 *
 * <pre>{@code
 * Set<String> names = cluster.describeAllTopics().topics().keySet();
 * }</pre>
 *
 * @param clusterId null if the broker did not tell
 * @param controllerId the broker that takes administrative requests, -1 if unknown
 * @param topics those asked for, by name
 */
public record ClusterView(
    @Nullable String clusterId,
    int controllerId,
    SequencedMap<Integer, Node> nodes,
    Map<String, TopicView> topics) {

  /**
   * The broker of an id.
   *
   * @throws ClientException if the cluster has none
   */
  public Node node(int id) {
    Node node = nodes.get(id);
    if (node == null) {
      throw new ClientException(
          "there is no broker " + id + " at the moment; there are " + nodes.keySet());
    }
    return node;
  }

  /** The topic's description, null if it was not asked for. */
  public @Nullable TopicView topic(String name) {
    return topics.get(name);
  }

  public Collection<TopicView> allTopics() {
    return topics.values();
  }

  /**
   * A topic that has to be there.
   *
   * @throws ClientException if it is not, or the broker could not describe it
   */
  public TopicView existing(String name) {
    TopicView topic = topics.get(name);
    if (topic == null || topic.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
      throw new ClientException("there is no topic '" + name + "'; check its name, or create it");
    }
    if (topic.error() != ErrorCode.NONE) {
      short code = topic.error().code();
      throw ServerErrorException.of(
          code, ServerErrorException.explain(code, "DESCRIBE", "the topic " + name));
    }
    return topic;
  }

  /** The partitions of all described topics, by name. */
  public SequencedMap<TopicPartition, PartitionView> partitions() {
    SequencedMap<TopicPartition, PartitionView> all = new LinkedHashMap<>();
    for (TopicView topic : allTopics()) {
      topic.partitions().forEach(it -> all.put(new TopicPartition(topic.name(), it.index()), it));
    }
    return all;
  }
}
