package io.barnabas.broker.cluster;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.BrokerRegistration.Endpoint;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.observability.status.NodeRelease;
import io.barnabas.observability.status.TaskStatus;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.NodeIdentity;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.metadata.RegisterControllerRecord;
import io.barnabas.protocol.primitive.Uuid;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node out of a cluster with nodes that {@link NodeRelease} refuses, and keeps such
 * nodes out of this node's cluster. Only a running node's own response counts, because the metadata
 * keeps old registrations after a full stop. Confined to the home shard.
 */
public final class OlderNodes {
  /** Brokers and controllers register with it. Kafka refuses a range that lacks level 0. */
  public static final FeatureRange RELEASE =
      new FeatureRange(NodeRelease.FEATURE, (short) 0, NodeRelease.LEVEL);

  private static final Logger log = LoggerFactory.getLogger(OlderNodes.class);
  private static final long TIMEOUT_MS = 5_000;
  private static final long RETRY_MS = 5_000;
  private static final byte BROKERS = 1;
  private static final byte CONTROLLERS = 2;

  private final ActiveController cluster;
  private final BrokerConfig config;
  private final NodeTransports network;
  private final Tasks tasks;

  /** The incarnations that have responded, and were not refused. */
  private final Set<Uuid> admitted = new HashSet<>();

  private volatile List<Refusal> refusals = List.of();

  /** One listener of a node whose registration leaves its release in doubt. */
  private record Suspect(
      int id, Uuid incarnation, String release, InetSocketAddress address, byte endpointType) {}

  private record Refusal(Suspect node, String message) {}

  OlderNodes(ActiveController cluster, BrokerConfig config, NodeTransports network, Tasks tasks) {
    this.cluster = cluster;
    this.config = config;
    this.network = network;
    this.tasks = tasks;
  }

  /**
   * Fails with {@link MetadataStoreException} if this node would join a cluster of older nodes.
   * Otherwise a controller begins to keep older nodes out.
   */
  public CompletionStage<Void> keepOut() {
    return survey()
        .thenAccept(
            found -> {
              if (!found.isEmpty() && !isUpgradedBeside(found)) {
                throw new MetadataStoreException(found.getFirst().message());
              }
              if (config.cluster().isController()) {
                refuse(found);
                watch();
              }
            });
  }

  /**
   * A broker registers its release only after this check, which shows that the cluster was
   * upgraded. A forgotten older node must not keep the others from restarting, unless it is the
   * active controller.
   */
  private boolean isUpgradedBeside(List<Refusal> older) {
    return older.stream().noneMatch(it -> it.node().id() == cluster.store().leaderId())
        && cluster.image().brokers().values().stream()
            .flatMap(it -> it.features().stream())
            .anyMatch(it -> it.name().equals(NodeRelease.FEATURE));
  }

  /** Whether a node must stay fenced, and get no vote. May be called from any thread. */
  public boolean refuses(int node) {
    return refusals.stream().anyMatch(it -> it.node().id() == node);
  }

  /** A broker serves no request until it is unfenced, so it can't be asked when it registers. */
  private void watch() {
    Task check =
        tasks.loop(
            "release check", Backoff.fixed(RETRY_MS), () -> survey().thenApply(this::refuse));
    Runnable checkIfDue =
        () -> {
          if (!refusals.isEmpty() || !suspects().isEmpty()) {
            check.runNow();
          }
        };
    cluster.addListener(
        (before, after, delta) -> {
          if (!delta.brokers().changed().isEmpty()
              || !before.controllers().equals(after.controllers())) {
            checkIfDue.run();
          }
        });
    checkIfDue.run();
  }

  /** Returns the pause before the next survey. A refusal ends when its node stops responding. */
  private long refuse(List<Refusal> found) {
    found.stream()
        .filter(it -> !refuses(it.node().id()))
        .map(Refusal::message)
        .distinct()
        .forEach(
            it ->
                log.error(
                    "{}. This cluster is already upgraded, so stop that node and start this release on it. Until then, it stays fenced and gets no vote",
                    it));
    refusals = found;
    return found.isEmpty() && suspects().isEmpty() ? Task.IDLE : RETRY_MS;
  }

  private CompletionStage<List<Refusal>> survey() {
    return Stages.gather(suspects(), this::ask)
        .thenApply(all -> all.stream().flatMap(Optional::stream).toList());
  }

  private List<Suspect> suspects() {
    ClusterImage image = cluster.image();
    return Stream.concat(
            image.brokers().values().stream().flatMap(this::suspect),
            image.controllers().values().stream().flatMap(this::suspect))
        .filter(it -> it.id() != config.nodeId() && !admitted.contains(it.incarnation()))
        .toList();
  }

  /** A dedicated controller may not know the inter-broker listener's name, and then tries all. */
  private Stream<Suspect> suspect(BrokerRegistration broker) {
    Uuid run = broker.incarnationId();
    if (broker.isFenced()
        && refusals.stream().noneMatch(it -> it.node().incarnation().equals(run))) {
      return Stream.empty();
    }
    Endpoint named = broker.endpoint(config.interBrokerListener());
    List<InetSocketAddress> addresses =
        (named == null ? broker.endpoints() : List.of(named))
            .stream().map(it -> InetSocketAddress.createUnresolved(it.host(), it.port())).toList();
    return NodeRelease.suspectedFrom(broker.features().stream().map(FeatureRange::name).toList())
        .stream()
        .flatMap(
            release ->
                addresses.stream().map(it -> new Suspect(broker.id(), run, release, it, BROKERS)));
  }

  private Stream<Suspect> suspect(RegisterControllerRecord controller) {
    int id = controller.controllerId();
    return NodeRelease.suspectedFrom(controller.features().stream().map(it -> it.name()).toList())
        .filter(_ -> cluster.store().isVoter(id))
        .flatMap(
            release ->
                cluster
                    .addressOf(id)
                    .map(
                        it ->
                            new Suspect(id, controller.incarnationId(), release, it, CONTROLLERS)))
        .stream();
  }

  private CompletionStage<Optional<Refusal>> ask(Suspect node) {
    RequestChannel channel =
        new RequestChannel(
            cluster.home(),
            node.endpointType() == CONTROLLERS ? network.toControllers() : network.toBrokers(),
            node.address(),
            ChannelSettings.of("release-check"),
            () -> new NodeIdentity(cluster.image().clusterId(), node.id()));
    var request = TaskStatus.request(node.id()).endpointType(node.endpointType());
    return channel
        .ask(request, DescribeClusterResponse.class, TIMEOUT_MS)
        .handle(
            outcome(
                (response, _) -> {
                  channel.close();
                  return Optional.ofNullable(response).flatMap(it -> judge(node, it));
                }));
  }

  private Optional<Refusal> judge(Suspect node, DescribeClusterResponse response) {
    // 0.3.0 accepts connections that are meant for another cluster.
    boolean isOurs = List.of("", cluster.image().clusterId()).contains(response.clusterId());
    Optional<String> why =
        NodeRelease.refusal(node.id(), Optional.of(node.release()), response).filter(_ -> isOurs);
    if (why.isEmpty()
        && admitted.add(node.incarnation())
        && response.errorCode() != ErrorCode.NONE.code()) {
      log.warn(
          "The release of node {} was not checked: {}. Make sure that it runs 0.7.0 or later",
          node.id(),
          ErrorCode.forCode(response.errorCode()));
    }
    return why.map(it -> new Refusal(node, it));
  }
}
