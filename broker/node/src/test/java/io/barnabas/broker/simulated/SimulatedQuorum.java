package io.barnabas.broker.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.Broker;
import io.barnabas.broker.security.Network;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.quorum.InitialVoters;
import io.barnabas.simulated.SimulatedLink;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Nodes that are brokers and controllers, each on a machine of its own, in one simulated world. */
public final class SimulatedQuorum {
  private static final long PATIENCE_NS = 120_000_000_000L;
  private static final long LOOK_NS = 10_000_000;

  /** No config of a broker's. */
  private static final String INITIAL_VOTERS = "initial.voters";

  private final SimulatedWorld world;
  private final Map<String, String> quorum;
  private final Map<Integer, Machine> machines = new TreeMap<>();
  private int shards = 2;

  private static final class Machine {
    private final SimulatedVolume volume;
    private SimulatedProcess process;
    private Broker broker;
    private ClusterImage image;

    Machine(SimulatedVolume volume) {
      this.volume = volume;
    }
  }

  private SimulatedQuorum(long seed, Map<String, String> quorum) {
    this(new SimulatedWorld(seed), quorum);
  }

  private SimulatedQuorum(SimulatedWorld world, Map<String, String> quorum) {
    this.world = world;
    this.quorum = quorum;
  }

  /** A cluster whose configuration names nodes 1 and on as controllers; none runs yet. */
  public static SimulatedQuorum ofVoters(long seed, int nodes) {
    return ofVoters(new SimulatedWorld(seed), nodes);
  }

  public static SimulatedQuorum ofVoters(SimulatedWorld world, int nodes) {
    return new SimulatedQuorum(
        world,
        Map.of(
            "controller.quorum.voters",
            IntStream.rangeClosed(1, nodes)
                .mapToObj(id -> id + "@127.0.0.1:" + controllerPort(id))
                .collect(Collectors.joining(","))));
  }

  /**
   * A cluster whose logs name nodes 1 to 3 as the first controllers, as Kafka's tool leaves them.
   */
  public static SimulatedQuorum ofInitialVoters(long seed) {
    String all =
        IntStream.rangeClosed(1, 3)
            .mapToObj(id -> "127.0.0.1:" + controllerPort(id))
            .collect(Collectors.joining(","));
    return new SimulatedQuorum(
        seed, Map.of("controller.quorum.bootstrap.servers", all, INITIAL_VOTERS, "true"));
  }

  /** A cluster that begins with node 1, which all others join. */
  public static SimulatedQuorum growing(long seed) {
    return new SimulatedQuorum(
        seed,
        Map.of(
            "controller.quorum.bootstrap.servers",
            "127.0.0.1:" + controllerPort(1),
            "controller.quorum.auto.join.enable",
            "true"));
  }

  public static int controllerPort(int node) {
    return 20_000 + node;
  }

  private static int port(int node) {
    return 10_000 + node;
  }

  private Map<String, String> properties(int node) {
    Map<String, String> properties = new HashMap<>();
    properties.put("node.id", Integer.toString(node));
    properties.put("process.roles", "broker,controller");
    properties.put("controller.listener.names", "CONTROLLER");
    properties.putAll(quorum);
    properties.remove(INITIAL_VOTERS);
    properties.put(
        "listeners",
        "PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d"
            .formatted(port(node), controllerPort(node)));
    return properties;
  }

  /** Starts nodes beside each other, and waits until they are ready. */
  public void start(int... nodes) {
    Map<Integer, CompletableFuture<Broker>> starting = new TreeMap<>();
    for (int node : nodes) {
      starting.put(node, begin(node, Map.of()));
    }
    starting.forEach(this::awaitStart);
  }

  public void start(int node, Map<String, String> settings) {
    awaitStart(node, begin(node, settings));
  }

  private void awaitStart(int node, CompletableFuture<Broker> started) {
    Machine machine = machines.get(node);
    machine.broker = await(started);
    machine.broker.follow(image -> machine.image = image);
  }

  /** One that {@link #start} has started. */
  public Broker broker(int node) {
    return machines.get(node).broker;
  }

