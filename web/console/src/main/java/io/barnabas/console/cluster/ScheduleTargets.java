package io.barnabas.console.cluster;

import io.barnabas.client.Cluster;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;

/** Finds the schedule topics of a cluster, and their targets. Thread-safe. */
public final class ScheduleTargets {
  private static final byte TOPIC_RESOURCE = 2;
  private static final int TOPICS_PER_REQUEST = 200;

  private final Clients clients;

  /** The last known target of each topic, or "". It changes only if the topic is created again. */
  private final Map<String, String> known = new ConcurrentHashMap<>();

  public ScheduleTargets(Clients clients) {
    this.clients = clients;
  }

  /** The topic whose consumers get a record that is sent to the given topic. */
  public static String consumedFrom(Cluster cluster, String topic) {
    return describe(cluster, List.of(topic)).getOrDefault(topic, topic);
  }

  /** The targets of those topics that have one. */
  public Map<String, String> of(List<String> topics) {
    Map<String, String> targets = clients.ask(it -> describe(it, topics));
    topics.forEach(topic -> known.replace(topic, targets.getOrDefault(topic, "")));
    return targets;
  }

  /**
   * The schedule topics that deliver to a topic. In a large cluster, ordinary topics are described
   * only once.
   */
  public List<String> sourcesOf(String target, Set<String> allTopics) {
    known.keySet().retainAll(allTopics);
    List<String> asked =
        allTopics.stream()
            .filter(it -> allTopics.size() <= TOPICS_PER_REQUEST || !"".equals(known.get(it)))
            .toList();
    Map<String, String> targets = of(asked);
    asked.forEach(topic -> known.put(topic, targets.getOrDefault(topic, "")));
    return asked.stream().filter(it -> target.equals(targets.get(it))).toList();
  }

  /** A topic that is missing, or whose configs are hidden, counts as ordinary. */
  private static Map<String, String> describe(Cluster cluster, List<String> topics) {
    Map<String, String> targets = new HashMap<>();
    topics.stream()
        .map(
            it ->
                new DescribeConfigsRequest.DescribeConfigsResource()
                    .resourceType(TOPIC_RESOURCE)
                    .resourceName(it)
                    .configurationKeys(List.of(ScheduleSettings.TARGET)))
        .gather(Gatherers.windowFixed(TOPICS_PER_REQUEST))
        .flatMap(
            some ->
                cluster
                    .askAny(
                        new DescribeConfigsRequest().resources(some), DescribeConfigsResponse.class)
                    .results()
                    .stream())
        .forEach(
            topic ->
                topic.configs().stream()
                    .filter(it -> it.name().equals(ScheduleSettings.TARGET))
                    .map(it -> Objects.toString(it.value(), "").strip())
                    .filter(it -> !it.isEmpty())
                    .forEach(it -> targets.put(topic.resourceName(), it)));
    return targets;
  }
}
