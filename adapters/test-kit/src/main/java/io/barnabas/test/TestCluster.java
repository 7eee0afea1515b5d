package io.barnabas.test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One or several real brokers on free loopback ports, with their data in a temporary folder.
 * Thread-safe.
 *
 * <pre>{@code
 * try (TestCluster kafka = TestCluster.builder().topic("orders", 3).start()) {
 *   properties.put("bootstrap.servers", kafka.bootstrapServers());
 * }
 * }</pre>
 */
public final class TestCluster implements AutoCloseable {
  /** The client ports of all open clusters in this JVM. */
  private static final Set<Integer> CLIENT_PORTS = ConcurrentHashMap.newKeySet();

  private final Path folder;
  private final List<TestNode> nodes = new ArrayList<>();
  private final Thread closeAtExit;
  private boolean isClosed;

  private TestCluster(Path folder, Runnable closeClients) {
    this.folder = folder;
    Runnable atExit =
        () -> {
          try {
            closeClients.run();
          } finally {
            shutDown();
          }
        };
    closeAtExit = new Thread(atExit, "barnabas-test-exit");
    Runtime.getRuntime().addShutdownHook(closeAtExit);
  }

  /** Starts one broker. */
  public static TestCluster start() {
    return builder().start();
  }

  /** Returns a builder for a cluster with more nodes, topics or settings. */
  public static Builder builder() {
    return new Builder();
  }

  /** Configures a test cluster. */
  public static final class Builder {
    private final Map<String, String> settings = new HashMap<>();
    private final Map<String, Integer> topics = new LinkedHashMap<>();
    private int nodeCount = 1;
    private int firstNodeId = 1;
    private int[] ports = {};
    private final Set<String> httpPorts = new HashSet<>();
    private Supplier<Launcher> launchers = Launcher::ofThisMachine;
    private Runnable closeClients = () -> {};

    private Builder() {}

    /**
     * Sets the number of nodes. Each is a broker and a controller, so a cluster of three survives
     * the loss of one node.
     */
    public Builder nodes(int count) {
      if (count < 1 || count > 9) {
        throw new IllegalArgumentException("a test cluster has 1 to 9 nodes, not " + count);
      }
      nodeCount = count;
      return this;
    }

    /** Adds a topic to create at startup. */
    public Builder topic(String name, int partitions) {
      topics.put(name, partitions);
      return this;
    }

    /**
     * Sets a broker setting on all nodes, by its Kafka name. Listeners and log directories can't be
     * set. {@code node.id} sets the id of the first node (default 1), and the other ids count up
     * from it.
     */
    public Builder setting(String name, String value) {
      NodeSettings.requireFree(name);
      if (!name.equals("node.id") && !name.equals("broker.id")) {
        settings.put(name, value);
      } else if (value.strip().matches("\\d{1,9}")) {
        firstNodeId = Integer.parseInt(value.strip());
      } else {
        throw new IllegalArgumentException(
            name + " is the id of the first node, such as 0 or 1, not '" + value + "'");
      }
      return this;
    }

    /** Runs the nodes as child processes, using the Barnabas installation in {@code folder}. */
    public Builder installation(Path folder) {
      launchers = () -> ChildProcess.installedAt(folder);
      return this;
    }

    /** Runs the nodes as child processes, using the JDK (25 or later) in {@code folder}. */
    public Builder javaHome(Path folder) {
      launchers = () -> ChildProcess.onJava(folder);
      return this;
    }

    /** Starts the schema registry on each node. */
    public Builder schemaRegistry() {
      httpPorts.add(NodeSettings.REGISTRY_PORT);
      return this;
    }

    /** Starts the HTTP proxy on each node. */
    public Builder httpProxy() {
      httpPorts.add(NodeSettings.PROXY_PORT);
      return this;
    }

    /** Sets the ports of the first nodes; 0 picks a free port. */
    Builder ports(int... fixed) {
      ports = fixed;
      return this;
    }

    /**
     * Sets a hook that runs at JVM exit before the brokers stop, because closing a client blocks if
     * no broker is running.
     */
    Builder beforeExit(Runnable close) {
      closeClients = close;
      return this;
    }

    /**
     * Starts the cluster, and waits until all nodes serve clients and all topics have leaders.
     *
     * @throws IllegalStateException if startup fails; nothing is left running
     */
    public TestCluster start() {
      Launcher launcher = launchers.get();
      TestCluster cluster = new TestCluster(TempFolders.create("cluster"), closeClients);
      try {
        NodeSettings.forCluster(
                firstNodeId,
                Arrays.stream(Arrays.copyOf(ports, nodeCount))
                    .map(TestCluster::unlessOfAnotherCluster)
                    .toArray(),
                cluster.folder,
                settings,
                httpPorts)
            .forEach(node -> cluster.nodes.add(new TestNode(node, launcher)));
        cluster.nodes.forEach(node -> CLIENT_PORTS.add(node.settings().port()));
        cluster.startAll();
        topics.forEach(cluster::createTopic);
        return cluster;
      } catch (RuntimeException | Error e) {
        try {
          cluster.close();
        } catch (RuntimeException also) {
          e.addSuppressed(also);
        }
        throw e;
      }
    }
  }

