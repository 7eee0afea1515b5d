package io.barnabas.coordinator.group;

import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Identifies who sent a request.
 *
 * @param clientId empty when the client sent none
 * @param clientHost its address, with a leading slash as Kafka has it
 * @param apiVersion of the request
 * @param seesTopic whether it may know of a topic, for patterns stand for no others; null for all
 */
public record Requester(
    String clientId, String clientHost, short apiVersion, @Nullable Predicate<String> seesTopic) {
  /** At three bytes each, they leave room in a string of the protocol. */
  private static final int MAX_NAME_CHARS = 10_000;

  /** An id for a member that has none. Like Kafka's it begins with a name, if that fits. */
  public String newMemberId(@Nullable String instanceId, UUID unique) {
    String name = instanceId == null ? clientId : instanceId;
    return (name.length() > MAX_NAME_CHARS ? "member" : name) + '-' + unique;
  }

  /** Of the topics, those that it may know of. */
  public TopicCatalog seen(TopicCatalog topics) {
    return seesTopic == null
        ? topics
        : TopicCatalog.of(
            topics.version(),
            topics.all().stream().filter(topic -> seesTopic.test(topic.name())).toList());
  }
}
