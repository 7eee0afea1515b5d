package io.barnabas.simulator.cluster;

import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Watch;
import io.barnabas.simulator.WireClient;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Holds what the clients of a cluster share: the world, and whether they are to work. */
final class ClusterClients {

  private final SimulatedWorld world;
  private final Watch watch;
  private final ClusterShape shape;
  private boolean running = true;
  private int acknowledged;
  private int read;

  ClusterClients(SimulatedWorld world, Watch watch, ClusterShape shape) {
    this.shape = shape;
    this.world = world;
    this.watch = watch;
  }

  SeededRandomness newChance() {
    return world.randomness().fork();
  }

  /** One client's connections. */
  Connections newConnections() {
    return new Connections();
  }

  final class Connections {
    private final Map<Integer, WireClient> byPort = new HashMap<>();

    WireClient to(int brokerId) {
      return at(shape.brokerPort(brokerId));
    }

    WireClient toController(int id) {
      return at(shape.controllerPort(id));
    }

    WireClient at(int port) {
      return byPort.computeIfAbsent(port, _ -> new WireClient(world, watch, port));
    }
  }

  void later(long delayNs, Runnable task) {
    world.schedule(delayNs, "client", () -> watch.guard(task));
  }

  /** Does something after random pauses. */
  void repeat(int maxPauseMs, BooleanSupplier isOver, Runnable action) {
    later(
        world.randomness().nextLong(maxPauseMs * 1_000_000L),
        () -> {
          if (!isOver.getAsBoolean()) {
            action.run();
            repeat(maxPauseMs, isOver, action);
          }
        });
  }

  long nowNs() {
    return world.nowNs();
  }

  long nowMs() {
    return world.wallMs();
  }

  void stop() {
    running = false;
  }

  boolean isRunning() {
    return running;
  }

  void countAcknowledged() {
    acknowledged++;
  }

  int acknowledged() {
    return acknowledged;
  }

  void countRead() {
    read++;
  }

  int read() {
    return read;
  }
}
