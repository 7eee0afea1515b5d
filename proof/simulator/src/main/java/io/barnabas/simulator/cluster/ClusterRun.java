package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Simulation.Outcome;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.Watch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Runs one seed of a cluster simulation. */
final class ClusterRun {
  private static final String TOPIC = "topic";
  private static final long MS = 1_000_000;
  private static final long LIMIT = 60_000 * MS;
  private static final long LOOK = 10 * MS;
  private static final int PARTITIONS = 2;
  private static final int MAX_PRODUCERS = 6;

  private final SimulatedWorld world;
  private final Watch watch = new Watch();
  private final Patience patience;
  private final SimulatedCluster cluster;
  private final SeededRandomness chance;
  private final List<SimulatedPartition> partitions = new ArrayList<>();
  private final List<Writer> writers = new ArrayList<>();
  private final ClusterClients clients;
  private final QuorumWitness quorum;
  private int replicationFactor = 3;
  private int partitionCount = PARTITIONS;

  ClusterRun(long seed, ClusterShape shape, Flaws flaws) {
    this(seed, shape, flaws, Map.of());
  }

  /**
   * @param settings of all brokers, beside those of the shape
   */
  ClusterRun(long seed, ClusterShape shape, Flaws flaws, Map<String, String> settings) {
    this(new SimulatedWorld(seed), shape, flaws, settings);
  }

  ClusterRun(SimulatedWorld world, ClusterShape shape, Flaws flaws, Map<String, String> settings) {
    this.world = world;
    patience = new Patience(world, watch, LIMIT);
    cluster = new SimulatedCluster(world, watch, shape, flaws, settings);
    chance = world.randomness().fork();
    clients = new ClusterClients(world, watch, cluster.shape());
    quorum = new QuorumWitness(clients, cluster);
  }

  /** Before the start: the topic gets so many replicas instead of three. */
  ClusterRun withReplicas(int count) {
    replicationFactor = count;
    return this;
  }

  /** Before the start: the topic gets so many partitions. */
  ClusterRun withPartitions(int count) {
    partitionCount = count;
    return this;
  }

  void start() {
    cluster.nodes().forEach(ClusterNode::start);
    requireOfAll(ClusterNode::isReady, "does not start");
    quorum.start();
    createTopic();
    for (SimulatedPartition partition : partitions) {
      new LeaderWitness(clients, partition).start();
      writers.add(new Writer(clients, partition, writers.size()));
      writers.add(new Writer(clients, partition, writers.size()));
    }
    writers.forEach(Writer::start);
    new Consumer(clients, partitions).start();
    new Consumer(clients, partitions).start();
    patience.require(() -> clients.acknowledged() > 0, "Nothing was acknowledged at the start");
  }

  /** Looks from time to time: after each event it would cost more than the event. */
  void require(BooleanSupplier condition, Supplier<String> otherwise) {
    patience.poll(condition, otherwise);
  }

  private void requireOfAll(Predicate<ClusterNode> condition, String otherwise) {
    require(
        () -> cluster.nodes().stream().allMatch(condition),
        () -> cluster.nodes().stream().filter(condition.negate()).toList() + " " + otherwise);
  }

  /** Asks until it is there: a broker may be fenced for a moment. */
  private void askFor(CreatableTopic wanted) {
    if (cluster.partition(wanted.name(), 0) == null) {
      clients
          .newConnections()
          .to(1)
          .ask(
              7,
              new CreateTopicsRequest().topics(List.of(wanted)),
              CreateTopicsResponse.class,
              _ -> clients.later(LOOK, () -> askFor(wanted)),
              () -> {});
    }
  }

  private TopicImage create(CreatableTopic wanted) {
    askFor(wanted);
    requireOfAll(
        node -> node.knows(image -> image.topics().find(wanted.name()) != null),
        "does not hear of the topic");
    return cluster.topic(wanted.name());
  }

  private void createTopic() {
    TopicImage topic =
        create(
            new CreatableTopic()
                .name(TOPIC)
                .numPartitions(partitionCount)
                .replicationFactor((short) Math.min(replicationFactor, cluster.brokers().size())));
    for (int index = 0; index < partitionCount; index++) {
      partitions.add(SimulatedPartition.of(cluster, topic, index));
    }
  }

  /** Nothing that was acknowledged or read may change, whatever happens. */
  void safetyPhase() {
    Troubles troubles = new Troubles(world, cluster, quorum);
    Administrator administrator = new Administrator(clients, partitions, cluster);
    troubles.start();
    administrator.start();
    patience.waitFor(() -> false, (2_000 + chance.nextInt(4_000)) * MS);
    troubles.end();
    administrator.end();
  }

  /** Writes of leaders fail while the controllers stand still, so that no new epoch begins. */
  void failedWritePhase() {
    for (int round = 0; round < 3; round++) {
      patience.waitFor(() -> false, (500 + chance.nextInt(500)) * MS);
      int leader = partitions.get(chance.nextInt(PARTITIONS)).image().leader();
      if (leader != PartitionImage.NO_LEADER) {
        cluster.controllerIds().forEach(id -> cluster.broker(id).pause(2_000 * MS));
        cluster.broker(leader).failNextJournalWrite();
        patience.waitFor(() -> false, 2_000 * MS);
        cluster.broker(leader).mendJournal();
      }
    }
  }

  /** What Kafka would keep available must be available. */
  void ordinaryPhase() {
    new AvailabilityScenario(cluster, clients, partitions, patience).run();
  }

