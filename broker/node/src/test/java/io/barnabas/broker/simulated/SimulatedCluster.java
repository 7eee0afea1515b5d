package io.barnabas.broker.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.Broker;
import io.barnabas.broker.security.Network;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.Lane;
import io.barnabas.simulated.Delays;
import io.barnabas.simulated.SimulatedLink;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A controller and brokers, each a process on a machine of its own, in one simulated world. */
public final class SimulatedCluster {
  public static final int CONTROLLER = 100;
  public static final int CONTROLLER_PORT = 9093;
  private static final long PATIENCE_NS = 120_000_000_000L;
  private static final long LOOK_NS = 10_000_000;

  private final SimulatedWorld world;
  private SimulatedObjectStore bucket;
  private final Map<Integer, Machine> machines = new TreeMap<>();
  private int shards = 3;

  private static final class Machine {
    private final SimulatedVolume volume;
    private SimulatedProcess process;
    private Broker broker;

    Machine(SimulatedVolume volume) {
      this.volume = volume;
    }
  }

  /** A cluster whose controller runs. */
  public SimulatedCluster(long seed) {
    this(seed, Delays.USUAL);
  }

  public SimulatedCluster(long seed, Delays delays) {
    this.world = new SimulatedWorld(seed, delays);
    start(CONTROLLER);
  }

  /** The port at which clients reach a broker. */
  public static int port(int node) {
    return 10_000 + node;
  }

  public void start(int node, Map<String, String> settings) {
    Broker started = await(begin(node, settings));
    machines.get(node).broker = started;
  }

  public static Map<String, String> properties(int node) {
    Map<String, String> properties = new HashMap<>();
    properties.put("node.id", Integer.toString(node));
    properties.put("controller.listener.names", "CONTROLLER");
    if (node == CONTROLLER) {
      properties.put("process.roles", "controller");
      properties.put("leader.imbalance.check.interval.seconds", "20");
      properties.put("listeners", "CONTROLLER://127.0.0.1:" + CONTROLLER_PORT);
    } else {
      properties.put("process.roles", "broker");
      properties.put("listeners", "PLAINTEXT://127.0.0.1:" + port(node));
      properties.put("controller.quorum.bootstrap.servers", "127.0.0.1:" + CONTROLLER_PORT);
    }
    return properties;
  }

  /** Starts nodes beside each other, and waits until they are ready. */
  public void start(int... nodes) {
    Map<Integer, CompletableFuture<Broker>> starting = new TreeMap<>();
    for (int node : nodes) {
      starting.put(node, begin(node, Map.of()));
    }
    starting.forEach((node, started) -> machines.get(node).broker = await(started));
  }

  /** For the nodes that start from now on, unless they set {@code num.worker.threads}. */
  public SimulatedCluster withShards(int count) {
    shards = count;
    return this;
  }

  /** Starts a node with settings of its own; completes when it is ready. */
  public CompletableFuture<Broker> begin(int node, Map<String, String> settings) {
    Machine machine =
        machines.computeIfAbsent(node, _ -> new Machine(world.newVolume(SimulatedBroker.ROOT)));
    Map<String, String> properties = properties(node);
    properties.putAll(settings);
    BrokerConfig config =
        BrokerConfig.parse(
            properties, new HostDefaults(shards, SimulatedBroker.LOG_DIR.toString()));
    machine.process = world.start(machine.volume, config.numWorkerThreads());
    return Broker.start(
            config,
            machine.process.shards(),
            Network.plain(
                machine.process.transport(),
                it -> it.objectStore().map(_ -> bucket().connect(machine.process))),
            "127.0.0.1")
        .toCompletableFuture();
  }

  /** The process is gone, with what was not synced. */
  public void kill(int node) {
    machines.get(node).process.crash();
  }

  /** The machine is gone, and the node's next one has an empty disk. */
  public void wipe(int node) {
    machines.remove(node).process.crash();
  }

  /** A node's disk completes no sync for a while. */
  public void stallSyncs(int node, long durationNs) {
    machines.get(node).process.stallSyncs(durationNs);
  }

  public void pause(int node, long durationNs) {
    machines.get(node).process.pause(durationNs);
  }

  /** Ends a node in order. */
  public void stop(int node) {
    await(machines.get(node).broker.stop().toCompletableFuture());
    machines.get(node).process.crash();
  }

  /** The way from one node to another; the way back is another. */
  public SimulatedLink link(int from, int to) {
    return world.network().link(machines.get(from).volume, machines.get(to).volume);
  }

  /** Gives a node that has yet to start a disk whose file names ignore case. */
  public void ignoreCase(int node) {
    machines.put(node, new Machine(world.newVolume(SimulatedBroker.ROOT)));
    volume(node).ignoreCase();
  }

  /** A node's disk, which may be made to fail. */
  public SimulatedProcess process(int node) {
    return machines.get(node).process;
  }

  public SimulatedVolume volume(int node) {
    return machines.get(node).volume;
  }

  /** Where a running node's disk can be looked at. */
  public Lane lane(int node) {
    return machines.get(node).process.shards().getFirst().disk().lane(0);
  }

  /** The names of the tasks that keep failing or have stopped. */
  public List<String> troubledTasks(int node) {
    return machines.get(node).process.shards().stream()
        .flatMap(it -> it.supervisor().troubles().stream())
        .map(it -> it.task())
        .toList();
  }

  public WireClient connect(int node) {
    return new WireClient(world, port(node));
  }

  public SimulatedWorld world() {
    return world;
  }

  /** Looks again and again, every 10 ms of simulated time, until something is true. */
  public void await(BooleanSupplier condition) {
    long endNs = world.nowNs() + PATIENCE_NS;
    while (!condition.getAsBoolean()) {
      assertThat(world.nowNs()).as("in time").isLessThan(endNs);
      world.runFor(LOOK_NS);
    }
  }

  public <T> T await(CompletableFuture<T> stage) {
    assertThat(world.runUntil(stage::isDone, PATIENCE_NS)).as("in time").isTrue();
    return stage.join();
  }

  /** What any {@code remote.storage.url} names. */
  public SimulatedObjectStore bucket() {
    if (bucket == null) {
      bucket = new SimulatedObjectStore(world);
    }
    return bucket;
  }
}
