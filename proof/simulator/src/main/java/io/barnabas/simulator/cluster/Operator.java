package io.barnabas.simulator.cluster;

import io.barnabas.config.BalancerConfig;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.placement.Balance;
import io.barnabas.metadata.placement.Move;
import io.barnabas.metadata.placement.PartitionLoad;
import io.barnabas.metadata.placement.Redundancy;
import io.barnabas.metadata.placement.ReplicaSpread.Place;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.barnabas.protocol.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.UnregisterBrokerRequest;
import io.barnabas.simulated.SeededRandomness;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Does what {@code barnabas cluster} does, by the same decisions: balances, has a broker leave and
 * join, restarts all nodes. It also moves logs between directories. Each task must come to its end.
 */
final class Operator {
  private static final long ASK_AGAIN_NS = 300_000_000;

  private final ClusterRun run;
  private final SimulatedCluster cluster;
  private final ClusterClients clients;
  private final List<SimulatedPartition> partitions;
  private final SeededRandomness chance;
  private final ClusterClients.Connections connections;

  Operator(
      ClusterRun run,
      SimulatedCluster cluster,
      ClusterClients clients,
      List<SimulatedPartition> partitions) {
    this.run = run;
    this.cluster = cluster;
    this.clients = clients;
    this.partitions = partitions;
    chance = clients.newChance();
    connections = clients.newConnections();
  }

  /** Moves partitions as {@link Balance} says; plans anew when a broker goes that a move needs. */
  void balance(Set<Integer> leaving) {
    insist(
        () -> {
          if (partitions.stream().noneMatch(it -> planOf(it).isUnderWay())) {
            proposal(leaving)
                .forEach(
                    move ->
                        reassign(partitions.get(move.partition().partition()), move.replicas()));
          }
          partitions.stream().filter(this::isStuck).forEach(it -> reassign(it, null));
        },
        () -> isWhole() && proposal(leaving).isEmpty(),
        "The cluster is never balanced");
  }

  private List<Move> proposal(Set<Integer> leaving) {
    List<Place> places =
        cluster.image().brokers().keySet().stream()
            .filter(this::isInService)
            .map(id -> new Place(id, null))
            .toList();
    List<PartitionLoad> loads =
        partitions.stream()
            .map(
                it ->
                    new PartitionLoad(it.topic(), it.index(), planOf(it).goal(), 1 + it.index(), 0))
            .toList();
    return Balance.propose(places, leaving, loads, Map.of());
  }

  private static ReplicaPlan planOf(SimulatedPartition partition) {
    return ReplicaPlan.of(partition.image());
  }

  private boolean isStuck(SimulatedPartition partition) {
    return planOf(partition).isUnderWay()
        && !planOf(partition).goal().stream().allMatch(this::isInService);
  }

  private boolean isInService(int broker) {
    BrokerRegistration registration = cluster.image().brokers().get(broker);
    return registration != null && registration.isInService();
  }

  private void reassign(SimulatedPartition partition, @Nullable List<Integer> replicas) {
    ask(anyBroker(), 1, Administrator.reassign(partition, replicas));
  }

  /**
   * The last broker gives all away. If it has no vote, it is forgotten, and a new machine joins.
   */
  void leaveAndJoin() {
    int id = cluster.shape().brokers();
    balance(Set.of(id));
    boolean isEmpty = partitions.stream().noneMatch(it -> it.image().replicas().contains(id));
    CompletableFuture<Void> balanced = new CompletableFuture<>();
    if (isEmpty && !cluster.shape().isController(id)) {
      ClusterNode successor = cluster.replace(cluster.broker(id), id);
      long epoch = cluster.image().offset();
      insist(
          () -> ask(anyBroker(), 0, new UnregisterBrokerRequest().brokerId(id)),
          () -> !isRegisteredUpTo(id, epoch),
          "A broker is not forgotten");
      successor.start();
      repeat(() -> restartIfForgotten(successor), balanced);
    }
    balance(Set.of());
    balanced.complete(null);
  }

  /** A delayed repetition of the request may unregister the successor too, as in Kafka. */
  private void restartIfForgotten(ClusterNode node) {
    if (node.isReady() && !cluster.image().brokers().containsKey(node.id())) {
      node.end(false);
      node.start();
    }
  }