  /**
   * Returns 0 if another test cluster uses the port. Spring's KRaft broker ignores fixed ports, so
   * existing tests with cached contexts often request the same port.
   */
  private static int unlessOfAnotherCluster(int port) {
    if (!CLIENT_PORTS.contains(port)) {
      return port;
    }
    System.err.println(
        "barnabas-test: Warning: the cluster of another test has port "
            + port
            + ", so this one takes a free port. Read its address from spring.kafka.bootstrap-servers.");
    return 0;
  }

  /** Returns the value for {@code bootstrap.servers}, which stays the same when nodes restart. */
  public String bootstrapServers() {
    return nodes.stream().map(node -> node.settings().address()).collect(Collectors.joining(","));
  }

  /**
   * Returns the value for {@code schema.registry.url}: the comma-separated URLs of all nodes.
   *
   * @throws IllegalStateException if the cluster was started without the registry
   */
  public String schemaRegistryUrl() {
    return nodes.stream()
        .map(node -> url(node, NodeSettings.REGISTRY_PORT, "schemaRegistry"))
        .collect(Collectors.joining(","));
  }

  boolean hasSchemaRegistry() {
    return nodes.get(0).settings().url(NodeSettings.REGISTRY_PORT).isPresent();
  }

  /**
   * The URL of the HTTP proxy of the first node.
   *
   * @throws IllegalStateException if the cluster was started without the proxy
   */
  public String httpProxyUrl() {
    return url(nodes.get(0), NodeSettings.PROXY_PORT, "httpProxy");
  }

  private static String url(TestNode node, String portName, String option) {
    return node.settings()
        .url(portName)
        .orElseThrow(
            () -> new IllegalStateException("the test cluster was started without " + option));
  }

  /**
   * Returns the directory with each node's data and child process output. It is deleted on close.
   */
  public Path folder() {
    return folder;
  }

  /** Creates a topic with up to three replicas, and returns when all nodes know its leaders. */
  public void createTopic(String name, int partitions) {
    createTopic(name, partitions, Map.of());
  }

  /** Like {@link #createTopic(String, int)}, with topic settings such as {@code cleanup.policy}. */
  public synchronized void createTopic(String name, int partitions, Map<String, String> settings) {
    TestNode asked = serving();
    if (!hasQuorum()) {
      throw new IllegalStateException(
          "topic '" + name + "' can't be created until more than half of the nodes run");
    }
    asked.admin().createTopic(name, partitions, settings);
    awaitTopic(name);
  }

  synchronized void awaitTopic(String name) {
    running().forEach(node -> node.admin().leaders(name));
  }

  /** Returns the node id of a partition's leader, waiting for an election if necessary. */
  public synchronized int leaderOf(String topic, int partition) {
    Integer leader = serving().admin().leaders(topic).get(partition);
    if (leader == null) {
      throw new IllegalArgumentException(topic + " has no partition " + partition);
    }
    return leader;
  }

  /**
   * Shuts a node down cleanly, even if it is still waiting for a quorum. The node keeps its data
   * and its port.
   */
  public synchronized void stopNode(int id) {
    node(id).stop();
  }

  /**
   * Starts a stopped node and waits until it serves clients. Returns immediately if too few nodes
   * are running to form a quorum.
   */
  public synchronized void startNode(int id) {
    node(id).launch();
    awaitQuorum();
  }

  private synchronized void startAll() {
    nodes.forEach(TestNode::launch);
    awaitQuorum();
  }

  private boolean hasQuorum() {
    return 2 * running().size() > nodes.size();
  }

  private void awaitQuorum() {
    if (hasQuorum()) {
      List<TestNode> running = running();
      TestNode.awaitStart(running);
      Set<Integer> ids =
          running.stream().map(node -> node.settings().id()).collect(Collectors.toSet());
      running.forEach(node -> node.admin().awaitBrokers(ids));
      for (TestNode node : running) {
        node.settings().url(NodeSettings.REGISTRY_PORT).ifPresent(node.admin()::awaitRegistry);
      }
    }
  }

  private List<TestNode> running() {
    return nodes.stream().filter(TestNode::isLaunched).toList();
  }

  private TestNode serving() {
    requireOpen();
    return nodes.stream()
        .filter(TestNode::isServing)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no node of the test cluster is running"));
  }

  private void requireOpen() {
    if (isClosed) {
      throw new IllegalStateException("the test cluster is closed");
    }
  }

  private TestNode node(int id) {
    requireOpen();
    int first = nodes.get(0).settings().id();
    int last = first + nodes.size() - 1;
    if (id < first || id > last) {
      throw new IllegalArgumentException(
          "the nodes are "
              + first
              + " to "
              + last
              + ", not "
              + id
              + (id == 0 ? "; the setting node.id=0 numbers them from 0" : ""));
    }
    return nodes.get(id - first);
  }

  /**
   * Stops all nodes and deletes their data. A cluster that is left open is closed when the JVM
   * exits.
   */
  @Override
  public void close() {
    shutDown();
    try {
      Runtime.getRuntime().removeShutdownHook(closeAtExit);
    } catch (IllegalStateException exiting) {
      // The JVM is already exiting, and the hook will do nothing.
    }
  }

  private synchronized void shutDown() {
    if (!isClosed) {
      isClosed = true;
      try {
        CompletableFuture.allOf(
                nodes.stream()
                    .map(node -> CompletableFuture.runAsync(node::stop, TestNode::inBackground))
                    .toArray(CompletableFuture[]::new))
            .join();
      } finally {
        nodes.forEach(node -> CLIENT_PORTS.remove(node.settings().port()));
        TempFolders.delete(folder);
      }
    }
  }
}
