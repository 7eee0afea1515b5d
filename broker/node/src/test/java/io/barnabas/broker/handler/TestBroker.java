package io.barnabas.broker.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.ApiRow.Permission;
import io.barnabas.broker.BrokerParts;
import io.barnabas.broker.Coordination;
import io.barnabas.broker.ServedApis;
import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.coordinator.CoordinatorTopic;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.coordinator.ShardCoordinators;
import io.barnabas.broker.metrics.GroupCounters;
import io.barnabas.broker.metrics.ShardMetrics;
import io.barnabas.broker.partition.LoneBroker;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.broker.request.ApiTable;
import io.barnabas.broker.request.RequestDispatcher;
import io.barnabas.broker.share.HostedShares;
import io.barnabas.broker.storage.LogDirReport.LogDir;
import io.barnabas.broker.transaction.Markers;
import io.barnabas.broker.transaction.ProducerIds;
import io.barnabas.broker.transaction.TransactionParticipants;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.PluginSettings;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.AclFilter;
import io.barnabas.config.acl.Acls;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.runtime.StateMachine;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.store.LocalMetadataStore;
import io.barnabas.observability.audit.AuditLog;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.NodeAlerts;
import io.barnabas.plugin.Plugins;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.BrokerHeartbeatRequest;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.BrokerRegistrationRequest.Listener;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.DeleteAclsRequest;
import io.barnabas.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.SimulatedNetwork;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A broker of two shards on a simulated network and disk, with a real controller and real logs. */
final class TestBroker {
  static final int ID = 1;
  static final String CLUSTER_ID = "a-cluster-of-one-----x";

  /** The ports of listeners; the first has brokers that the second does not show. */
  static final Map<Integer, String> LISTENERS = Map.of(9092, "PLAINTEXT", 9093, "INSIDE");

  private static final Path LOG_DIR = Path.of("/data");
  private static final long PATIENCE_NS = 60_000_000_000L;

  private final SimulatedWorld world = new SimulatedWorld(7);
  private final SimulatedProcess process = world.start(world.newVolume(LOG_DIR), 2);
  private final Shard controllerShard = process.shards().getFirst();
  private final Controller controller;
  private final ControllerClient client;
  private final ApiTable apis;
  private final AuditLog audit = new AuditLog(controllerShard.clock()::wallMs);
  private CompletionStage<List<LogDir>> logDirs = CompletableFuture.completedStage(List.of());

  /** Starts it with the settings of a properties file. */
  TestBroker(Map<String, String> properties) {
    BrokerConfig config = BrokerConfig.parse(properties, new HostDefaults(2, LOG_DIR.toString()));
    List<ShardPartitions> owners =
        process.shards().stream().map(LoneBroker::on).map(ShardPartitions::new).toList();
    Partitions partitions = new Partitions(owners);
    LocalMetadataStore store = new LocalMetadataStore(controllerShard, LOG_DIR, config.nodeId());
    controller = new Controller(controllerShard, store, config, CLUSTER_ID);
    controller.addListener(new HostedTopics(partitions, LOG_DIR));
    client = new ControllerClient(controllerShard, controller);
    apis =
        ServedApis.of(
            new BrokerParts(
                config,
                this::image,
                AccessControl.ofBroker(config.authorizer(), this::image, audit)
                    .with(
                        Plugins.NONE,
                        new PluginSettings(config)
                            .classOf(PluginSettings.AUTHORIZER)
                            .map(_ -> new AclsAsPlugin(this::image))),
                TestBroker::listenerOf,
                partitions,
                client,
                _ -> logDirs,
                (_, _) -> CompletableFuture.completedStage(Map.of()),
                coordination(config, partitions),
                Optional.empty(),
                List::of,
                new NodeAlerts()));
    await(controller::open);
    register(ID, "localhost");
    LISTENERS.keySet().forEach(this::listen);
  }

  TestBroker() {
    this(Map.of());
  }

  private List<ProducerIds> producerIds(BrokerConfig config) {
    return process.shards().stream()
        .map(shard -> new ProducerIds(shard, client, this::image, config.nodeId()))
        .toList();
  }

  /** Coordinators that have no topic to work on. */
  private Coordination coordination(BrokerConfig config, Partitions partitions) {
    HostedCoordinators<GroupCoordinator> groups =
        idle(CoordinatorTopic.ofGroups(config.coordinator()), partitions);
    HostedCoordinators<TransactionCoordinator> transactions =
        idle(CoordinatorTopic.ofTransactions(config.transactions()), partitions);
    OtherBrokers others =
        new OtherBrokers(config, process.shards(), process.transport(), this::image);
    return new Coordination(
        groups,
        transactions,
        new Markers(this::image, partitions, groups),
        producerIds(config),
        new TransactionParticipants(transactions, others),
        List.of(others),
        new GroupCounters(),
        Optional.of(new HostedShares(config, this::image, partitions, client, others, others)));
  }

  private <C extends StateMachine> HostedCoordinators<C> idle(
      CoordinatorTopic topic, Partitions partitions) {
    return new HostedCoordinators<>(
        topic,
        this::image,
        partitions,
        process.shards().stream()
            .map(
                shard ->
                    new ShardCoordinators<C>(
                        shard,
                        "not " + topic.name(),
                        _ -> {
                          throw new IllegalStateException("the topic is never made");
                        }))
            .toList());
  }

