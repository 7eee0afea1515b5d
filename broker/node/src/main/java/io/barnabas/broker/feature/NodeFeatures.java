package io.barnabas.broker.feature;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.cluster.TopicTerms;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.request.ProduceRule;
import io.barnabas.broker.request.RequestHook;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.observability.status.DiskOutlook;
import io.barnabas.record.BatchRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The features of one node. Calls them in the order that {@link NodeFeature} promises. */
public final class NodeFeatures implements ProduceRule {
  /** Copy-on-write, because threads that read metrics also iterate over this list. */
  private final List<NodeFeature> all = new CopyOnWriteArrayList<>();

  private final List<NodeFeature> started = new ArrayList<>();
  private boolean isStopped;
  private boolean isClosed;

  /** The factories that the assembly lists; none if the node's module runs without an assembly. */
  public static List<NodeFeature.Factory> assembled() {
    return Assembly.FACTORIES;
  }

  private static final class Assembly {
    static final List<NodeFeature.Factory> FACTORIES =
        ServiceLoader.load(NodeFeature.Factory.class, NodeFeature.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get)
            .toList();
  }

  /** Adds a part that every node has, and that needs the life cycle of a feature. */
  public void add(NodeFeature builtIn) {
    all.add(builtIn);
  }

  /** If this throws, the caller must still {@link #close} the features that were created. */
  public void create(List<NodeFeature.Factory> factories, BrokerConfig config, NodeServices node) {
    factories.forEach(factory -> factory.create(config, node).ifPresent(all::add));
    if (config.cluster().isBroker()
        && config.objectStore().isPresent()
        && all.stream().noneMatch(NodeFeature::usesObjectStore)) {
      throw new InvalidConfigException(
          "remote.storage.url is set, but this node was assembled without tiered storage and backup."
              + " Put barnabas-broker and its dependencies on the class path, or remove the setting.");
    }
  }

  public CompletionStage<Void> checkStart(ClusterImage image) {
    return Stages.all(all, it -> it.checkStart(image));
  }

  public void onLoad(ClusterImage image) {
    all.forEach(it -> it.onLoad(image));
  }

  public List<RequestHook<?>> attach(BrokerServices broker) {
    return all.stream().flatMap(it -> it.attach(broker).stream()).toList();
  }

  public List<FeatureRange> supportedFeatures() {
    return all.stream().flatMap(it -> it.supportedFeatures().stream()).toList();
  }

  /**
   * Does nothing after {@link #stop}, because a shutdown can happen while startup is waiting for
   * the controller.
   */
  public void start() {
    if (!isStopped) {
      for (NodeFeature feature : all) {
        started.add(feature);
        feature.start();
      }
    }
  }

  public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
    all.forEach(it -> it.onImage(before, after, delta));
  }

  public void onTopic(ClusterImage image, TopicImage topic, TopicTerms terms) {
    all.forEach(it -> it.onTopic(image, topic, terms));
  }

  /**
   * Returns the first rule that a feature provides. The controller ensures that at most one applies
   * to a topic.
   */
  @Override
  public @Nullable BatchRule forBatch(
      Call<?> call, TopicPartition partition, Map<String, String> topicConfigs) {
    for (NodeFeature feature : all) {
      BatchRule rule = feature.forBatch(call, partition, topicConfigs);
      if (rule != null) {
        return rule;
      }
    }
    return null;
  }

  public void onTopicDeleted(TopicImage topic) {
    all.forEach(it -> it.onTopicDeleted(topic));
  }

  /** May be called from any thread. */
  public List<FeatureMetrics> metrics() {
    return all.stream().map(NodeFeature::metrics).toList();
  }

  /** May be called from any thread. */
  public List<DiskOutlook> diskOutlooks() {
    return metrics().stream().flatMap(it -> it.diskOutlooks().stream()).toList();
  }

  /** Hands the leaderships over, and then stops the features. */
  public CompletionStage<Void> leave(Supplier<CompletionStage<Void>> handOver) {
    Supplier<CompletionStage<Void>> outer = handOver;
    for (NodeFeature feature : started) {
      Supplier<CompletionStage<Void>> inner = outer;
      outer = () -> feature.leave(inner);
    }
    return outer.get().whenComplete((_, _) -> stop());
  }

  /** Idempotent. */
  public void stop() {
    if (!isStopped) {
      isStopped = true;
      inReverse(started, NodeFeature::stop);
    }
  }

  /** Idempotent. */
  public void close() {
    stop();
    if (!isClosed) {
      isClosed = true;
      inReverse(all, NodeFeature::close);
    }
  }

  /** A defect in one feature must not prevent the clean shutdown of the others or of the logs. */
  private static void inReverse(List<NodeFeature> features, Consumer<NodeFeature> step) {
    for (NodeFeature feature : features.reversed()) {
      try {
        step.accept(feature);
      } catch (RuntimeException e) {
        Defects.report(e);
      }
    }
  }
}
