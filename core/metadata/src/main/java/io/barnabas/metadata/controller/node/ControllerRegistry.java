package io.barnabas.metadata.controller.node;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ClusterConfig;
import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ControllerRegistrationRequest;
import io.barnabas.protocol.message.ControllerRegistrationResponse;
import io.barnabas.protocol.message.UnregisterControllerRequest;
import io.barnabas.protocol.message.UnregisterControllerResponse;
import io.barnabas.protocol.metadata.RegisterControllerRecord;
import io.barnabas.protocol.metadata.RegisterControllerRecord.ControllerEndpoint;
import io.barnabas.protocol.metadata.RegisterControllerRecord.ControllerFeature;
import io.barnabas.protocol.metadata.UnregisterControllerRecord;
import java.util.List;

/** Decides ControllerRegistration and UnregisterController (KIP-919). */
public final class ControllerRegistry {
  private ControllerRegistry() {}

  public static ControllerResult<ControllerRegistrationResponse> register(
      ControllerRegistrationRequest request) {
    RegisterControllerRecord record =
        new RegisterControllerRecord()
            .controllerId(request.controllerId())
            .incarnationId(request.incarnationId())
            .endPoints(request.listeners().stream().map(ControllerRegistry::endpoint).toList())
            .features(request.features().stream().map(ControllerRegistry::feature).toList());
    return new ControllerResult<>(List.of(record), new ControllerRegistrationResponse());
  }

  private static ControllerEndpoint endpoint(ControllerRegistrationRequest.Listener listener) {
    return new ControllerEndpoint()
        .name(listener.name())
        .host(listener.host())
        .port(listener.port())
        .securityProtocol(listener.securityProtocol());
  }

  private static ControllerFeature feature(ControllerRegistrationRequest.Feature feature) {
    return new ControllerFeature()
        .name(feature.name())
        .minSupportedVersion(feature.minSupportedVersion())
        .maxSupportedVersion(feature.maxSupportedVersion());
  }

  /**
   * Forgets a controller, so that it holds no feature back any more.
   *
   * @param voter a controller that has to stay, or -1
   */
  public static ControllerResult<UnregisterControllerResponse> unregister(
      ClusterImage image, int voter, UnregisterControllerRequest request) {
    int id = request.controllerId();
    if (!MetadataVersion.V4_4_IV2.isReachedBy(image)) {
      return refusal(
          ErrorCode.UNSUPPORTED_VERSION, "It needs metadata.version " + MetadataVersion.V4_4_IV2);
    }
    if (id == voter) {
      return refusal(
          ErrorCode.INVALID_REQUEST,
          "Controller " + id + " is a voter: remove it from the quorum first");
    }
    if (!image.controllers().containsKey(id)) {
      return refusal(
          ErrorCode.CONTROLLER_ID_NOT_REGISTERED, "Controller " + id + " is not registered");
    }
    return new ControllerResult<>(
        List.of(new UnregisterControllerRecord().controllerId(id)),
        new UnregisterControllerResponse().errorMessage(null));
  }

  private static ControllerResult<UnregisterControllerResponse> refusal(
      ErrorCode error, String why) {
    return new ControllerResult<>(
        List.of(), new UnregisterControllerResponse().errorCode(error.code()).errorMessage(why));
  }

  /** The other dedicated controllers of a quorum that registered without a feature. */
  public static List<Integer> lacking(FeatureRange feature, ClusterImage image, BrokerConfig own) {
    ClusterConfig cluster = own.cluster();
    return image.controllers().values().stream()
        .filter(it -> it.features().stream().noneMatch(has -> has.name().equals(feature.name())))
        .map(it -> it.controllerId())
        .filter(id -> cluster.isQuorum() && id != own.nodeId() && !image.brokers().containsKey(id))
        .filter(id -> !cluster.hasFixedVoters() || cluster.quorum().voters().containsKey(id))
        .sorted()
        .toList();
  }
}
