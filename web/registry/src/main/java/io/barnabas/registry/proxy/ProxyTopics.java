package io.barnabas.registry.proxy;

import static io.barnabas.config.acl.Operation.CREATE;
import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.config.acl.ResourceType.CLUSTER_NAME;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.metadata.MetadataReading;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.config.acl.Operation;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.observability.status.AuditEvent.Kind;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.registry.http.Caller;
import io.barnabas.registry.http.HttpError;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Looks up topics, and auto-creates them when a producer's Metadata request would. */
final class ProxyTopics {
  private static final Pattern LEGAL = Pattern.compile("[a-zA-Z0-9._-]{1,249}");

  /** No topic can have this name. */
  private static final String METADATA_LOG = "__cluster_metadata";

  private static final int MAX_DESCRIBED = 1_000;

  /**
   * Cached metadata expires even without a known change, because it may have come from a lagging
   * node.
   */
  private static final long DESCRIBED_NS = TimeUnit.SECONDS.toNanos(1);

  private final Cluster cluster;
  private final ListenerAccess access;
  private final Map<String, Described> described = new ConcurrentHashMap<>();

  private record Described(TopicView topic, Object stamp, long atNs) {}

  ProxyTopics(Cluster cluster, ListenerAccess access) {
    this.cluster = cluster;
    this.access = access;
  }

  String scheduleTarget(String topic) {
    return access.scheduleTarget(topic);
  }

  boolean isCompacted(String topic) {
    return access.isCompacted(topic);
  }

  /** The topics that the caller may describe, except internal topics. */
  List<String> names(Caller caller) {
    return cluster.describeAllTopics().allTopics().stream()
        .filter(it -> !it.internal() && caller.allows(Operation.DESCRIBE, TOPIC, it.name()))
        .map(TopicView::name)
        .sorted()
        .toList();
  }

  /**
   * Also requires DESCRIBE, which a Kafka client needs for metadata and which an ACL can deny
   * separately.
   */
  static void authorize(Caller caller, Operation operation, String topic) {
    caller.require(operation, TOPIC, topic);
    caller.require(Operation.DESCRIBE, TOPIC, topic);
  }

  TopicView existing(String name) {
    return find(name).orElseThrow(() -> notFound(name));
  }

  /** Uses cached metadata until the topic changes, for at most a second. */
  @SuppressWarnings("ReferenceEquality")
  TopicView existingOrCreated(Caller caller, String name) {
    Optional<Object> stamp = access.topicStamp(name);
    long nowNs = System.nanoTime();
    Described known = described.get(name);
    if (known != null
        && stamp.isPresent()
        && known.stamp() == stamp.get()
        && nowNs - known.atNs() < DESCRIBED_NS) {
      return known.topic();
    }
    TopicView topic = find(name).orElseGet(() -> create(caller, name));
    if (described.size() >= MAX_DESCRIBED) {
      described.clear();
    }
    stamp.ifPresent(it -> described.put(name, new Described(topic, it, nowNs)));
    return topic;
  }

  private Optional<TopicView> find(String name) {
    if (!LEGAL.matcher(name).matches() || name.equals(".") || name.equals("..")) {
      throw new HttpError(
          40401, "Topic not found: a name has up to 249 letters, digits, '.', '_' and '-'");
    }
    TopicView topic =
        Objects.requireNonNull(cluster.describeTopics(List.of(name), false).topic(name));
    if (topic.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
      return Optional.empty();
    }
    ServerErrorException.check(topic.error().code(), null);
    return Optional.of(topic);
  }

  private TopicView create(Caller caller, String name) {
    if (!access.config().autoCreateTopicsEnable() || name.equals(METADATA_LOG)) {
      throw notFound(name);
    }
    if (!caller.allows(CREATE, CLUSTER, CLUSTER_NAME)) {
      caller.require(CREATE, TOPIC, name);
    }
    String change = "%s %s %s".formatted(CREATE, TOPIC, name);
    TopicView topic;
    try {
      topic =
          cluster.repeat(
              () ->
                  cluster
                      .brokers()
                      .describe(MetadataReading.of(List.of(name), true))
                      .thenApply(view -> created(Objects.requireNonNull(view.topic(name)))));
    } catch (ClientException e) {
      if (e.kind() == ClientException.Kind.TIMEOUT || e.isRetriable()) {
        caller.audit(Kind.CHANGED, change + ", unconfirmed");
      }
      throw e;
    }
    if (collides(topic)) {
      throw new HttpError(
          40401,
          "Topic not found: %s collides with a name that differs in '.' and '_', or in case"
              .formatted(name));
    }
    caller.audit(Kind.CHANGED, change);
    return topic;
  }

  /** Throws a retriable error while the topic is still being created. */
  private static TopicView created(TopicView topic) {
    if (!collides(topic)) {
      ServerErrorException.check(
          topic.error().code(),
          "the topic %s was not created: %s".formatted(topic.name(), topic.error().message()));
    }
    return topic;
  }

  /** The name was validated earlier, so INVALID_TOPIC_EXCEPTION can only mean a name collision. */
  private static boolean collides(TopicView topic) {
    return topic.error() == ErrorCode.INVALID_TOPIC_EXCEPTION;
  }

  private static HttpError notFound(String name) {
    return new HttpError(40401, "Topic not found: " + name);
  }

  /** Parses a partition number from a path or query parameter. */
  static int index(String text) {
    if (!text.matches("\\d{1,9}")) {
      throw new HttpError(40402, "Partition not found: a partition must be a non-negative integer");
    }
    return Integer.parseInt(text);
  }

  static int requirePartition(TopicView topic, int index) {
    if (index >= topic.partitions().size()) {
      throw new HttpError(
          40402,
          "Partition not found: %s has partitions 0 to %d, and no %d"
              .formatted(topic.name(), topic.partitions().size() - 1, index));
    }
    return index;
  }
}
