package io.barnabas.broker;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.console.InnerClients;
import io.barnabas.broker.console.InnerView;
import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.broker.feature.NodeFeatures;
import io.barnabas.broker.handler.ListenerNames;
import io.barnabas.broker.health.BrokerMetrics;
import io.barnabas.broker.member.ClusterMember;
import io.barnabas.broker.metrics.CountedListener;
import io.barnabas.broker.quota.AddressQuota;
import io.barnabas.broker.request.ApiTable;
import io.barnabas.broker.request.RequestDispatcher;
import io.barnabas.broker.request.RequestHook;
import io.barnabas.broker.security.ClientService;
import io.barnabas.broker.security.ConsoleAccounts;
import io.barnabas.broker.security.Entrance;
import io.barnabas.broker.security.HttpAccess;
import io.barnabas.broker.security.Network;
import io.barnabas.broker.storage.LogDirSizes;
import io.barnabas.broker.storage.OwnNode;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.config.acl.Operation;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.observability.audit.AuditLog;
import io.barnabas.observability.export.MetricsText;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.observability.status.NodeAlerts;
import io.barnabas.observability.status.ObservedBroker;
import io.barnabas.plugin.Plugins;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One broker on whatever environment it is given: real shards and sockets, or simulated ones. The
 * first shard is the home of what there is once. Any thread may call; stages complete on the first
 * shard.
 */
public final class Broker {
  private final ClusterMember member;
  private final Coordination coordination;
  private final OpenListeners listeners;
  private final ControllerEndpoint controller;
  private final BrokerMetrics metrics;
  private final Views views;

  /** What the console and the HTTP servers see of it. */
  private record Views(ObservedBroker observed, Function<Listener, ListenerAccess> httpAccess) {}

  private Broker(
      ClusterMember member,
      Coordination coordination,
      OpenListeners listeners,
      ControllerEndpoint controller,
      BrokerMetrics metrics,
      Views views) {
    this.views = views;
    this.metrics = metrics;
    this.member = member;
    this.coordination = coordination;
    this.listeners = listeners;
    this.controller = controller;
  }

  /**
   * Starts a broker; completes when clients can use it. Fails with an exception whose message is
   * for the operator when an address or a log directory can't be had.
   *
   * @param hostName what clients are told to connect to where the configuration names no host
   */
  public static CompletionStage<Broker> start(
      BrokerConfig config, List<? extends Shard> shards, Network network, String hostName) {
    return start(config, shards, network, hostName, NodeFeatures.assembled(), StartControl.none());
  }

  static CompletionStage<Broker> start(
      BrokerConfig config,
      List<? extends Shard> shards,
      Network network,
      String hostName,
      List<NodeFeature.Factory> features,
      StartControl control) {
    CompletableFuture<Broker> started = new CompletableFuture<>();
    Shard home = shards.getFirst();
    Supplier<CompletionStage<Broker>> start =
        () ->
            identify(config, home, control)
                .thenCompose(own -> startAtHome(own, shards, network, hostName, features, control));
    home.execute(() -> Stages.forward(Stages.attempt(start), started));
    return started;
  }

  /** A new broker without an id waits for ZooKeeper to give it one. */
  private static CompletionStage<BrokerConfig> identify(
      BrokerConfig config, Shard home, StartControl control) {
    CompletionStage<BrokerConfig> own = OwnNode.identify(config, home);
    if (config.cluster().zooKeeper().isPresent()) {
      control.onControllerWait().accept(own);
    }
    return own;
  }

  private static CompletionStage<Broker> startAtHome(
      BrokerConfig config,
      List<? extends Shard> shards,
      Network network,
      String hostName,
      List<NodeFeature.Factory> features,
      StartControl control) {
    ControllerEndpoint controller =
        new ControllerEndpoint(config, shards.getFirst(), network, hostName, control);
    return ClusterMember.start(config, shards, network, controller, features)
        .thenCompose(
            member ->
                // What is thrown fails the stage too, and so gives the member up.
                network
                    .plugins()
                    .start(member.image().get().clusterId(), member.home())
                    .thenCompose(
                        _ -> open(config, List.copyOf(shards), member, network, controller))
                    .thenCompose(broker -> broker.announce(config, hostName, network.plugins()))
                    .exceptionallyCompose(recovery(failure -> giveUp(member, failure))))
        .exceptionallyCompose(
            recovery(
                failure ->
                    controller.close().thenCompose(_ -> CompletableFuture.failedStage(failure))));
  }

