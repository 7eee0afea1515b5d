package io.barnabas.simulator.transaction;

import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.BrokerLives;
import io.barnabas.simulator.OffsetFreshness;
import io.barnabas.simulator.Population;
import io.barnabas.simulator.Routes;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.WireClient;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** What producers and readers share. */
final class TransactionWorld implements Population {
  static final String TOPIC = "payments";
  static final int PARTITIONS = 3;

  private final SimulatedWorld world;
  private final Watch watch;
  private final List<WireClient> clients = new ArrayList<>();
  private final History history = new History();
  private final @Nullable Routes routes;
  final OffsetFreshness freshness;
  private boolean running;
  private boolean wild = true;
  private boolean ending;

  TransactionWorld(SimulatedWorld world, Watch watch) {
    this(world, watch, null);
  }

  /**
   * @param routes of a cluster; null for a single broker
   */
  TransactionWorld(SimulatedWorld world, Watch watch, @Nullable Routes routes) {
    this.routes = routes;
    this.world = world;
    this.watch = watch;
    freshness = new OffsetFreshness(world, watch, routes, () -> running);
  }

  SeededRandomness newChance() {
    return world.randomness().fork();
  }

  boolean isCluster() {
    return routes != null;
  }

  /** Without it, a former leader would answer a fetch as the follower that it is by now. */
  int leaderEpoch(int partition) {
    return routes == null ? -1 : routes.leaderEpoch(TOPIC, partition);
  }

  long nowMs() {
    return world.wallMs();
  }

  /** A client of the broker that a route leads to, or of the only one. */
  WireClient newClient(ToIntFunction<Routes> route) {
    Routes cluster = routes;
    return cluster == null
        ? newClient()
        : new WireClient(world, watch, () -> route.applyAsInt(cluster));
  }

  WireClient newClient() {
    WireClient client = new WireClient(world, watch, BrokerLives.PORT);
    clients.add(client);
    return client;
  }

  /** Runs a task some time later, at most so many milliseconds. */
  void later(SeededRandomness chance, int maxDelayMs, Runnable task) {
    world.schedule(
        chance.nextLong(maxDelayMs * 1_000_000L + 1), "producer", () -> watch.guard(task));
  }

  History history() {
    return history;
  }

  @Override
  public void setRunning(boolean newRunning) {
    running = newRunning;
  }

  boolean isRunning() {
    return running;
  }

  /** What was acknowledged was synced, and must be there. */
  @Override
  public void lost() {}

  /** From now on no producer crashes or is shut out. */
  void calm() {
    wild = false;
  }

  boolean isWild() {
    return wild;
  }

  /** From now on producers finish what they have begun, and begin nothing. */
  void finish() {
    ending = true;
  }

  boolean isEnding() {
    return ending;
  }

  @Override
  public void breakAnyConnection(SeededRandomness chance) {
    if (!clients.isEmpty()) {
      clients.get(chance.nextInt(clients.size())).drop();
    }
  }

  @Override
  public void breakAllConnections() {
    clients.forEach(WireClient::drop);
  }
}