  private static String listenerOf(Connection connection) {
    return LISTENERS.get(connection.localAddress().getPort());
  }

  ClusterImage image() {
    return controller.image();
  }

  /** What the broker is to find in its log directories. */
  void logDirs(CompletionStage<List<LogDir>> found) {
    logDirs = found;
  }

  private void listen(int port) {
    await(
        () ->
            process
                .transport()
                .listen(
                    SimulatedNetwork.address(port),
                    connection ->
                        new RequestDispatcher(
                            apis,
                            connection,
                            Principal.ANONYMOUS,
                            new ShardMetrics(connection.shard()))));
  }

  /** Adds a broker to the cluster, reachable through all listeners. */
  void register(int brokerId, String host) {
    register(brokerId, host, List.copyOf(LISTENERS.values()));
  }

  /** Adds a broker to the cluster that has these listeners. */
  void register(int brokerId, String host, List<String> listeners) {
    BrokerRegistrationRequest request =
        new BrokerRegistrationRequest()
            .brokerId(brokerId)
            .clusterId(CLUSTER_ID)
            .rack("rack-" + brokerId)
            .logDirs(List.of(new Uuid(brokerId, 100)))
            .listeners(
                listeners.stream().map(n -> new Listener().name(n).host(host).port(9092)).toList());
    long epoch = command(new Command.RegisterBroker(request)).brokerEpoch();
    beat(brokerId, epoch, false);
  }

  /** Takes a broker out of service. */
  void fence(int brokerId) {
    beat(brokerId, image().brokers().get(brokerId).epoch(), true);
  }

  private void beat(int brokerId, long epoch, boolean wantFence) {
    command(
        new Command.BrokerHeartbeat(
            new BrokerHeartbeatRequest()
                .brokerId(brokerId)
                .brokerEpoch(epoch)
                .currentMetadataOffset(epoch)
                .wantFence(wantFence)));
  }

  /** Has the controller stop, as when its disk has failed. */
  void stopController() {
    await(controller::close);
  }

  void createTopic(String name) {
    command(
        new Command.CreateTopics(
            new CreateTopicsRequest()
                .topics(
                    List.of(
                        new CreatableTopic()
                            .name(name)
                            .numPartitions(1)
                            .replicationFactor((short) 1)))));
  }

  /** Lets everybody do something to all resources of a type. */
  void allow(List<Permission> permissions) {
    permissions.forEach(permission -> createAcl(permission, Acl.ALLOW_ID));
  }

  void deny(Permission permission) {
    createAcl(permission, Acl.DENY_ID);
  }

  private void createAcl(Permission permission, byte effect) {
    boolean isCluster = permission.type() == ResourceType.CLUSTER;
    CreateAclsResponse created =
        command(
            new Command.CreateAcls(
                new CreateAclsRequest()
                    .creations(
                        List.of(
                            new AclCreation()
                                .resourceType(permission.type().id())
                                .resourceName(isCluster ? ResourceType.CLUSTER_NAME : "*")
                                .resourcePatternType(ResourcePattern.LITERAL_ID)
                                .principal("User:*")
                                .host("*")
                                .operation(permission.operation().id())
                                .permissionType(effect)))));
    assertThat(created.results().getFirst().errorCode()).isZero();
  }

  /** Takes away all ACLs, and a topic that there may be. */
  void forget(String topic) {
    command(
        new Command.DeleteTopics(
            new DeleteTopicsRequest().topics(List.of(new DeleteTopicState().name(topic)))));
    command(
        new Command.DeleteAcls(
            new DeleteAclsRequest()
                .filters(
                    List.of(
                        new DeleteAclsFilter()
                            .resourceTypeFilter(AclFilter.ANY)
                            .resourceNameFilter(null)
                            .patternTypeFilter(AclFilter.ANY)
                            .principalFilter(null)
                            .hostFilter(null)
                            .operation(AclFilter.ANY)
                            .permissionType(AclFilter.ANY)))));
    assertThat(image().acls()).isEqualTo(Acls.NONE);
  }

  private <R> R command(Command<R> command) {
    return await(() -> client.submit(controllerShard, command));
  }

  /** The changes in the audit log, the oldest first. */
  List<String> auditedChanges() {
    return audit.latest().reversed().stream()
        .filter(it -> it.kind() == AuditEvent.Kind.CHANGED)
        .map(AuditEvent::what)
        .toList();
  }

  /** A client at the listener PLAINTEXT. */
  TestClient connect() {
    return connect(9092);
  }

  TestClient connect(int port) {
    return new TestClient(world, port);
  }

  private <T> T await(Supplier<? extends CompletionStage<T>> task) {
    CompletableFuture<T> result = new CompletableFuture<>();
    controllerShard.execute(
        () ->
            task.get()
                .whenComplete(
                    (value, failure) -> {
                      if (failure == null) {
                        result.complete(value);
                      } else {
                        result.completeExceptionally(failure);
                      }
                    }));
    assertThat(world.runUntil(result::isDone, PATIENCE_NS)).isTrue();
    return result.join();
  }
}