  private static CompletionStage<Broker> open(
      BrokerConfig config,
      List<Shard> shards,
      ClusterMember member,
      Network network,
      ControllerEndpoint controller) {
    OpenListeners listeners = new OpenListeners();
    Coordination coordination = Coordination.start(config, shards, member, network.toBrokers());
    AuditLog audit = controller.audit();
    AccessControl access =
        AccessControl.ofBroker(config.authorizer(), member.image(), audit)
            .with(network.plugins(), network.plugins().authorizer());
    BrokerParts parts =
        parts(config, member, access, listeners, coordination, network, controller.alerts());
    AtomicReference<Function<Shard, Transport>> toBrokers = new AtomicReference<>();
    BrokerMetrics metrics =
        new BrokerMetrics(
            config, shards, member, coordination.groups(), coordination.groupCounters());
    ApiTable apis =
        ServedApis.of(parts)
            .with(List.of(metricsHook(metrics)), member.features())
            .with(
                member
                    .features()
                    .attach(
                        parts.forFeatures(
                            shard -> Objects.requireNonNull(toBrokers.get()).apply(shard))),
                member.features());

    toBrokers.set(
        shard ->
            trustedClients(config, member, network, apis, metrics, listeners)
                .transport(network.toBrokers(), shard));
    metrics.countControllerRequests(controller::metricsOf);
    coordination.shares().ifPresent(it -> metrics.countShares(it::figures));
    Entrance entrance = new Entrance(config, member.image(), network);
    Entrance.Service service = new ClientService(apis, metrics::of, audit);

    Function<Listener, ConnectionAcceptor> acceptors =
        listener ->
            new CountedListener(
                listener.name(),
                metrics::of,
                new AddressQuota(
                    apis.quotas(),
                    entrance.of(listener, controller.beside(service, listener, access))));
    return listeners
        .prepare(config, network, acceptors)
        .thenApply(_ -> views(config, member, network, apis, metrics, listeners, controller))
        .thenApply(views -> new Broker(member, coordination, listeners, controller, metrics, views))
        .exceptionallyCompose(recovery(failure -> closeAfter(failure, listeners)));
  }

  /** Metrics name all topics, so they need a broker's rights. Reading them blocks. */
  private static RequestHook<DescribeLogDirsRequest> metricsHook(BrokerMetrics metrics) {
    return new RequestHook<>(
        ApiKey.DESCRIBE_LOG_DIRS,
        (call, next) -> {
          if (MetricsText.isAskedIn(call.request())
              && call.rights().coverCluster(Operation.CLUSTER_ACTION)) {
            call.answer(
                call.shard()
                    .disk()
                    .lane(DiskUse.COMPUTE, 0)
                    .submit(_ -> MetricsText.response(metrics.figures())));
          } else {
            next.handle(call);
          }
        });
  }

  private static Views views(
      BrokerConfig config,
      ClusterMember member,
      Network network,
      ApiTable apis,
      BrokerMetrics metrics,
      OpenListeners listeners,
      ControllerEndpoint controller) {
    AuditLog audit = controller.audit();
    ConnectionAcceptor inner =
        connection ->
            new RequestDispatcher(
                apis.forEverybody(),
                connection,
                Principal.ANONYMOUS,
                metrics.of(connection.shard()).ofAppendsOnly());
    metrics.watch(controller.alerts());
    return new Views(
        new InnerView(
            config,
            metrics,
            member.image(),
            member.home(),
            new InnerView.Reach(
                inner,
                addresses(listeners, controller).get(Network.ownClientsListener(config)),
                network::asClient),
            audit,
            () -> ConsoleAccounts.of(config, member.image(), network)),
        listener ->
            new HttpAccess(
                config,
                listener,
                member,
                network,
                apis,
                audit,
                trustedClients(config, member, network, apis, metrics, listeners)));
  }

