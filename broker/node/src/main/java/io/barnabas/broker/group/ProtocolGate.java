package io.barnabas.broker.group;

import io.barnabas.broker.request.Call;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Checks whether a group type is enabled in the cluster and on this broker. May be used from any
 * shard.
 */
public final class ProtocolGate {
  private final KnownFeature feature;
  private final boolean isConfigured;
  private final Supplier<ClusterImage> image;

  private ProtocolGate(KnownFeature feature, boolean isConfigured, Supplier<ClusterImage> image) {
    this.feature = feature;
    this.isConfigured = isConfigured;
    this.image = image;
  }

  public static ProtocolGate ofShareGroups(Supplier<ClusterImage> image) {
    return new ProtocolGate(KnownFeature.SHARE_VERSION, true, image);
  }

  public static ProtocolGate ofStreamsGroups(BrokerConfig config, Supplier<ClusterImage> image) {
    return new ProtocolGate(
        KnownFeature.STREAMS_VERSION,
        config.coordinator().rebalanceProtocols().contains("streams"),
        image);
  }

  /** Runs the action if the client has the permission on the group that its API requires. */
  public <T> CompletionStage<T> ifAllowed(
      Call<?> call, String groupId, Supplier<? extends CompletionStage<T>> action) {
    return ifAllowed(call, call.rights().operationOn(ResourceType.GROUP), groupId, action);
  }

  /**
   * Runs the action if the group type is enabled and the client may perform the operation on the
   * group. Otherwise fails with the error for the client.
   */
  public <T> CompletionStage<T> ifAllowed(
      Call<?> call,
      Operation operation,
      String groupId,
      Supplier<? extends CompletionStage<T>> action) {
    if (!isConfigured) {
      return unsupported("group.coordinator.rebalance.protocols does not name this protocol");
    }
    if (feature.levelIn(image.get()) == 0) {
      return unsupported(
          "%s is 0; enable it with kafka-features.sh upgrade --feature %s=%d"
              .formatted(feature.featureName(), feature.featureName(), feature.highestLevel()));
    }
    return call.rights().ifAllowed(operation, ResourceType.GROUP, groupId, action);
  }

  private static <T> CompletionStage<T> unsupported(String why) {
    return CompletableFuture.failedStage(new RefusedException(ErrorCode.UNSUPPORTED_VERSION, why));
  }
}
