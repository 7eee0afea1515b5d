package io.barnabas.simulator.cluster;

import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedLink;
import io.barnabas.simulated.SimulatedWorld;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes things go wrong in a cluster: machines lose their power, processes are killed or stand
 * still, links are cut or slow, disks stall, fail a write or are full, clocks jump. One machine may
 * be lost with its disk. The active controller gets more than its share.
 */
final class Troubles {
  private static final Logger LOG = LoggerFactory.getLogger(Troubles.class);
  private static final int SPARE_CONTROLLER = 200;
  private static final int MAX_PAUSE_NS = 600_000_000;
  private static final int MAX_LENGTH_NS = 1_200_000_000;
  private static final long REOPENING_NS = 1_000_000_000;
  private static final int MAX_ROOM_BYTES = 20_000;

  private final SimulatedWorld world;
  private final SimulatedCluster cluster;
  private final QuorumWitness quorum;
  private final SeededRandomness chance;
  private final List<Kind> kinds;
  private boolean over;

  Troubles(SimulatedWorld world, SimulatedCluster cluster, QuorumWitness quorum) {
    this(world, cluster, quorum, List.of(Kind.values()));
  }

  Troubles(SimulatedWorld world, SimulatedCluster cluster, QuorumWitness quorum, List<Kind> kinds) {
    this.kinds = kinds;
    this.world = world;
    this.cluster = cluster;
    this.quorum = quorum;
    this.chance = world.randomness().fork();
  }

  void start() {
    world.schedule(chance.nextInt(MAX_PAUSE_NS), "trouble", this::act);
  }

  private void act() {
    if (over || kinds.isEmpty()) {
      return;
    }
    ClusterNode node = chance.chance(200) ? activeController() : any();
    Kind kind = kinds.get(chance.nextInt(kinds.size()));
    LOG.info("{} for {} of {}", kind, node, cluster.name());
    cause(kind, node);
    start();
  }

  enum Kind {
    POWER_CUT,
    SILENT_POWER_CUT,
    POWER_CUT_OF_SITE,
    KILL,
    RESTART_IN_ORDER,
    PAUSE,
    CUT_ONE_WAY,
    CUT_BOTH_WAYS,
    CUT_FROM_CONTROLLER,
    CUT_FROM_ALL,
    SLOW_LINK,
    SLOW_DISK,
    FULL_DISK,
    FAILED_WRITE,
    LOST_DISK,
    CLOCK_JUMP
  }

  private void cause(Kind kind, ClusterNode node) {
    switch (kind) {
      case POWER_CUT -> restart(node, true);
      case SILENT_POWER_CUT -> {
        cutFromAll(node);
        restart(node, true);
      }
      case POWER_CUT_OF_SITE -> {
        if (chance.chance(300)) {
          cutPowerOfSite();
        }
      }
      case KILL -> restart(node, false);
      case RESTART_IN_ORDER -> node.restartInOrder();
      case PAUSE -> node.pause(chance.nextInt(MAX_LENGTH_NS));
      case CUT_ONE_WAY -> cut(node, any());
      case CUT_BOTH_WAYS -> cutBothWays(node, any());
      case CUT_FROM_CONTROLLER -> cutBothWays(node, activeController());
      case CUT_FROM_ALL -> cutFromAll(node);
      case SLOW_LINK -> link(node, any()).slowBy(chance.nextInt(100_000_000));
      case SLOW_DISK -> node.stallDisk(chance.nextInt(MAX_LENGTH_NS));
      case FULL_DISK -> {
        node.fillDisk(chance.chance(500) ? 0 : chance.nextInt(MAX_ROOM_BYTES));
        later(node::makeRoom);
      }
      case FAILED_WRITE -> failWrite(node);
      case LOST_DISK -> replace(node);
      case CLOCK_JUMP -> node.jumpClock(chance.nextInt(20_000) - 10_000);
    }
  }

  /** Cut off from the controller, a leader reopens its logs before it hears of a new epoch. */
  private void failWrite(ClusterNode node) {
    node.failNextJournalWrite();
    later(node::mendJournal);
    if (chance.chance(700)) {
      SimulatedLink link = link(node, activeController());
      link.cut();
      world.schedule(REOPENING_NS, "logs reopen", () -> later(link::heal));
    }
  }

  /** All machines lose their power at one instant, and come back one by one. */
  void cutPowerOfSite() {
    cluster.nodes().forEach(node -> restart(node, true));
  }

  /** A broker's successor has its id; a controller's may have another. */
  private void replace(ClusterNode node) {
    ClusterShape shape = cluster.shape();
    if (shape.canLoseDiskOf(node.id()) && cluster.lostDirectories().isEmpty()) {
      boolean keepsId = shape.isBroker(node.id()) || chance.chance(500);
      later(cluster.replace(node, keepsId ? node.id() : SPARE_CONTROLLER)::start);
    }
  }

  private ClusterNode any() {
    List<ClusterNode> nodes = cluster.nodes();
    return nodes.get(chance.nextInt(nodes.size()));
  }

  private ClusterNode activeController() {
    return cluster.nodes().stream()
        .filter(node -> node.id() == quorum.leader())
        .findFirst()
        .orElseGet(this::any);
  }

  private void cutFromAll(ClusterNode node) {
    cluster.nodes().forEach(other -> cutBothWays(node, other));
  }

  private void later(Runnable end) {
    world.schedule(chance.nextInt(MAX_LENGTH_NS), "trouble ends", end);
  }

  private void restart(ClusterNode node, boolean losesPower) {
    node.end(losesPower);
    later(node::start);
  }

  private void cutBothWays(ClusterNode one, ClusterNode other) {
    cut(one, other);
    cut(other, one);
  }

  private void cut(ClusterNode from, ClusterNode to) {
    SimulatedLink link = link(from, to);
    link.cut();
    later(link::heal);
  }

  private SimulatedLink link(ClusterNode from, ClusterNode to) {
    return world.network().link(from.volume(), to.volume());
  }

  /** All is well from now on. */
  void end() {
    over = true;
    for (ClusterNode node : cluster.nodes()) {
      cluster.nodes().forEach(other -> link(node, other).heal());
      node.makeRoom();
      node.volume().slowSyncsBy(0);
      node.start();
    }
  }
}
