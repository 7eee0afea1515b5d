package io.barnabas.broker;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.cluster.ActiveController;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.cluster.OlderNodes;
import io.barnabas.broker.controller.SharedListener;
import io.barnabas.broker.member.ClusterMember;
import io.barnabas.broker.member.ControllerIdentity;
import io.barnabas.broker.metrics.CountedListener;
import io.barnabas.broker.metrics.ShardMetrics;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.broker.request.ApiTable;
import io.barnabas.broker.request.ProduceRule;
import io.barnabas.broker.request.RequestHook;
import io.barnabas.broker.security.ClientService;
import io.barnabas.broker.security.Entrance;
import io.barnabas.broker.security.Network;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.config.acl.Operation;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.session.Balancer;
import io.barnabas.metadata.session.BrokerSessions;
import io.barnabas.metadata.session.LeaderBalance;
import io.barnabas.metadata.session.TopicGrowth;
import io.barnabas.observability.audit.AuditLog;
import io.barnabas.observability.status.NodeAlerts;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.VoteRequest;
import io.barnabas.protocol.message.VoteResponse;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The listeners by which other nodes reach this node's controller, if it has one for others. To be
 * used on the home shard.
 */
final class ControllerEndpoint implements ClusterMember.Door {
  private final BrokerConfig config;
  private final Shard home;
  private final Network network;
  private final String hostName;
  private final StartControl control;
  private final AuditLog audit;
  private final OpenListeners listeners = new OpenListeners();
  private final NodeAlerts alerts = new NodeAlerts();
  private final Map<Integer, ShardMetrics> metrics = new ConcurrentHashMap<>();
  private @Nullable LeaderBalance balance;
  private @Nullable Balancer balancer;
  private Entrance.@Nullable Service withoutListener;
  private @Nullable ControllerIdentity identity;

  /**
   * Not open yet.
   *
   * @param hostName what other nodes are told to connect to where the configuration names no host
   */
  ControllerEndpoint(
      BrokerConfig config, Shard home, Network network, String hostName, StartControl control) {
    this.control = control;
    this.config = config;
    this.home = home;
    this.network = network;
    this.hostName = hostName;
    this.audit = new AuditLog(home.clock()::wallMs);
  }

  /** Shared with the broker's listeners, which open later. */
  NodeAlerts alerts() {
    return alerts;
  }

  /** Counts the requests to the controller, to be used on that shard. */
  ShardMetrics metricsOf(Shard shard) {
    return metrics.computeIfAbsent(shard.index(), _ -> new ShardMetrics(shard));
  }

  /** The whole node's: its controller listens first. */
  AuditLog audit() {
    return audit;
  }

  @Override
  public InetSocketAddress address() {
    InetSocketAddress fixed = config.cluster().quorum().voters().get(config.nodeId());
    if (fixed != null) {
      return fixed;
    }
    return config.listeners().advertisedControllers().stream()
        .findFirst()
        .map(
            listener ->
                InetSocketAddress.createUnresolved(
                    Listener.isWildcard(listener.host()) ? hostName : listener.host(),
                    listener.port()))
        .orElseGet(() -> InetSocketAddress.createUnresolved(hostName, 0));
  }

  @Override
  public CompletionStage<Void> open(ActiveController quorum) {
    return network
        .plugins()
        .start(quorum.image().clusterId(), home)
        .thenCompose(_ -> listen(quorum));
  }

  @Override
  public CompletionStage<Void> requireNoCallers() {
    return FormerPeers.requireNone(config, home, network);
  }

  @Override
  public <T> CompletionStage<T> unlessAbandoned(CompletionStage<T> wait) {
    CompletionStage<T> ended =
        control
            .abandoned()
            .thenComposeAsync(
                _ ->
                    CompletableFuture.failedStage(
                        new CancellationException("The start is abandoned")),
                home);
    return wait.applyToEither(ended, result -> result);
  }

  @Override
  public <T> CompletionStage<T> awaitController(CompletionStage<T> wait) {
    if (!config.cluster().isAlone()) {
      control.onControllerWait().accept(wait);
    }
    return unlessAbandoned(wait);
  }

  @Override
  public <T> CompletionStage<T> awaitRecovery(CompletionStage<T> recovery) {
    control.onRecovery().accept(recovery);
    return recovery;
  }

