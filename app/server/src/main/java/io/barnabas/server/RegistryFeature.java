package io.barnabas.server;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.cluster.TopicTerms;
import io.barnabas.broker.feature.BrokerServices;
import io.barnabas.broker.feature.FeatureMetrics;
import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.request.RequestHook;
import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.topic.ValidationSettings;
import io.barnabas.environment.StateMemory;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.topics.FailingClient;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.message.DescribeProducersRequest;
import io.barnabas.record.BatchRule;
import io.barnabas.registry.Registry;
import io.barnabas.registry.store.StoreConfig;
import io.barnabas.registry.validation.SchemaValidation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Provides a node's schema registry, for the registry API and for topics with schema validation.
 * The server adds this feature instead of the assembly, because the registry is a client of the
 * running broker. The registry loads on first use.
 */
final class RegistryFeature implements NodeFeature, NodeFeature.Factory, FeatureMetrics {
  private final CompletableFuture<BrokerProcess> process = new CompletableFuture<>();
  private final BrokerConfig config;
  private final AtomicReference<@Nullable SchemaValidation> validation = new AtomicReference<>();
  private @Nullable Registry registry;
  private boolean isClosed;

  RegistryFeature(BrokerConfig config) {
    this.config = config;
  }

  @Override
  public Optional<NodeFeature> create(BrokerConfig started, NodeServices node) {
    return Optional.of(this);
  }

  void onStarted(BrokerProcess started) {
    process.complete(started);
  }

  /** Starts the registry at the first call. */
  synchronized Registry registry() {
    if (isClosed) {
      throw new ClientException("this broker is shutting down");
    }
    if (registry == null) {
      ListenerAccess access = access();
      registry =
          Registry.start(
              access.connect("schema-registry", 2_000),
              new StoreConfig(
                  config.schemaRegistryWritesExisting(),
                  access.config().coordinator().offsetsTopicReplicationFactor(),
                  Runtime.getRuntime().maxMemory()),
              process.join().stateMemory().of(StateMemory.Kind.SCHEMAS),
              access::mirroredEndOffset,
              access::schemaDeletions,
              access::schemaIdGaps,
              access::lacksSchemasClaim);
    }
    return registry;
  }

  private ListenerAccess access() {
    return process.join().accessAt(config.listeners().bound().getFirst());
  }

  /**
   * Returns the registry only if it is enabled or {@code _schemas} exists. Otherwise starting it
   * would create that topic, which mirroring or a restore may be about to create.
   */
  private Optional<Registry> existingRegistry() {
    process.join();
    synchronized (this) {
      return registry != null
              || config.schemaRegistry().isPresent()
              || access().topicStamp(SchemasTopic.NAME).isPresent()
          ? Optional.of(registry())
          : Optional.empty();
    }
  }

  @Override
  public List<FeatureRange> supportedFeatures() {
    return List.of(FeatureRange.schemaValidation());
  }

  @Override
  public @Nullable BatchRule forBatch(
      Call<?> call, TopicPartition partition, Map<String, String> topicConfigs) {
    ValidationSettings settings = settingsIn(topicConfigs);
    return settings == null
        ? null
        : loaded()
            .forBatch(partition.topic(), settings, call.info().requester(), call.info().clientId());
  }

  private static @Nullable ValidationSettings settingsIn(Map<String, String> configs) {
    return configs.containsKey(ValidationSettings.KEYS)
            || configs.containsKey(ValidationSettings.VALUES)
        ? ValidationSettings.of(configs).orElse(null)
        : null;
  }

  private SchemaValidation loaded() {
    if (validation.get() == null) {
      validation.compareAndSet(null, new SchemaValidation(this::existingRegistry));
    }
    return Objects.requireNonNull(validation.get());
  }

  @Override
  public void onTopic(ClusterImage image, TopicImage topic, TopicTerms terms) {
    ValidationSettings settings = settingsIn(image.configs(ConfigResource.ofTopic(topic.name())));
    if (settings == null) {
      onTopicDeleted(topic);
    } else {
      loaded().add(topic.name(), settings);
    }
  }

  @Override
  public void onTopicDeleted(TopicImage topic) {
    SchemaValidation used = validation.get();
    if (used != null) {
      used.remove(topic.name());
    }
  }

  @Override
  public List<RequestHook<?>> attach(BrokerServices broker) {
    return List.of(
        new RequestHook<DescribeProducersRequest>(ApiKey.DESCRIBE_PRODUCERS, this::describe));
  }

  private void describe(
      Call<DescribeProducersRequest> call, ApiHandler<DescribeProducersRequest> next) {
    SchemaValidation used = validation.get();
    if (used != null && FailingClient.areAskedIn(call.request())) {
      String topic = call.request().topics().getFirst().name();
      call.answer(
          FailingClient.response(
              call.rights().allow(ResourceType.TOPIC, topic)
                  ? used.failingClients(topic)
                  : List.of()));
    } else {
      next.handle(call);
    }
  }

  @Override
  public FeatureMetrics metrics() {
    return this;
  }

  @Override
  public MetricSource read() {
    SchemaValidation used = validation.get();
    return used == null ? FeatureMetrics.NONE.read() : used;
  }

  /** Closing blocks, so the server calls this itself before it stops the broker. */
  synchronized void closeRegistry() {
    isClosed = true;
    if (registry != null) {
      registry.close();
    }
  }
}
