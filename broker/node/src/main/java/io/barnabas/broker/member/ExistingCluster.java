package io.barnabas.broker.member;

import io.barnabas.broker.cluster.Patience;
import io.barnabas.broker.takeover.ZooKeeperCluster;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.environment.Volume;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.quorum.QuorumMember;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Finds out which cluster a node joins, so that a new broker need not be told. */
final class ExistingCluster {
  private static final byte CONTROLLERS = 2;
  private static final long ANSWER_TIMEOUT_MS = 5_000;

  private final BrokerConfig config;
  private final Shard home;
  private final Transport transport;
  private final ArrayDeque<InetSocketAddress> controllers;

  private ExistingCluster(
      BrokerConfig config, Shard home, Transport transport, List<InetSocketAddress> controllers) {
    this.config = config;
    this.home = home;
    this.transport = transport;
    this.controllers = new ArrayDeque<>(controllers);
  }

  /**
   * Completes with the cluster's id; with none where this node begins a cluster, or is one alone.
   */
  static CompletionStage<Optional<String>> idOf(
      BrokerConfig config, Shard home, Transport transport, ClusterMember.Door door) {
    if (config.cluster().zooKeeper().isPresent()) {
      Uuid proposed = Uuid.random(home.randomness()::nextUuid);
      return home.disk()
          .lane(0)
          .submit(volume -> Optional.of(new ZooKeeperCluster(volume, config).join(proposed)));
    }
    if (config.cluster().isAlone()) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    List<InetSocketAddress> others =
        config.cluster().isController()
            ? QuorumMember.othersThan(door.address(), config.cluster().controllers())
            : config.cluster().controllers();
    return home.disk()
        .lane(0)
        .submit(volume -> idOnDisk(volume, config))
        .thenCompose(
            known -> {
              if (known.isPresent()) {
                return CompletableFuture.completedStage(known);
              }
              return others.isEmpty()
                  ? door.requireNoCallers().thenApply(_ -> known)
                  : new ExistingCluster(config, home, transport, others).id();
            });
  }

  private static Optional<String> idOnDisk(Volume volume, BrokerConfig config) throws IOException {
    List<Path> logDirs = config.storage().logDirs().stream().map(Path::of).toList();
    // Only the metadata directory must be readable.
    Optional<MetaProperties> owner =
        MetaProperties.read(volume, Path.of(config.storage().metadataLogDir()));
    return DirectorySurvey.read(volume, config.nodeId(), logDirs, Optional.empty())
        .clusterId()
        .or(() -> owner.flatMap(MetaProperties::clusterId));
  }

  private CompletionStage<Optional<String>> id() {
    if (config.cluster().isController() && config.cluster().hasFixedVoters()) {
      // Controllers that are all new can't agree on an id before they agree on anything else.
      throw new InvalidConfigException(
          "%s belongs to no cluster yet: format the log directories of all controllers with one id (bin/kafka-storage.sh random-uuid; bin/kafka-storage.sh format --cluster-id ID --config FILE). To replace a lost disk, format only this node, with the id that bin/kafka-cluster.sh cluster-id gets from a running broker"
              .formatted(config.storage().logDirs().getFirst()));
    }
    String skipped =
        Patience.describe(
            config.cluster().controllers().stream()
                .filter(it -> !controllers.contains(it))
                .toList());
    String remark =
        skipped.isEmpty()
            ? ""
            : " (this node's own controller address is "
                + skipped
                + ", from advertised.listeners or listeners)";
    return Patience.of(config, home, Patience.describe(List.copyOf(controllers)) + remark)
        .untilAnswered(this::askNext)
        .thenApply(answer -> Optional.of(answer.clusterId()));
  }

  /** Each time another one, for some may be down. */
  private CompletionStage<DescribeClusterResponse> askNext() {
    InetSocketAddress controller = Objects.requireNonNull(controllers.poll());
    controllers.add(controller);
    RequestChannel channel =
        new RequestChannel(
            home, transport, controller, ChannelSettings.of("broker-" + config.nodeId()));
    return channel
        .ask(
            new DescribeClusterRequest().endpointType(CONTROLLERS),
            DescribeClusterResponse.class,
            ANSWER_TIMEOUT_MS)
        .whenComplete((_, _) -> channel.close())
        .thenCompose(ExistingCluster::checked);
  }

  /**
   * A refusal has an empty id, which must not get onto the disk. It may pass: ACLs are read late.
   */
  private static CompletionStage<DescribeClusterResponse> checked(DescribeClusterResponse answer) {
    ErrorCode error = ErrorCode.forCode(answer.errorCode());
    return error == ErrorCode.NONE
        ? CompletableFuture.completedStage(answer)
        : CompletableFuture.failedStage(new IOException(explain(error)));
  }

  private static String explain(@Nullable ErrorCode error) {
    return switch (error) {
      case MISMATCHED_ENDPOINT_TYPE ->
          "that is a broker listener. controller.quorum.bootstrap.servers and controller.quorum.voters need the ports of the controller listeners";
      case CLUSTER_AUTHORIZATION_FAILED ->
          "the controller denies access. Add this node's user to super.users there";
      case null, default -> "the controller responds with " + error;
    };
  }
}