  private CompletionStage<Void> listen(ActiveController quorum) {
    Controller controller = quorum.own();
    BrokerSessions sessions = quorum.sessions();
    AtomicReference<ClusterImage> image = new AtomicReference<>(controller.image());
    controller.addListener((_, after, _) -> image.set(after));
    controller.addListener(topicGrowth(controller));
    if (config.cluster().isQuorum()) {
      identity = ControllerIdentity.start(quorum, config, address().getHostString());
    }
    ApiTable table =
        ServedApis.of(
                new ControllerParts(
                    config,
                    home,
                    image::get,
                    new ControllerClient(home, controller),
                    AccessControl.ofController(config.authorizer(), image::get, audit)
                        .with(network.plugins(), network.plugins().authorizer()),
                    sessions,
                    quorum.store(),
                    network::findings,
                    alerts))
            .with(refusing(quorum.olderNodes()), ProduceRule.NONE);
    Entrance entrance = new Entrance(config, image::get, network);
    Entrance.Service service =
        new WatchedService(
            new ClientService(table, this::metricsOf, audit),
            id -> home.execute(() -> sessions.onConnectionClosed(id)));
    balance = LeaderBalance.start(home, controller, config.cluster());
    OtherBrokers brokers = new OtherBrokers(config, List.of(home), network.toBrokers(), image::get);
    controller.addListener((before, after, _) -> brokers.onImage(before, after));
    balancer =
        Balancer.start(
            home, controller, config, new BrokerDisks(home, brokers, image::get)::measure);
    if (config.cluster().zooKeeper().isPresent()) {
      withoutListener = service;
    }
    listeners.serve();
    return listeners.open(
        config.listeners().controllers(),
        network,
        listener ->
            new CountedListener(listener.name(), this::metricsOf, entrance.of(listener, service)));
  }

  /** An older node may still follow the metadata, from which it learns that it is fenced. */
  private static List<RequestHook<?>> refusing(OlderNodes older) {
    return List.of(
        new RequestHook<BrokerHeartbeatRequest>(
            ApiKey.BROKER_HEARTBEAT,
            (call, next) -> {
              if (older.refuses(call.request().brokerId())) {
                call.request().wantFence(true);
              }
              next.handle(call);
            }),
        new RequestHook<VoteRequest>(
            ApiKey.VOTE,
            (call, next) -> {
              if (call.rights().coverCluster(Operation.CLUSTER_ACTION)
                  && call.request().topics().stream()
                      .flatMap(it -> it.partitions().stream())
                      .anyMatch(it -> older.refuses(it.replicaId()))) {
                call.answer(new VoteResponse().errorCode(ErrorCode.BROKER_NOT_AVAILABLE.code()));
              } else {
                next.handle(call);
              }
            }));
  }

  /**
   * Who serves at one of the broker's listeners: the controller too, where it has none of its own.
   */
  Entrance.Service beside(Entrance.Service broker, Listener listener, AccessControl access) {
    return withoutListener != null && listener.name().equalsIgnoreCase(config.interBrokerListener())
        ? new SharedListener(broker, withoutListener, access)
        : broker;
  }

  private TopicGrowth topicGrowth(Controller controller) {
    return new TopicGrowth(
        controller,
        Math.min(
            BrokerConfig.FULL_REPLICATION_FACTOR,
            config.defaultReplicationFactor(Integer.MAX_VALUE)),
        Map.of(
            InternalTopics.SHARE_STATE,
            (int) config.shares().topicReplicationFactor(),
            InternalTopics.OFFSETS,
            (int) config.coordinator().offsetsTopicReplicationFactor(),
            InternalTopics.TRANSACTIONS,
            (int) config.transactions().topicReplicationFactor()),
        Map.of(
            InternalTopics.TRANSACTIONS,
            config.transactions().topicMinInSync(),
            InternalTopics.SHARE_STATE,
            config.shares().topicMinInSync()));
  }

  /** Tells the id of each connection that ends. */
  private record WatchedService(Entrance.Service service, LongConsumer onEnd)
      implements Entrance.Service {
    @Override
    public FrameHandler serve(Connection connection, Principal principal) {
      return new WatchedConnection(
          service.serve(connection, principal), () -> onEnd.accept(connection.id()));
    }

    @Override
    public void onExpired(Connection connection) {
      service.onExpired(connection);
    }

    @Override
    public void onRefused(Connection connection, String why) {
      service.onRefused(connection, why);
    }
  }

  /** A connection whose end somebody wants to know of. */
  private record WatchedConnection(FrameHandler handler, Runnable onEnd) implements FrameHandler {
    @Override
    public void onFrame(Exchange exchange) {
      handler.onFrame(exchange);
    }

    @Override
    public void onClosed() {
      handler.onClosed();
      onEnd.run();
    }
  }

  List<InetSocketAddress> addresses() {
    return listeners.addresses();
  }

  CompletionStage<Void> close() {
    if (balance != null) {
      balance.close();
    }
    if (balancer != null) {
      balancer.close();
    }
    if (identity != null) {
      identity.close();
    }
    return listeners.close();
  }
}
