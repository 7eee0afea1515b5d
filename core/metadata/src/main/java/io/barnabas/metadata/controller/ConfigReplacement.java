package io.barnabas.metadata.controller;

import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.policy.PolicyReview;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.AlterConfigsResponse;
import io.barnabas.protocol.message.AlterConfigsResponse.AlterConfigsResourceResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.util.List;

/** Decides AlterConfigs: a config that is not named is removed, the cluster's state is not. */
record ConfigReplacement(ConfigAlteration alteration) {

  ControllerResult<AlterConfigsResponse> decide(
      ClusterImage image, AlterConfigsRequest request, MetadataLimit limit, PolicyReview review) {
    var resources = request.resources().stream().map(ConfigReplacement::asIncrement).toList();
    var decided = alteration.decide(image, resources, ClusterState::settings, limit, review);
    var responses =
        decided.response().stream()
            .map(
                it ->
                    new AlterConfigsResourceResponse()
                        .resourceType(it.resourceType())
                        .resourceName(it.resourceName())
                        .errorCode(it.errorCode())
                        .errorMessage(it.errorMessage()));
    return new ControllerResult<>(
        request.validateOnly() ? List.of() : decided.records(),
        new AlterConfigsResponse().responses(responses.toList()));
  }

  /** Without the claim's sequence number: a tool sends back what it has read a while ago. */
  private static AlterConfigsResource asIncrement(
      AlterConfigsRequest.AlterConfigsResource resource) {
    return new AlterConfigsResource()
        .resourceType(resource.resourceType())
        .resourceName(resource.resourceName())
        .configs(
            resource.configs().stream()
                .filter(
                    it ->
                        !resource.resourceName().isEmpty()
                            || !it.name().equals(BucketClaim.SEQUENCE))
                .map(it -> new AlterableConfig().name(it.name()).value(it.value()))
                .toList());
  }
}
