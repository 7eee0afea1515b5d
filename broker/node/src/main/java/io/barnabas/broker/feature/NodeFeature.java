package io.barnabas.broker.feature;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.cluster.TopicTerms;
import io.barnabas.broker.request.ProduceRule;
import io.barnabas.broker.request.RequestHook;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.TopicImage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * An optional part of a node, in a module of its own. The node calls it on the home shard, in the
 * order of the methods below. Features start in the order of the assembly, and stop in reverse.
 */
public interface NodeFeature extends ProduceRule {
  /** The assembly lists the factories in {@code META-INF/services}. */
  interface Factory {
    /**
     * Called when the log directories are open, before the metadata is loaded.
     *
     * @return empty if the node's settings do not turn the feature on
     */
    Optional<NodeFeature> create(BrokerConfig config, NodeServices node);
  }

  /**
   * Whether this feature uses {@code remote.storage.url}. A broker rejects that setting if no
   * feature does.
   */
  default boolean usesObjectStore() {
    return false;
  }

  /** Fails, with a message for the operator, if the node must not serve this metadata. */
  default CompletionStage<Void> checkStart(ClusterImage image) {
    return Stages.done();
  }

  /** Receives the metadata that the node starts with, before any replica is opened. */
  default void onLoad(ClusterImage image) {}

  /**
   * Called when the coordinators exist, before the first client connects.
   *
   * @return the feature's request hooks for client and inter-broker APIs
   */
  default List<RequestHook<?>> attach(BrokerServices broker) {
    return List.of();
  }

  /**
   * Returns the entries to add to the broker's registration, so that other nodes know that it has
   * this feature.
   */
  default List<FeatureRange> supportedFeatures() {
    return List.of();
  }

  /**
   * Called once the broker is unfenced and its metadata is current. Never called on a dedicated
   * controller.
   */
  default void start() {}

  /** Receives each metadata change after {@link #onLoad}, before the replicas do. */
  default void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {}

  /** Receives the configs of a new, loaded or changed topic before its replicas do. */
  default void onTopic(ClusterImage image, TopicImage topic, TopicTerms terms) {}

  /** Receives a deleted topic after its replicas were told to delete themselves. */
  default void onTopicDeleted(TopicImage topic) {}

  /** May be called from any thread. */
  default FeatureMetrics metrics() {
    return FeatureMetrics.NONE;
  }

  /**
   * Surrounds the hand-over of leaderships in a clean shutdown, while the broker still serves
   * requests. Must call {@code handOver} once, and complete within a bounded time. Called only
   * after {@link #start}.
   */
  default CompletionStage<Void> leave(Supplier<CompletionStage<Void>> handOver) {
    return handOver.get();
  }

  /**
   * Called after the broker has handed over its leaderships, while its coordinators and logs are
   * still open. Called once, and only after {@link #start}.
   */
  default void stop() {}

  /** Called once after all logs are closed, even if the node failed to start. */
  default void close() {}
}
