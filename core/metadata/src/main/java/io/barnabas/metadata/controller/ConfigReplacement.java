package io.barnabas.metadata.controller;

import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.policy.PolicyReview;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.AlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.AlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.AlterConfigsResponse;
import io.barnabas.protocol.message.AlterConfigsResponse.AlterConfigsResourceResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Decides AlterConfigs: a config that is not named is removed, the cluster's state is not. */
final class ConfigReplacement {
  private final ConfigAlteration alteration;

  ConfigReplacement(BrokerConfig broker) {
    this.alteration = new ConfigAlteration(broker);
  }

  ControllerResult<AlterConfigsResponse> decide(
      ClusterImage image, AlterConfigsRequest request, MetadataLimit limit, PolicyReview review) {
    ControllerResult<List<ConfigOutcome>> decided =
        alteration.decide(
            image,
            request.resources().stream()
                .map(
                    resource ->
                        new ConfigAlteration.Asked(
                            resource.resourceType(),
                            resource.resourceName(),
                            resource.configs().stream().map(AlterableConfig::name).toList(),
                            known -> keepingState(image, known, wanted(resource))))
                .toList(),
            request.validateOnly(),
            limit,
            review);
    return new ControllerResult<>(
        decided.records(),
        new AlterConfigsResponse()
            .responses(decided.response().stream().map(ConfigReplacement::response).toList()));
  }

  private static Map<String, String> keepingState(
      ClusterImage image, ConfigResource resource, Map<String, String> named) {
    if (resource.equals(ConfigResource.ALL_BROKERS)) {
      // A tool sends back what it has read a while ago.
      named.remove(BucketClaim.SEQUENCE);
    }
    Map<String, String> state = ClusterState.settings(image, resource);
    state.putAll(named);
    return state;
  }

  private static AlterConfigsResourceResponse response(ConfigOutcome outcome) {
    return new AlterConfigsResourceResponse()
        .resourceType(outcome.type())
        .resourceName(outcome.name())
        .errorCode(outcome.code().code())
        .errorMessage(outcome.message());
  }

  private static Map<String, String> wanted(AlterConfigsResource resource) {
    Map<String, String> wanted = new TreeMap<>();
    for (AlterableConfig config : resource.configs()) {
      String value = config.value();
      if (value == null) {
        throw new RefusedException(
            ErrorCode.INVALID_REQUEST, "Null value not supported for : " + config.name());
      }
      if (wanted.put(config.name(), value) != null) {
        throw new RefusedException(ErrorCode.INVALID_REQUEST, "Error due to duplicate config keys");
      }
    }
    return wanted;
  }
}
