package io.barnabas.broker.member;

import io.barnabas.broker.cluster.TopicTerms;
import io.barnabas.broker.feature.NodeFeatures;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConfigTable;
import io.barnabas.config.TopicConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds what counts for a topic: its own configs, what was set for brokers at run time, the file's.
 * Remembers the last answer, for a topic's partitions are asked about one after the other, and most
 * topics have no configs of their own.
 */
final class TopicSettings {
  private static final Logger LOG = LoggerFactory.getLogger(TopicSettings.class);

  private final BrokerConfig started;
  private final ConfigResource self;
  private final NodeFeatures features;
  private @Nullable BrokerLayers layers;
  private BrokerConfig broker;
  private @Nullable Map<String, String> topicLayer;
  private @Nullable TopicTerms terms;

  TopicSettings(BrokerConfig config, NodeFeatures features) {
    this.features = features;
    this.started = config;
    this.broker = config;
    this.self = ConfigResource.ofBroker(config.nodeId());
  }

  /** What was set at run time for this broker, and for all. */
  private record BrokerLayers(Map<String, String> own, Map<String, String> all) {}

  /** The features receive the terms before the topic's replicas do. */
  TopicTerms announce(ClusterImage image, TopicImage topic) {
    TopicTerms current = of(image, topic.name());
    features.onTopic(image, topic, current);
    return current;
  }

  /** A mirror deletes what its source has deleted: the copy of the settings may be stale. */
  TopicTerms of(ClusterImage image, String topic) {
    TopicTerms configured = configured(image, topic);
    return MirrorTopic.of(image, topic).filter(it -> !it.isPromoted()).isPresent()
        ? configured.withoutRetention()
        : configured;
  }

  private TopicTerms configured(ClusterImage image, String topic) {
    readBroker(image);
    ConfigResource resource = ConfigResource.ofTopic(topic);
    Map<String, String> committed = image.configs(resource);
    TopicTerms known = terms;
    if (known != null && committed.equals(topicLayer)) {
      return known;
    }
    warnOfUnusable(ConfigTable.TOPIC, resource, committed);
    TopicTerms resolved =
        TopicTerms.of(
            TopicConfig.resolve(broker.layers(), committed),
            broker.storage().producerIdExpirationMs());
    terms = resolved;
    topicLayer = committed;
    return resolved;
  }

  private void readBroker(ClusterImage image) {
    BrokerLayers current =
        new BrokerLayers(image.configs(self), image.configs(ConfigResource.ALL_BROKERS));
    if (!current.equals(layers)) {
      warnOfUnusable(ConfigTable.BROKER, self, current.own());
      warnOfUnusable(ConfigTable.BROKER, ConfigResource.ALL_BROKERS, current.all());
      broker = EffectiveConfig.of(started, image);
      layers = current;
      terms = null;
    }
  }

  private static void warnOfUnusable(
      ConfigTable table, ConfigResource resource, Map<String, String> committed) {
    Set<String> unusable = new HashSet<>(committed.keySet());
    unusable.removeAll(table.usable(committed).keySet());
    if (!unusable.isEmpty()) {
      LOG.warn("Ignoring the invalid configs {} of {}", unusable, resource);
    }
  }
}
