package io.barnabas.metadata.image;

import io.barnabas.config.acl.Acls;
import io.barnabas.config.quota.Quotas;
import io.barnabas.config.token.DelegationToken;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.FeatureLevelRecord;
import io.barnabas.protocol.metadata.ProducerIdsRecord;
import io.barnabas.protocol.metadata.RegisterControllerRecord;
import io.barnabas.protocol.metadata.TopicRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/** The whole cluster at one offset of the metadata log. Immutable; any shard may read it. */
public final class ClusterImage {

  private final String clusterId;
  private final long offset;
  private final PSortedMap<String, Short> features;
  private final PSortedMap<Integer, BrokerRegistration> brokers;
  private final PSortedMap<Integer, RegisterControllerRecord> controllers;
  private final TopicsImage topics;
  private final PMap<ConfigResource, PSortedMap<String, String>> configs;
  private final PMap<ConfigResource, PSortedMap<String, String>> state;
  private final Acls acls;
  private final ScramUsers users;
  private final PSortedMap<String, DelegationToken> tokens;
  private final Quotas quotas;
  private final TextSizes textSizes;
  private final long nextProducerId;
  private final PVector<Message> others;

  private ClusterImage(String clusterId) {
    this.clusterId = clusterId;
    this.offset = -1;
    this.features = TreePMap.empty();
    this.brokers = TreePMap.empty();
    this.controllers = TreePMap.empty();
    this.topics = TopicsImage.EMPTY;
    this.configs = HashTreePMap.empty();
    this.state = HashTreePMap.empty();
    this.acls = Acls.NONE;
    this.users = ScramUsers.NONE;
    this.tokens = TreePMap.empty();
    this.quotas = Quotas.NONE;
    this.textSizes = new TextSizes();
    this.nextProducerId = 0;
    this.others = TreePVector.empty();
  }

  ClusterImage(ImageDelta delta) {
    this.clusterId = delta.before().clusterId;
    this.offset = delta.offset();
    this.features = delta.features();
    this.brokers = delta.brokers().apply();
    this.controllers = delta.controllers();
    this.topics = delta.topics().apply();
    this.configs = delta.configs().apply();
    this.state = delta.configs().state();
    this.acls = delta.acls();
    this.users = delta.users();
    this.tokens = delta.tokens();
    this.quotas = delta.quotas();
    this.textSizes = delta.textSizes();
    this.nextProducerId = delta.nextProducerId();
    this.others = delta.others();
  }

  /** A cluster in which nothing has happened. */
  public static ClusterImage empty(String clusterId) {
    return new ClusterImage(clusterId);
  }

  public String clusterId() {
    return clusterId;
  }

  /** The offset of the last record in here, -1 where there is none. */
  public long offset() {
    return offset;
  }

  /** The finalized levels of features, by name. */
  public PSortedMap<String, Short> features() {
    return features;
  }

  /** Registered brokers by id, fenced ones too. */
  public PSortedMap<Integer, BrokerRegistration> brokers() {
    return brokers;
  }

  /** Whether a broker has the lowest id in service, and so does what only one of them should. */
  public boolean isFirstInService(int brokerId) {
    return brokers().values().stream()
        .filter(BrokerRegistration::isInService)
        .limit(1)
        .anyMatch(it -> it.id() == brokerId);
  }

  /** Registered controllers by id (KIP-919); the records are not to be changed. */
  public PSortedMap<Integer, RegisterControllerRecord> controllers() {
    return controllers;
  }

  public TopicsImage topics() {
    return topics;
  }

  /** What is set for a resource at run time; empty where nothing is. */
  public Map<String, String> configs(ConfigResource resource) {
    return configs.getOrDefault(resource, TreePMap.empty());
  }

  /** All that is set at run time. */
  public PMap<ConfigResource, PSortedMap<String, String>> configs() {
    return configs;
  }

  /**
   * The entries of the {@link ClusterState}. It stays the same object while that does not change.
   */
  public PMap<ConfigResource, PSortedMap<String, String>> state() {
    return state;
  }

  public Map<String, String> state(ConfigResource resource) {
    return state.getOrDefault(resource, TreePMap.empty());
  }

  /** All that a resource's config records hold: its settings, and its state. */
  public Map<String, String> storedConfigs(ConfigResource resource) {
    return configs.getOrDefault(resource, TreePMap.empty()).plusAll(state(resource));
  }

  /** Who may do what. */
  public Acls acls() {
    return acls;
  }

  /** Who logs in by SCRAM. */
  public ScramUsers users() {
    return users;
  }

  /** Delegation tokens by their ids, also those that have ended and are not cleared away yet. */
  public PSortedMap<String, DelegationToken> tokens() {
    return tokens;
  }

  /** How much each client may ask for. */
  public Quotas quotas() {
    return quotas;
  }

  public TextSizes textSizes() {
    return textSizes;
  }

  /** The first producer id that is in nobody's block. */
  public long nextProducerId() {
    return nextProducerId;
  }

  /** Records of kinds that have no effect in this release, as they came. */
  public PVector<Message> others() {
    return others;
  }

  /** Gives the records from which an image equal to this one can be replayed. */
  public void forEachRecord(Consumer<Message> sink) {
    // Kafka reads all else by the level of the metadata, and so wants that first.
    String first = KnownFeature.METADATA_VERSION.featureName();
    features.entrySet().stream()
        .sorted(Comparator.comparing(it -> !it.getKey().equals(first)))
        .forEach(
            it ->
                sink.accept(
                    new FeatureLevelRecord().name(it.getKey()).featureLevel(it.getValue())));
    controllers.values().forEach(sink);
    brokers.values().forEach(broker -> sink.accept(broker.toRecord()));
    for (TopicImage topic : topics.all()) {
      sink.accept(new TopicRecord().name(topic.name()).topicId(topic.id()));
      for (int partition = 0; partition < topic.partitions().size(); partition++) {
        sink.accept(topic.partitions().get(partition).toRecord(topic.id(), partition));
      }
    }
    for (var stored : List.of(configs, state)) {
      stored.forEach(
          (resource, values) -> values.forEach((n, v) -> sink.accept(resource.record(n, v))));
    }
    acls.byId().forEach((id, acl) -> sink.accept(acl.toRecord(id)));
    users.forEachRecord(sink);
    tokens.values().forEach(token -> sink.accept(token.toRecord()));
    quotas.forEachRecord(sink::accept);
    if (nextProducerId > 0) {
      sink.accept(new ProducerIdsRecord().brokerId(-1).nextProducerId(nextProducerId));
    }
    others.forEach(sink);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ClusterImage that
        && clusterId.equals(that.clusterId)
        && offset == that.offset
        && features.equals(that.features)
        && brokers.equals(that.brokers)
        && controllers.equals(that.controllers)
        && topics.equals(that.topics)
        && configs.equals(that.configs)
        && state.equals(that.state)
        && acls.equals(that.acls)
        && users.equals(that.users)
        && tokens.equals(that.tokens)
        && quotas.equals(that.quotas)
        && nextProducerId == that.nextProducerId
        && others.equals(that.others);
  }

  @Override
  public int hashCode() {
    return Objects.hash(clusterId, offset, topics, nextProducerId);
  }

  @Override
  public String toString() {
    return "ClusterImage[offset=" + offset + ", topics=" + topics.size() + "]";
  }
}
