package io.barnabas.console.topic;

import io.barnabas.console.cluster.TopicState;

/**
 * A topic in a list.
 *
 * @param perSecond messages that came in a second, lately
 * @param uncounted partitions that are missing from messages and bytes
 * @param replicationFactor the lowest replica count among its partitions; -1 if unknown
 */
public record TopicRow(
    String name,
    boolean internal,
    int partitions,
    long messages,
    long bytes,
    double perSecond,
    int underReplicated,
    int withoutLeader,
    int uncounted,
    int replicationFactor) {

  public static TopicRow of(TopicState topic, double perSecond) {
    return new TopicRow(
        topic.name(),
        topic.internal(),
        topic.partitions().size(),
        topic.messages(),
        topic.bytes(),
        perSecond,
        topic.underReplicated(),
        topic.withoutLeader(),
        topic.uncounted(),
        topic.partitions().stream().mapToInt(it -> it.replicas().size()).min().orElse(-1));
  }
}