  /** Starts the nodes, with only such producers as applications have. */
  HiccupScenario startForHiccups() {
    cluster.nodes().forEach(ClusterNode::start);
    requireOfAll(ClusterNode::isReady, "does not start");
    quorum.start();
    createTopic();
    partitions.subList(Math.min(MAX_PRODUCERS, partitions.size()), partitions.size()).clear();
    partitions.forEach(it -> writers.add(new Writer(clients, it, writers.size())));
    return new HiccupScenario(
        world, cluster, quorum, patience, new Producers(clients, cluster, partitions, writers));
  }

  /** It has a topic of its own, whose one partition a given broker leads. */
  PlainProducer startPlainProducer(int leader, short acks) {
    int brokers = cluster.brokers().size();
    List<Integer> replicas = List.of(leader, leader % brokers + 1, (leader + 1) % brokers + 1);
    TopicImage topic =
        create(
            new CreatableTopic()
                .name(PlainProducer.TOPIC)
                .numPartitions(-1)
                .replicationFactor((short) -1)
                .assignments(List.of(new CreatableReplicaAssignment().brokerIds(replicas))));
    var producer = new PlainProducer(clients, SimulatedPartition.of(cluster, topic, 0), acks);
    producer.start();
    return producer;
  }

  SimulatedCluster cluster() {
    return cluster;
  }

  /** Runs with a guest as the only client. */
  Outcome host(Function<Guest.Venue, Guest> arrival) {
    cluster.nodes().forEach(ClusterNode::start);
    requireOfAll(ClusterNode::isReady, "does not start");
    quorum.start();
    Guest guest = arrival.apply(cluster.venue());
    Troubles troubles = new Troubles(world, cluster, quorum);
    troubles.start();
    patience.waitFor(() -> false, (3_000 + chance.nextInt(4_000)) * MS);
    troubles.end();
    String work = guest.finish();
    return new Outcome(world.trace().hash(), work);
  }

  /** An operator's tasks, each of which begins amid troubles. */
  void operationPhase() {
    Operator operator = new Operator(this, cluster, clients, partitions);
    amidTroubles(() -> operator.moveLogsTo(ClusterNode.SECOND_DIRECTORY));
    amidTroubles(operator::leaveAndJoin);
    amidTroubles(operator::restartAll);
    amidTroubles(() -> operator.moveLogsTo(ClusterNode.ROOT));
  }

  void balancerPhase() {
    Operator operator = new Operator(this, cluster, clients, partitions);
    amidTroubles(operator::drain);
    amidTroubles(operator::endDrain);
  }

  private void amidTroubles(Runnable task) {
    Troubles troubles = new Troubles(world, cluster, quorum);
    troubles.start();
    long endNs = world.nowNs() + (800 + chance.nextInt(1_500)) * MS;
    world.schedule(endNs - world.nowNs(), "troubles end", troubles::end);
    patience.waitFor(() -> false, chance.nextInt(600) * MS);
    task.run();
    patience.waitFor(() -> false, Math.max(0, endNs - world.nowNs()) + MS);
  }

  /** All machines lose their power under load. No election may be unclean for that. */
  void powerCutPhase() {
    patience.waitFor(() -> false, chance.nextInt(500) * MS);
    new Troubles(world, cluster, quorum).cutPowerOfSite();
    patience.require(
        () -> {
          partitions.forEach(ClusterRun::requireCleanLeader);
          return cluster.nodes().stream().allMatch(ClusterNode::isReady);
        },
        "A node does not start");
  }

  private static void requireCleanLeader(SimulatedPartition partition) {
    if (partition.image().leaderRecoveryState() != 0) {
      throw new Violation(partition + " has had an unclean election");
    }
  }

  /** When all is well again, every writer, every replica and every move must make progress. */
  void livenessPhase() {
    requireOfAll(ClusterNode::isReady, "does not start");
    int before = clients.acknowledged();
    require(
        () -> clients.acknowledged() > before + 5 * partitions.size(),
        () -> "Writers make no progress: " + images());
    clients.stop();
    require(
        () -> writers.stream().allMatch(Writer::isIdle),
        () -> "A batch is never acknowledged: " + images());
    require(quorum::seesAllVote, () -> "A controller is not replaced");
    requireRest();
    requireOfAll(node -> node.knows(cluster.history()::isIn), "lacks a topic that was created");
  }

  /** What the administrator has asked for may be carried out late. */
  private void requireRest() {
    List<List<Integer>> replicas;
    do {
      require(
          () -> images().stream().allMatch(ClusterRun::isWhole),
          () -> "A replica does not come into sync, or a move does not end: " + images());
      replicas = replicas();
      long offset = cluster.image().offset();
      requireOfAll(
          node -> node.knows(image -> image.offset() >= offset),
          "does not learn what was committed");
      patience.waitFor(() -> false, 1_200 * MS);
    } while (!replicas.equals(replicas()));
  }

  private List<List<Integer>> replicas() {
    return images().stream().map(PartitionImage::replicas).toList();
  }

  private List<PartitionImage> images() {
    return partitions.stream().map(SimulatedPartition::image).toList();
  }

  static boolean isWhole(PartitionImage partition) {
    return partition.isr().size() == partition.replicas().size()
        && partition.replicaSet().adding().isEmpty()
        && partition.replicaSet().removing().isEmpty();
  }

  /** All replicas of a partition must be the same, and have what was promised. */
  void audit() {
    cluster.stopBrokers(patience);
    partitions.forEach(partition -> new ReplicaAudit(partition, cluster).run());
  }

  Outcome outcome() {
    int elections =
        partitions.stream().mapToInt(partition -> partition.image().leaderEpoch()).sum();
    return new Outcome(
        world.trace().hash(),
        "%d brokers, %d controllers, %d disks lost, %d elections, %d batches acknowledged, %d reads"
            .formatted(
                cluster.brokers().size(),
                cluster.shape().controllers(),
                cluster.lostDirectories().size(),
                elections,
                clients.acknowledged(),
                clients.read()));
  }
}
