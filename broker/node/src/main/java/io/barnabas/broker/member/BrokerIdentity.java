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
import io.barnabas.metadata.session.BrokerSessions;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.BrokerRegistrationRequest.Feature;
import io.barnabas.protocol.message.BrokerRegistrationResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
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
    if (lastRun != null
        && !BrokerSessions.hasSameEndpoints(lastRun, describe(advertised, incarnation))) {
      requireNoOutdatedCopy();
    }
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
            () ->
                controller
                    .submit(new Command.RegisterBroker(request))
                    .thenCompose(
                        answer ->
                            answer.errorCode() == ErrorCode.INVALID_REGISTRATION.code()
                                    && hasDisksOfOther(request)
                                // No registration precedes epoch -1, so later starts find the
                                // directories outdated.
                                ? logDirs
                                    .losses()
                                    .beginRun(-1, request.incarnationId())
                                    .thenApply(_ -> refuseAsClone())
                                : CompletableFuture.completedStage(epochOf(answer))));
  }

  private boolean hasDisksOfOther(BrokerRegistrationRequest request) {
    BrokerRegistration other = controller.image().brokers().get(config.nodeId());
    return other != null
        && !other.isFenced()
        && !Collections.disjoint(other.logDirs(), request.logDirs());
  }

  private long refuseAsClone() {
    throw new RefusedException(
        ErrorCode.INVALID_REGISTRATION,
        "Another broker with the id %d is alive, and this one has a copy of its disk. To add a broker, empty the log directories and give it another node.id"
            .formatted(config.nodeId()));
  }

  /** At another address, an outdated directory is a clone: the original may still have more. */
  private void requireNoOutdatedCopy() {
    List<Path> files = logDirs.losses().outdated();
    ClusterImage image = controller.image();
    int id = config.nodeId();
    if (!files.isEmpty()
        && (image.brokers().size() > 1 || !config.cluster().isController())
        && !config.cluster().isAlone()
        && image.topics().all().stream()
            .flatMap(it -> it.partitions().stream())
            .anyMatch(it -> it.replicas().contains(id) && Set.of(id).containsAll(it.isr()))) {
      throw new RefusedException(
          ErrorCode.INVALID_REGISTRATION,
          "This is an outdated copy of broker %d, which has run at another address since, and holds partitions that no other broker has in sync. Start the original instead. If that is lost for good, delete %s to go on without its newer records"
              .formatted(
                  id, files.stream().map(Path::toString).collect(Collectors.joining(" and "))));
    }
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
            config.topicDefaults().minInSync().of(BrokerConfig.FULL_REPLICATION_FACTOR) > 1
                ? List.of(FeatureRange.defaultMinInSync())
                : List.<FeatureRange>of(),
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
