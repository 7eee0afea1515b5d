package io.barnabas.simulator.quorum;

import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedLink;
import io.barnabas.simulated.SimulatedWorld;
import java.util.List;

/**
 * Makes things go wrong among controllers: machines lose their power, processes are killed, links
 * are cut or slow, disks stall, clocks jump.
 */
final class QuorumTroubles {
  private static final int MAX_PAUSE_NS = 1_500_000_000;
  private static final int MAX_LENGTH_NS = 2_000_000_000;

  private final SimulatedWorld world;
  private final List<ControllerNode> nodes;
  private final SeededRandomness chance;
  private boolean over;

  QuorumTroubles(SimulatedWorld world, List<ControllerNode> nodes) {
    this.world = world;
    this.nodes = nodes;
    this.chance = world.randomness().fork();
  }

  void start() {
    world.schedule(chance.nextInt(MAX_PAUSE_NS), "trouble", this::act);
  }

  private void act() {
    if (over) {
      return;
    }
    // Half of the trouble is the leader's.
    ControllerNode node =
        nodes.stream()
            .filter(it -> it.active().isPresent() && chance.nextInt(2) == 0)
            .findFirst()
            .orElseGet(this::any);
    switch (chance.nextInt(8)) {
      case 0, 1 -> restart(node, true);
      case 2 -> restart(node, false);
      case 3 -> nodes.forEach(other -> cut(node, other));
      case 4 -> {
        ControllerNode other = any();
        cut(node, other);
        cut(other, node);
      }
      case 5 -> link(node, any()).slowBy(chance.nextInt(300_000_000));
      case 6 -> node.stallDisk(chance.nextInt(MAX_LENGTH_NS));
      default -> node.jumpClock(chance.nextInt(20_000) - 10_000);
    }
    start();
  }

  private ControllerNode any() {
    return nodes.get(chance.nextInt(nodes.size()));
  }

  private void later(Runnable end) {
    world.schedule(chance.nextInt(MAX_LENGTH_NS), "trouble ends", end);
  }

  private void restart(ControllerNode node, boolean losesPower) {
    node.end(losesPower);
    later(node::start);
  }

  private void cut(ControllerNode from, ControllerNode to) {
    SimulatedLink link = link(from, to);
    link.cut();
    later(link::heal);
  }

  private SimulatedLink link(ControllerNode from, ControllerNode to) {
    return world.network().link(from.volume(), to.volume());
  }

  /** All is well from now on. */
  void end() {
    over = true;
    for (ControllerNode node : nodes) {
      nodes.forEach(other -> link(node, other).heal());
      node.start();
    }
  }
}
