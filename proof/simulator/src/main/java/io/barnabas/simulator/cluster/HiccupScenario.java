package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedLink;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.NodeVolumes;
import io.barnabas.simulator.Patience;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts a cluster under a light load through a hiccup, and measures what the producers notice. */
final class HiccupScenario {
  /**
   * Scales both the fetches and the burst that outruns them. Each fetch waits for a sync, and on
   * 500 IOPS one batch a sync is less than a writer sends.
   */
  static final int BACKLOG_SCALE = NodeVolumes.areCapped() ? 5 : 1;

  private static final Logger LOG = LoggerFactory.getLogger(HiccupScenario.class);
  private static final long MS = 1_000_000;

  /** Longer than Kafka's session, so that a verdict that comes late is seen too. */
  private static final long AFTERMATH_NS = 11_000 * MS;

  private static final long BETWEEN_ROUNDS_NS = 5_000 * MS;
  private static final long MAX_STARVED_NS = 3_000 * MS;

  private static final Set<FaultPlan.Kind> READS =
      EnumSet.of(FaultPlan.Kind.READ, FaultPlan.Kind.LIST, FaultPlan.Kind.OPEN);

  private final SimulatedWorld world;
  private final SimulatedCluster cluster;
  private final QuorumWitness quorum;
  private final Patience patience;
  private final Producers producers;
  private boolean wasOffline;

  /**
   * What the producers and an operator have noticed.
   *
   * @param waitsMs each partition's longest wait, the longest first
   * @param elections how often a partition has changed its leader epoch
   * @param wasOffline whether a partition has been without a leader
   */
  record Effect(List<Long> waitsMs, int elections, boolean wasOffline) {
    long longestWaitMs() {
      return waitsMs.getFirst();
    }
  }

  HiccupScenario(
      SimulatedWorld world,
      SimulatedCluster cluster,
      QuorumWitness quorum,
      Patience patience,
      Producers producers) {
    this.world = world;
    this.cluster = cluster;
    this.quorum = quorum;
    this.patience = patience;
    this.producers = producers;
    producers.start();
    pass(3_000 * MS);
  }

  /** Measures what happens during an action. */
  Effect measure(Runnable action) {
    producers.takeLongestWaitsMs();
    int epochs = leaderEpochs();
    wasOffline = false;
    action.run();
    return new Effect(producers.takeLongestWaitsMs(), leaderEpochs() - epochs, wasOffline);
  }

  Effect run(Hiccup hiccup) {
    return measure(() -> suffer(hiccup));
  }

  /**
   * @param hasBacklog whether a burst over slow links leaves the victim's followers behind first
   */
  Effect run(Hiccup hiccup, PlainProducer plain, boolean hasBacklog) {
    pass(2_000 * MS);
    if (hasBacklog) {
      ClusterNode leader = cluster.broker(victimOf(hiccup));
      others(leader, cluster.brokers()).forEach(it -> link(leader, it).slowBy(50 * MS));
      plain.setRate(10 * BACKLOG_SCALE * PlainProducer.RECORDS_PER_SECOND);
      pass(2_000 * MS);
      plain.setRate(PlainProducer.RECORDS_PER_SECOND);
    }
    Effect effect = run(hiccup);
    plain.setRate(0);
    patience.poll(plain::isIdle, () -> "A record gets no response");
    pass(1_000 * MS);
    return effect;
  }

  /** The first broker that a hiccup strikes, or any if it strikes only controllers. */
  int victimOf(Hiccup hiccup) {
    int first = hiccup.victims().in(cluster, quorum.activeController()).getFirst().id();
    return cluster.shape().isBroker(first) ? first : 1;
  }

  ClusterNode activeController() {
    return quorum.activeController();
  }

  private void suffer(Hiccup hiccup) {
    List<ClusterNode> victims = hiccup.victims().in(cluster, quorum.activeController());
    List<ClusterNode> peers = hiccup.peers().in(cluster, quorum.activeController());
    for (int left = hiccup.rounds(); left > 0; left--) {
      sufferOnce(hiccup, victims, peers);
      pass(left > 1 ? BETWEEN_ROUNDS_NS : AFTERMATH_NS);
    }
    cluster.nodes().forEach(it -> world.network().failLookUps(it.volume(), false));
    awaitWhole();
  }

