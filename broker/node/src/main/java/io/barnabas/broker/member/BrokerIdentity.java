package io.barnabas.broker.member;

import io.barnabas.broker.cluster.OlderNodes;
import io.barnabas.broker.cluster.Patience;
import io.barnabas.broker.feature.NodeFeatures;
import io.barnabas.broker.storage.LogDirs;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.environment.Shard;
import io.barnabas.environment.real.FileRules;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.ControllerLink;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.BrokerRegistrationRequest.Feature;
import io.barnabas.protocol.message.BrokerRegistrationResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes this broker known to the controller. To be used on the home shard. */
final class BrokerIdentity {
  private static final Logger log = LoggerFactory.getLogger(BrokerIdentity.class);

  private static final String LACKS_FEATURE =
      ". The cluster uses something that this node lacks: a later feature level needs a newer"
          + " release, tiered topics need remote.storage.url, and mirror links need barnabas-broker"
          + " on the class path";

  private final BrokerConfig config;
  private final LogDirs logDirs;
  private final ControllerLink controller;
  private final List<FeatureRange> optionalFeatures;
  private List<FeatureRange> diskFeatures = List.of();

  BrokerIdentity(
      BrokerConfig config,
      LogDirs logDirs,
      ControllerLink controller,
      List<FeatureRange> optionalFeatures) {
    this.optionalFeatures = optionalFeatures;
    this.config = config;
    this.logDirs = logDirs;
    this.controller = controller;
  }

  /**
   * Registers; completes with the epoch of the registration. Goes on trying for a while where the
   * controller does not answer, or has not yet seen that an earlier process of this node is dead.
   *
   * @param advertised where clients reach this broker, ports known
   * @param incarnation this run of the process
   */
  CompletionStage<Long> register(Shard home, List<Listener> advertised, Uuid incarnation) {
    BrokerRegistration lastRun = logDirs.losses().assessedRun();
    long previousEpoch = rememberedEpoch(lastRun);
    // Without peers or a bucket, an outdated directory has no source for its lost records.
    CompletionStage<?> begun =
        config.cluster().isAlone() && config.objectStore().isEmpty()
            ? CompletableFuture.completedStage(null)
            : logDirs
                .losses()
                .beginRun(lastRun == null ? -1 : lastRun.epoch(), incarnation)
                .thenAccept(features -> diskFeatures = features);
    return begun.thenCompose(
        _ -> register(home, describe(advertised, incarnation).previousBrokerEpoch(previousEpoch)));
  }

  private CompletionStage<Long> register(Shard home, BrokerRegistrationRequest request) {
    return Patience.of(config, home)
        .untilAnswered(
            () -> controller.submit(new Command.RegisterBroker(request)).thenApply(this::epochOf));
  }

  /** Only a warning, because Kafka in KRaft mode accepts a shared address too. */
  void warnOfSharedAddress() {
    var brokers = controller.image().brokers();
    BrokerRegistration own = brokers.get(config.nodeId());
    if (own == null) {
      return;
    }
    for (BrokerRegistration other : brokers.values()) {
      if (other.id() != own.id() && !other.isFenced()) {
        own.endpoints().stream()
            .filter(other.endpoints()::contains)
            .forEach(
                it ->
                    log.warn(
                        "Broker {} advertises {}:{} too, so clients of listener {} may reach the wrong broker. Give each broker its own address in advertised.listeners",
                        other.id(),
                        it.host(),
                        it.port(),
                        it.listener()));
      }
    }
  }

  /** What this broker says of itself. */
  BrokerRegistrationRequest describe(List<Listener> advertised, Uuid incarnation) {
    return new BrokerRegistrationRequest()
        .brokerId(config.nodeId())
        .clusterId(logDirs.clusterId())
        .incarnationId(incarnation)
        .listeners(advertised.stream().map(BrokerIdentity::endpoint).toList())
        .features(features())
        .rack(config.rack())
        .logDirs(logDirs.directoryIds());
  }

  /**
   * The epoch of the last run, if all that was acknowledged then is still here: it was written to a
   * journal that is provably whole, or the logs were closed in order. Else -1, and others lead what
   * this broker led.
   */
  private long rememberedEpoch(@Nullable BrokerRegistration lastRun) {
    return lastRun != null
            && hasDisksOf(lastRun)
            && logDirs.losses().isEmpty()
            && (wasClosedInOrder()
                || (lastRun.features().contains(FeatureRange.journal()) && isAllJournaled()))
        ? lastRun.epoch()
        : -1;
  }

  /** A directory that was wiped or replaced has another id. */
  private boolean hasDisksOf(BrokerRegistration lastRun) {
    return logDirs.directoryIds().containsAll(lastRun.logDirs());
  }

  private boolean wasClosedInOrder() {
    return logDirs.directories().stream().allMatch(LogDirectory::wasCleanShutdown);
  }

  private boolean isAllJournaled() {
    ClusterImage image = controller.image();
    TopicSettings settings = new TopicSettings(config, new NodeFeatures());
    return image.topics().all().stream()
        .filter(this::isReplicatedHere)
        .allMatch(topic -> settings.of(image, topic.name()).logConfig().flush().journaled());
  }

  private boolean isReplicatedHere(TopicImage topic) {
    return topic.partitions().stream()
        .map(PartitionImage::replicas)
        .anyMatch(replicas -> replicas.size() > 1 && replicas.contains(config.nodeId()));
  }

  private long epochOf(BrokerRegistrationResponse answer) {
    ErrorCode error = ErrorCode.forCode(answer.errorCode());
    if (error == ErrorCode.NONE) {
      return answer.brokerEpoch();
    }
    throw new RefusedException(
        error == null ? ErrorCode.UNKNOWN_SERVER_ERROR : error,
        error == ErrorCode.DUPLICATE_BROKER_REGISTRATION
            ? "Another broker with the id %d is alive: give this one another node.id"
                .formatted(config.nodeId())
            : "The controller does not register node %d: %s%s"
                .formatted(
                    config.nodeId(),
                    error,
                    error == ErrorCode.UNSUPPORTED_VERSION ? LACKS_FEATURE : ""));
  }

  private List<Feature> features() {
    return Stream.of(
            FeatureRange.ofThisRelease(),
            List.of(
                OlderNodes.RELEASE,
                FeatureRange.journal(),
                ClusterState.FEATURE,
                FeatureRange.groupAcls()),
            optionalFeatures,
            diskFeatures,
            logDirs.directories().stream().anyMatch(LogDirectory::ignoresCase)
                ? List.of(FeatureRange.caseInsensitiveFiles())
                : List.<FeatureRange>of(),
            FileRules.reserveDeviceNames()
                ? List.of(FeatureRange.reservedFileNames())
                : List.<FeatureRange>of())
        .flatMap(List::stream)
        .map(
            it ->
                new Feature()
                    .name(it.name())
                    .minSupportedVersion(it.lowest())
                    .maxSupportedVersion(it.highest()))
        .toList();
  }

  private static BrokerRegistrationRequest.Listener endpoint(Listener listener) {
    return new BrokerRegistrationRequest.Listener()
        .name(listener.name())
        .host(listener.host())
        .port(listener.port())
        .securityProtocol(protocolId(listener));
  }

  /** Kafka's numbers of security protocols. */
  static short protocolId(Listener listener) {
    return switch (listener.protocol()) {
      case PLAINTEXT -> 0;
      case SSL -> 1;
      case SASL_PLAINTEXT -> 2;
      case SASL_SSL -> 3;
    };
  }
}
