package io.barnabas.broker.member;

import io.barnabas.broker.cluster.ActiveController;
import io.barnabas.broker.cluster.OlderNodes;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.Tiering;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ControllerRegistrationRequest;
import io.barnabas.protocol.message.ControllerRegistrationRequest.Feature;
import io.barnabas.protocol.primitive.Uuid;
import java.util.stream.Stream;

/**
 * Makes this controller known to the active one (KIP-919). Tools find the controllers by that, and
 * Kafka's change no feature before every voter has said what it can do.
 */
public final class ControllerIdentity {
  private static final long RETRY_MS = 1_000;

  private final Tasks tasks;
  private final Task registration;
  private boolean isDue = true;

  private ControllerIdentity(ActiveController quorum, ControllerRegistrationRequest request) {
    tasks = new Tasks(quorum.home());
    // A refusal is no failure: clusters on an old metadata.version refuse until they are upgraded.
    registration =
        tasks.loop(
            "controller registration",
            Backoff.fixed(RETRY_MS),
            () ->
                quorum
                    .submit(new Command.RegisterController(request))
                    .thenApply(
                        it -> it.errorCode() == ErrorCode.NONE.code() ? Task.IDLE : RETRY_MS));
  }

  /**
   * Registers as soon as there are metadata. To be called on the home shard.
   *
   * @param host stands in where a listener names none
   */
  public static ControllerIdentity start(
      ActiveController quorum, BrokerConfig config, String host) {
    Uuid run = Uuid.of(quorum.home().randomness().nextUuid());
    ControllerIdentity identity =
        new ControllerIdentity(
            quorum,
            new ControllerRegistrationRequest()
                .controllerId(config.nodeId())
                .incarnationId(run)
                .listeners(
                    config.listeners().advertisedControllers().stream()
                        .map(it -> endpoint(it, host))
                        .toList())
                .features(
                    Stream.concat(
                            FeatureRange.ofThisRelease().stream(),
                            Stream.of(
                                OlderNodes.RELEASE,
                                Tiering.FEATURE,
                                MirrorLink.FEATURE,
                                ClusterState.FEATURE,
                                FeatureRange.groupAcls(),
                                FeatureRange.scheduling(),
                                FeatureRange.schedulingByKey(),
                                FeatureRange.schemaValidation()))
                        .map(ControllerIdentity::feature)
                        .toList()));
    quorum.addListener((_, _, _) -> identity.begin());
    return identity;
  }

  private void begin() {
    if (isDue) {
      isDue = false;
      registration.runNow();
    }
  }

  private static ControllerRegistrationRequest.Listener endpoint(Listener listener, String host) {
    return new ControllerRegistrationRequest.Listener()
        .name(listener.name())
        .host(listener.host().isEmpty() ? host : listener.host())
        .port(listener.port())
        .securityProtocol(BrokerIdentity.protocolId(listener));
  }

  private static Feature feature(FeatureRange range) {
    return new Feature()
        .name(range.name())
        .minSupportedVersion(range.lowest())
        .maxSupportedVersion(range.highest());
  }

  /** Tries no more. */
  public void close() {
    tasks.close();
  }
}
