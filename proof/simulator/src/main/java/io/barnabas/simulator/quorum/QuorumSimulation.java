package io.barnabas.simulator.quorum;

import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.Watch;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Simulates one to five controllers and two nodes that follow them, first while everything goes
 * wrong that can, then with nothing wrong any more: then a leader must get on, and all must know
 * what was promised.
 */
public final class QuorumSimulation implements Simulation {
  private static final int MOST_VOTERS = 5;
  private static final int FOLLOWERS = 2;
  private static final long MS = 1_000_000;
  private static final long LIMIT = 120_000 * MS;

  @Override
  public Outcome run(long seed) {
    SimulatedWorld world = new SimulatedWorld(seed);
    Watch watch = new Watch();
    Patience patience = new Patience(world, watch, LIMIT);
    MetadataHistory history = new MetadataHistory();
    int voters = 1 + (int) Math.floorMod(seed, (long) MOST_VOTERS);
    List<ControllerNode> nodes =
        IntStream.rangeClosed(1, voters + FOLLOWERS)
            .mapToObj(id -> new ControllerNode(world, history, watch, id, voters))
            .toList();
    nodes.forEach(ControllerNode::start);
    new TopicMaker(world, nodes, history, watch).start();
    patience.require(() -> history.acknowledged() > 0, "No topic was created at the start");
    QuorumTroubles troubles = new QuorumTroubles(world, nodes);
    troubles.start();
    SeededRandomness chance = world.randomness().fork();
    patience.waitFor(() -> false, (5_000 + chance.nextInt(15_000)) * MS);
    troubles.end();
    int before = history.acknowledged();
    patience.require(() -> history.acknowledged() > before + 5, "No topic is created any more");
    patience.require(
        () -> nodes.stream().allMatch(node -> node.image().filter(history::isIn).isPresent()),
        "A node does not learn what was committed");
    return new Outcome(
        world.trace().hash(),
        "%d controllers, %d epochs, %d topics"
            .formatted(voters, history.epochs(), history.acknowledged()));
  }
}