  private void sufferOnce(Hiccup hiccup, List<ClusterNode> victims, List<ClusterNode> peers) {
    LOG.info("{} begins for {}", hiccup, victims);
    victims.forEach(it -> begin(hiccup, it, victims.indexOf(it), peers));
    pass(hiccup.durationMs() * MS);
    LOG.info("The hiccup ends");
    for (ClusterNode node : cluster.nodes()) {
      node.volume().setHung(false);
      node.volume().slowSyncsBy(0);
      node.setFlaws(FaultPlan.NONE);
      links(node, cluster.nodes()).forEach(SimulatedLink::heal);
    }
  }

  private void begin(Hiccup hiccup, ClusterNode node, int rank, List<ClusterNode> peers) {
    switch (hiccup.kind()) {
      case FORGOTTEN_CONNECTIONS -> links(node, peers).forEach(SimulatedLink::forgetConnections);
      case NOTHING_LEAVES -> others(node, peers).forEach(it -> link(node, it).cut());
      case NOTHING_ARRIVES -> others(node, peers).forEach(it -> link(it, node).cut());
      case CUT -> links(node, peers).forEach(SimulatedLink::cut);
      case CUT_WITHOUT_LOOK_UPS -> {
        cluster.nodes().forEach(it -> world.network().failLookUps(it.volume(), true));
        links(node, peers).forEach(SimulatedLink::cut);
      }
      case PAUSE -> node.pause(hiccup.durationMs() * MS);
      case STARVATION ->
          starve(
              node,
              new SeededRandomness(world.seed() + rank),
              world.nowNs() + hiccup.durationMs() * MS);
      case DISK_STALL -> node.volume().setHung(true);
      case SLOW_DISK -> node.volume().slowSyncsBy(300 * MS);
      case READ_ONLY_DISK ->
          node.setFlaws(
              it -> READS.contains(it.kind()) ? FaultPlan.Fault.NONE : FaultPlan.Fault.FAIL);
    }
  }

  /** The pauses have their own randomness, so that both runs of a seed get the same ones. */
  private void starve(ClusterNode node, SeededRandomness chance, long untilNs) {
    long pauseNs = Math.min(chance.nextLong(MAX_STARVED_NS), untilNs - world.nowNs());
    if (pauseNs > 0) {
      node.pause(pauseNs);
      world.schedule(
          pauseNs + chance.nextLong(100 * MS), "starvation", () -> starve(node, chance, untilNs));
    }
  }

  private static Stream<ClusterNode> others(ClusterNode node, List<ClusterNode> peers) {
    return peers.stream().filter(it -> !it.equals(node));
  }

  private Stream<SimulatedLink> links(ClusterNode node, List<ClusterNode> peers) {
    return others(node, peers).flatMap(it -> Stream.of(link(node, it), link(it, node)));
  }

  private SimulatedLink link(ClusterNode from, ClusterNode to) {
    return world.network().link(from.volume(), to.volume());
  }

  /** Restarts each node in turn. */
  void restartAll() {
    for (ClusterNode node : cluster.nodes()) {
      LOG.info("{} restarts", node);
      node.restartInOrder();
      patience.poll(node::isReady, () -> node + " does not start");
      awaitWhole();
    }
    pass(1_000 * MS);
  }

  void awaitWhole() {
    patience.poll(
        () -> producers.images().stream().allMatch(ClusterRun::isWhole),
        () -> "A replica does not come back into sync: " + producers.images());
  }

  void pass(long durationNs) {
    for (long leftNs = durationNs; leftNs > 0; leftNs -= 20 * MS) {
      patience.pass(Math.min(leftNs, 20 * MS));
      wasOffline |=
          producers.images().stream().anyMatch(it -> it.leader() == PartitionImage.NO_LEADER);
    }
  }

  private int leaderEpochs() {
    return producers.images().stream().mapToInt(PartitionImage::leaderEpoch).sum();
  }
}