  /** Has the controller's balancer empty the first replica's broker, if another can stand in. */
  void drain() {
    int id = partitions.getFirst().image().replicas().getFirst();
    setForAll("balancer.enable", "true");
    if (cluster.shape().brokers() > 3) {
      setForAll(BalancerConfig.DRAIN, Integer.toString(id));
      run.require(
          () -> partitions.stream().noneMatch(it -> it.image().replicas().contains(id)),
          () -> "Broker " + id + " is never drained");
    }
  }

  /** The balancer comes to rest with all brokers served, and has changed no replication factor. */
  void endDrain() {
    setForAll(BalancerConfig.DRAIN, "");
    run.require(
        () ->
            ClusterState.BALANCED.get(cluster.image()).size() == cluster.shape().brokers()
                && partitions.stream().allMatch(it -> it.image().replicas().size() == 3),
        () -> "The balancer does not end: " + cluster.image().configs());
  }

  private void setForAll(String name, String value) {
    var all =
        new IncrementalAlterConfigsRequest.AlterConfigsResource()
            .resourceType(ConfigResource.Type.BROKER.id())
            .resourceName("")
            .configs(
                List.of(
                    new IncrementalAlterConfigsRequest.AlterableConfig().name(name).value(value)));
    insist(
        () -> ask(anyBroker(), 1, new IncrementalAlterConfigsRequest().resources(List.of(all))),
        () -> value.equals(cluster.image().storedConfigs(ConfigResource.ALL_BROKERS).get(name)),
        name + " is never set");
  }

  private boolean isRegisteredUpTo(int broker, long epoch) {
    BrokerRegistration registration = cluster.image().brokers().get(broker);
    return registration != null && registration.epoch() <= epoch;
  }

  /** Has all replicas moved to a log directory of their brokers. */
  void moveLogsTo(Path directory) {
    AlterReplicaLogDirTopic topic =
        new AlterReplicaLogDirTopic()
            .name(partitions.getFirst().topic())
            .partitions(partitions.stream().map(SimulatedPartition::index).toList());
    AlterReplicaLogDirsRequest request =
        new AlterReplicaLogDirsRequest()
            .dirs(
                List.of(
                    new AlterReplicaLogDir().path(directory.toString()).topics(List.of(topic))));
    insist(
        () -> cluster.brokers().forEach(node -> ask(node.id(), 2, request)),
        () -> partitions.stream().allMatch(it -> isIn(directory, it)),
        "A log never comes to " + directory);
  }

  private boolean isIn(Path directory, SimulatedPartition partition) {
    return partition.image().replicas().stream()
        .map(cluster::broker)
        .allMatch(
            node ->
                node.isReady() && node.volume().exists(directory.resolve(partition.toString())));
  }

  /** Restarts each node when {@link Redundancy} lacks nothing. */
  void restartAll() {
    for (ClusterNode node : cluster.nodes()) {
      run.require(this::isWhole, () -> "A rolling restart waits for good: " + redundancy().lack());
      node.restartInOrder();
    }
    run.require(this::isWhole, () -> "A rolling restart does not end: " + redundancy().lack());
  }

  private boolean isWhole() {
    return cluster.brokers().stream().allMatch(node -> node.isReady() && isInService(node.id()))
        && redundancy().lack().isEmpty();
  }

  private Redundancy redundancy() {
    return new Redundancy(
        Set.copyOf(cluster.controllerIds()),
        cluster.controllerIds().stream()
            .filter(id -> cluster.broker(id).isReady())
            .collect(Collectors.toSet()),
        partitions.stream()
            .map(
                it ->
                    new Redundancy.Copies(
                        it.topic(), it.index(), it.image().replicas(), it.image().isr()))
            .toList());
  }

  /** Asks again and again until something is true: requests get lost. */
  private void insist(Runnable asking, BooleanSupplier goal, String otherwise) {
    CompletableFuture<Void> reached = new CompletableFuture<>();
    repeat(asking, reached);
    run.require(
        goal, () -> otherwise + ": " + partitions.stream().map(SimulatedPartition::image).toList());
    reached.complete(null);
  }

  private void repeat(Runnable asking, Future<?> until) {
    if (!until.isDone()) {
      asking.run();
      clients.later(ASK_AGAIN_NS, () -> repeat(asking, until));
    }
  }

  private int anyBroker() {
    return 1 + chance.nextInt(cluster.shape().brokers());
  }

  private void ask(int broker, int version, Message request) {
    connections.to(broker).ask(version, request, Message.class, _ -> {}, () -> {});
  }
}