  /** The metadata of a node that {@link #start} has started. */
  public ClusterImage image(int node) {
    return machines.get(node).image;
  }

  /** Starts another machine with a node's id, and ports and a directory of its own. */
  public CompletableFuture<Broker> beginDuplicate(int machine, int node) {
    return begin(machine, Map.of("node.id", Integer.toString(node)));
  }

  /** Starts a node as a cluster by itself, without a word of controllers. */
  public void startAlone(int node) {
    CompletableFuture<Broker> started =
        begin(
            node,
            Map.of(
                "process.roles",
                "",
                "controller.listener.names",
                "",
                "listeners",
                "PLAINTEXT://127.0.0.1:" + port(node)));
    machines.get(node).broker = await(started);
  }

  /** For the nodes that start from now on, unless they set {@code num.worker.threads}. */
  public SimulatedQuorum withShards(int count) {
    shards = count;
    return this;
  }

  /** Starts a node with settings of its own; completes when it is ready. */
  public CompletableFuture<Broker> begin(int node, Map<String, String> settings) {
    boolean isNew = !machines.containsKey(node);
    Machine machine =
        machines.computeIfAbsent(node, _ -> new Machine(world.newVolume(SimulatedBroker.ROOT)));
    Map<String, String> properties = properties(node);
    properties.putAll(settings);
    BrokerConfig config =
        BrokerConfig.parse(
            properties, new HostDefaults(shards, SimulatedBroker.LOG_DIR.toString()));
    machine.process = world.start(machine.volume, config.numWorkerThreads());
    if (isNew && !quorum.containsKey("controller.quorum.auto.join.enable")) {
      format(machine.process, config.nodeId(), directoryId(node));
    }
    return Broker.start(
            config,
            machine.process.shards(),
            Network.plain(machine.process.transport()),
            "127.0.0.1")
        .toCompletableFuture();
  }

  private void format(SimulatedProcess process, int node, Uuid directory) {
    ByteBuffer owner =
        StandardCharsets.UTF_8.encode(
            "version=1\ncluster.id=simulated\nnode.id=%d\ndirectory.id=%s\n"
                .formatted(node, directory));
    await(
        process
            .shards()
            .getFirst()
            .disk()
            .lane(0)
            .submit(
                volume -> {
                  volume.createDirectories(SimulatedBroker.LOG_DIR);
                  volume.syncDirectory(SimulatedBroker.ROOT);
                  volume.replace(SimulatedBroker.LOG_DIR.resolve("meta.properties"), owner);
                  if (quorum.containsKey(INITIAL_VOTERS)) {
                    initialVoters()
                        .write(
                            volume,
                            SimulatedBroker.LOG_DIR.resolve("__cluster_metadata-0"),
                            List.of());
                  }
                  return true;
                })
            .toCompletableFuture());
  }

  private static Uuid directoryId(int node) {
    return new Uuid(node, node);
  }

  private static InitialVoters initialVoters() {
    return new InitialVoters(
        "CONTROLLER",
        IntStream.rangeClosed(1, 3)
            .mapToObj(
                id ->
                    new InitialVoters.Voter(
                        id,
                        directoryId(id),
                        InetSocketAddress.createUnresolved("127.0.0.1", controllerPort(id))))
            .toList());
  }

  /** The process is gone, with what was not synced. */
  public void kill(int node) {
    machines.get(node).process.crash();
  }

  /** Ends a node in order. */
  public void stop(int node) {
    await(machines.get(node).broker.stop().toCompletableFuture());
    machines.get(node).process.crash();
  }

  /** The machine is gone without a word. */
  public void vanish(int node) {
    machines.keySet().forEach(other -> link(node, other).cut());
    kill(node);
  }

  public SimulatedLink link(int from, int to) {
    return world.network().link(volume(from), volume(to));
  }

  public SimulatedVolume volume(int node) {
    return machines.get(node).volume;
  }

  public SimulatedProcess process(int node) {
    return machines.get(node).process;
  }

  public WireClient connect(int node) {
    return new WireClient(world, port(node));
  }

  public WireClient connectToController(int node) {
    return new WireClient(world, controllerPort(node));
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
}