  /**
   * The HTTP servers and features check ACLs and quotas themselves; their traffic counts as any
   * client's.
   */
  private static InnerClients trustedClients(
      BrokerConfig config,
      ClusterMember member,
      Network network,
      ApiTable apis,
      BrokerMetrics metrics,
      OpenListeners listeners) {
    ApiTable unchecked = apis.forEverybody();
    return new InnerClients(
        config.nodeId(),
        member.image(),
        member.home(),
        new InnerView.Reach(
            connection ->
                new RequestDispatcher(
                    unchecked, connection, Principal.ANONYMOUS, metrics.of(connection.shard())),
            listeners.addresses().get(Network.brokersListener(config)),
            network::asBroker));
  }

  private static BrokerParts parts(
      BrokerConfig config,
      ClusterMember member,
      AccessControl access,
      ListenerNames listeners,
      Coordination coordination,
      Network network,
      NodeAlerts alerts) {
    return new BrokerParts(
        config,
        member.image(),
        access,
        listeners,
        member.partitions(),
        member.controllerClient(),
        new LogDirSizes(
            member.partitions(), member.logDirWatch()::states, member.logDirWatch()::isCordoned),
        member.logDirMoves()::alter,
        coordination,
        member.quorum(),
        () ->
            Stream.concat(
                    member.features().diskOutlooks().stream().flatMap(it -> it.finding().stream()),
                    network.findings().stream())
                .toList(),
        alerts);
  }

  /** A start that fails late leaves the directories as a stop does. */
  private static CompletionStage<Broker> giveUp(ClusterMember member, Throwable failure) {
    return Stages.settled(Stages.done().thenComposeAsync(_ -> member.stop(), member.home()))
        .thenCompose(_ -> CompletableFuture.failedStage(failure));
  }

  private static <T> CompletionStage<T> closeAfter(Throwable failure, OpenListeners listeners) {
    return listeners.close().thenCompose(_ -> CompletableFuture.failedStage(failure));
  }

  private CompletionStage<Broker> announce(BrokerConfig config, String hostName, Plugins plugins) {
    if (!config.cluster().isBroker()) {
      return CompletableFuture.completedStage(this);
    }
    List<Listener> advertised =
        ListenerAddresses.advertised(
            config.listeners().advertised(),
            config.listeners().bound(),
            listeners.addresses(),
            hostName);
    return controller
        .unlessAbandoned(member.announce(advertised, listeners::openDeferred))
        .thenRun(listeners::serve)
        .thenCompose(_ -> plugins.ready(member.home()))
        .thenApply(_ -> this)
        .exceptionallyCompose(recovery(failure -> closeAfter(failure, listeners)));
  }

  AuditLog audit() {
    return controller.audit();
  }

  /** Where it listens, in the order of the configuration. */
  public List<InetSocketAddress> addresses() {
    return addresses(listeners, controller);
  }

  private static List<InetSocketAddress> addresses(
      OpenListeners listeners, ControllerEndpoint controller) {
    return Stream.concat(listeners.addresses().stream(), controller.addresses().stream()).toList();
  }

  /** Tells of the cluster as it is, and of each change, on the first shard. */
  public void follow(Consumer<ClusterImage> follower) {
    member
        .home()
        .execute(
            () -> {
              follower.accept(member.controller().image());
              member.controller().addListener((_, after, _) -> follower.accept(after));
            });
  }

  BrokerMetrics metrics() {
    return metrics;
  }

  /** The broker as the console sees it. */
  public ObservedBroker observed() {
    return views.observed();
  }

  /** The broker as an HTTP server sees it that has the users of a listener. */
  public ListenerAccess accessAt(Listener listener) {
    return views.httpAccess().apply(listener);
  }

  /** Lets answers that are ready out, closes logs and directories in order. To be called once. */
  public CompletionStage<Void> stop() {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    metrics.stop();
    member.home().execute(() -> Stages.forward(Stages.attempt(this::stopAtHome), stopped));
    return stopped;
  }

  private CompletionStage<Void> stopAtHome() {
    return member
        .leave()
        // Members that wait for their group are answered before connections close.
        .thenCompose(_ -> coordination.stop(member.home()))
        .thenCompose(_ -> listeners.close())
        // The listeners finish on whichever shard closed the last connection.
        .thenRunAsync(coordination::disconnect, member.home())
        .thenCompose(_ -> member.stop())
        // A controller that resigns listens until it has heard of its successor.
        .thenCompose(_ -> controller.close());
  }
}
