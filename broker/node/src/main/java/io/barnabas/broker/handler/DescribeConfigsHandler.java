package io.barnabas.broker.handler;

import static io.barnabas.protocol.RefusedException.invalidRequest;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.handler.mirror.MirrorRequests;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ClientMetricsRules;
import io.barnabas.config.ConfigDescription;
import io.barnabas.config.ConfigEntry;
import io.barnabas.metadata.controller.TopicNameRules;
import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import java.util.List;
import java.util.function.Supplier;

/**
 * Tells the configs of topics, groups and this broker, with where each value comes from (KIP-226).
 */
public final class DescribeConfigsHandler implements ApiHandler<DescribeConfigsRequest> {
  private final BrokerConfig config;
  private final Supplier<ClusterImage> image;

  /**
   * @param config what the broker was started with
   */
  public DescribeConfigsHandler(BrokerConfig config, Supplier<ClusterImage> image) {
    this.config = config;
    this.image = image;
  }

  @Override
  public void handle(Call<DescribeConfigsRequest> call) {
    ClusterImage current = image.get();
    if (MirrorRequests.NONE.describe(call, current)) {
      return;
    }
    ConfigDescription description =
        new ConfigDescription(
                EffectiveConfig.of(config, current),
                current.configs(ConfigResource.ofBroker(config.nodeId())),
                ClusterState.withConfigs(current, ConfigResource.ALL_BROKERS))
            .withReplicationFactor(
                config.defaultReplicationFactor(Drains.of(current).usableBrokers(current)));
    DescribedConfigs form = new DescribedConfigs(call);
    List<DescribeConfigsResult> results =
        call.request().resources().stream()
            .map(
                resource ->
                    ConfigPermission.allows(
                            call.rights(), resource.resourceType(), resource.resourceName())
                        ? result(current, description, resource, form)
                        : refusal(call.rights(), resource))
            .toList();
    call.answer(new DescribeConfigsResponse().results(results));
  }

  private DescribeConfigsResult result(
      ClusterImage current,
      ConfigDescription description,
      DescribeConfigsResource resource,
      DescribedConfigs form) {
    DescribeConfigsResult result =
        new DescribeConfigsResult()
            .resourceType(resource.resourceType())
            .resourceName(resource.resourceName());
    try {
      if (BrokerLoggers.isMeant(resource.resourceType())) {
        return result.configs(
            BrokerLoggers.of(config.nodeId()).describe(resource.resourceName()).stream()
                .filter(logger -> isAskedFor(resource, logger.name()))
                .toList());
      }
      return result.configs(
          entries(current, description, resource).stream()
              .filter(entry -> isAskedFor(resource, entry.name()))
              .map(form::of)
              .toList());
    } catch (RefusedException e) {
      return result.errorCode(e.error().code()).errorMessage(e.getMessage());
    }
  }

  private static DescribeConfigsResult refusal(Rights rights, DescribeConfigsResource resource) {
    RefusedException refusal =
        ConfigPermission.refusal(rights, resource.resourceType(), resource.resourceName());
    return new DescribeConfigsResult()
        .resourceType(resource.resourceType())
        .resourceName(resource.resourceName())
        .errorCode(refusal.error().code())
        .errorMessage(refusal.getMessage());
  }

  private static boolean isAskedFor(DescribeConfigsResource resource, String name) {
    List<String> names = resource.configurationKeys();
    return names == null || names.isEmpty() || names.contains(name);
  }

  private List<ConfigEntry> entries(
      ClusterImage current, ConfigDescription description, DescribeConfigsResource resource) {
    String name = resource.resourceName();
    return switch (ConfigResource.Type.forId(resource.resourceType())) {
      case TOPIC -> topicEntries(current, description, name);
      case BROKER -> brokerEntries(description, name);
      case GROUP -> groupEntries(current, description, name);
      case CLIENT_METRICS -> subscriptionEntries(current, name);
      case BROKER_LOGGER ->
          throw invalidRequest(
              "Resources of type " + resource.resourceType() + " have no configs here.");
      case null ->
          throw invalidRequest("Unexpected resource type " + resource.resourceType() + ".");
    };
  }

  private static List<ConfigEntry> topicEntries(
      ClusterImage current, ConfigDescription description, String name) {
    if (!TopicNameRules.isLegal(name)) {
      throw new RefusedException(
          ErrorCode.INVALID_TOPIC_EXCEPTION, "Topic name is invalid: '" + name + "'");
    }
    TopicImage topic = current.topics().find(name);
    if (topic == null) {
      throw new RefusedException(
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The topic '" + name + "' does not exist.");
    }
    return description
        .withReplicationFactor(topic.replicationFactor())
        .ofTopic(current.configs(ConfigResource.ofTopic(name)));
  }

  private static List<ConfigEntry> groupEntries(
      ClusterImage current, ConfigDescription description, String name) {
    if (name.isEmpty()) {
      throw invalidRequest("Group name must not be empty");
    }
    return description.ofGroup(current.configs(ConfigResource.ofGroup(name)));
  }

  private static List<ConfigEntry> subscriptionEntries(ClusterImage current, String name) {
    if (name.isEmpty()) {
      throw invalidRequest("A client metrics subscription needs a name");
    }
    return ClientMetricsRules.describe(
        current.configs(new ConfigResource(ConfigResource.Type.CLIENT_METRICS, name)));
  }

  /** Only a broker itself knows what it was started with. */
  private List<ConfigEntry> brokerEntries(ConfigDescription description, String name) {
    if (name.isEmpty()) {
      return description.ofAllBrokers();
    }
    if (!name.equals(Integer.toString(config.nodeId()))) {
      throw invalidRequest(
          "Unexpected broker id, expected "
              + config.nodeId()
              + " or empty string, but received "
              + name);
    }
    return description.ofBroker();
  }
}
