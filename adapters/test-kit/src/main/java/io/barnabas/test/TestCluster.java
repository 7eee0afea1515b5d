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
 * One or several real brokers on free loopback ports, with their data in a temporary folder. Any
 * thread.
 *
 * <pre>{@code
 * try (TestCluster kafka = TestCluster.builder().topic("orders", 3).start()) {
 *   properties.put("bootstrap.servers", kafka.bootstrapServers());
 * }
 * }</pre>
 */
public final class TestCluster implements AutoCloseable {
  /** Those of the open clusters in this JVM. */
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

  /** For more nodes, topics and settings. */
  public static Builder builder() {
    return new Builder();
  }

  /** Describes a cluster. */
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

    /** So many nodes. Each is a broker and a controller: three survive the loss of one. */
    public Builder nodes(int count) {
      if (count < 1 || count > 9) {
        throw new IllegalArgumentException("a test cluster has 1 to 9 nodes, not " + count);
      }
      nodeCount = count;
      return this;
    }

    /** A topic that is there from the start. */
    public Builder topic(String name, int partitions) {
      topics.put(name, partitions);
      return this;
    }

    /**
     * A broker setting for all nodes, by Kafka's name. Listeners and folders are the kit's. {@code
     * node.id} is the id of the first node, by default 1; the others follow.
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

    /** Runs the nodes as child processes of the Barnabas that is installed there. */
    public Builder installation(Path folder) {
      launchers = () -> ChildProcess.installedAt(folder);
      return this;
    }

    /** Runs the nodes as child processes on the Java, 25 or later, that is installed there. */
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

    /** Of the first nodes; 0 is any free one. */
    Builder ports(int... fixed) {
      ports = fixed;
      return this;
    }

    /** Runs first when the JVM exits: clients that close without a broker wait for one. */
    Builder beforeExit(Runnable close) {
      closeClients = close;
      return this;
    }

    /**
     * Returns when all nodes serve clients and the topics have leaders.
     *
     * @throws IllegalStateException if that fails; nothing is left running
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
   * Spring's KRaft broker ignores fixed ports, so tests whose contexts are cached often name the
   * same.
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

  /** For {@code bootstrap.servers}. It stays the same when nodes stop and start. */
  public String bootstrapServers() {
    return nodes.stream().map(node -> node.settings().address()).collect(Collectors.joining(","));
  }

  /**
   * For {@code schema.registry.url}: each node's URL, with commas between them.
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

  /** Holds each node's data, and a child process's output, until the cluster is closed. */
  public Path folder() {
    return folder;
  }

  /** Creates a topic with up to three replicas, and returns when all nodes know its leaders. */
  public void createTopic(String name, int partitions) {
    createTopic(name, partitions, Map.of());
  }

  /** The same with topic settings, such as {@code cleanup.policy}. */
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

  /** The id of the node that leads a partition; waits for an election. */
  public synchronized int leaderOf(String topic, int partition) {
    Integer leader = serving().admin().leaders(topic).get(partition);
    if (leader == null) {
      throw new IllegalArgumentException(topic + " has no partition " + partition);
    }
    return leader;
  }

  /**
   * Shuts a node down cleanly, also one that waits for its quorum. It keeps its data and its port.
   */
  public synchronized void stopNode(int id) {
    node(id).stop();
  }

  /** Starts a stopped node. Returns when it serves clients, or at once while no quorum runs. */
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
      // The hook finds nothing left to do.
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
