package io.barnabas.broker.takeover;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.config.acl.SchemasClaim;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import io.barnabas.protocol.message.DeleteAclsRequest;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Deletes the {@link SchemasClaim} once an Apache Kafka broker is in the cluster. Kafka does not
 * enforce the claim but lists it, and older clients fail on its resource type. Every node does
 * this, as the active controller may run Kafka. Confined to the home shard.
 */
public final class SchemasClaimRelease implements NodeFeature {
  private static final Backoff RETRY = new Backoff(500, 30_000);

  private final ControllerLink controller;
  private final Task release;

  public SchemasClaimRelease(NodeServices node) {
    this.controller = node.controller();
    this.release =
        new Tasks(node.home()).loop("release of the claim on _schemas", RETRY, this::release);
  }

  /** A fenced broker does not count, or a forgotten registration would end the protection. */
  public static boolean hasKafkaBroker(ClusterImage image) {
    return image.brokers().values().stream().anyMatch(it -> !it.isFenced() && it.runsKafka());
  }

  @Override
  public void onLoad(ClusterImage image) {
    startIfDue();
  }

  @Override
  public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
    startIfDue();
  }

  @Override
  public void close() {
    release.cancel();
  }

  private boolean isDue() {
    return controller.image().acls().contains(SchemasClaim.ACL)
        && hasKafkaBroker(controller.image());
  }

  private void startIfDue() {
    if (isDue() && !release.isActive()) {
      release.runIn(0);
    }
  }

  private CompletionStage<Long> release() {
    if (!isDue()) {
      return CompletableFuture.completedStage(Task.IDLE);
    }
    AclCreation claim = SchemasClaim.ACL.toCreation();
    var filter =
        new DeleteAclsRequest.DeleteAclsFilter()
            .resourceTypeFilter(claim.resourceType())
            .resourceNameFilter(claim.resourceName())
            .patternTypeFilter(claim.resourcePatternType())
            .principalFilter(claim.principal())
            .hostFilter(claim.host())
            .operation(claim.operation())
            .permissionType(claim.permissionType());
    return controller
        .submit(new Command.DeleteAcls(new DeleteAclsRequest().filters(List.of(filter))))
        .thenApply(
            response -> {
              var result = response.filterResults().getFirst();
              if (result.errorCode() != ErrorCode.NONE.code()) {
                throw new RefusedException(
                    Objects.requireNonNullElse(
                        ErrorCode.forCode(result.errorCode()), ErrorCode.UNKNOWN_SERVER_ERROR),
                    "the controller refuses to delete the ACL for " + claim.principal());
              }
              return RETRY.firstMs();
            });
  }
}
